import type { CheckInput } from '../core/checkers/checker.ts'
import type { DurabilityByWrite } from '../core/checkers/write-status.ts'
import { getScenarioSuite, createCheckerSuite } from '../core/checkers/checker-suite.ts'
import type { CheckerSuite } from '../core/checkers/checker-suite.ts'
import type { RunBudget } from '../core/engine/budget.ts'
import { microsToMs } from '../core/engine/protocol.ts'
import type { Micros, Protocol } from '../core/engine/protocol.ts'
import type { Intervention } from '../core/engine/interventions.ts'
import { isAuthoredRun } from '../core/engine/user-edits.ts'
import { getPreviousEnds, getExtendedEnd } from '../core/engine/extend-run.ts'
import { createPlan } from '../core/engine/plan.ts'
import type { Plan, Annotations } from '../core/engine/plan.ts'
import { getRoleReducer } from '../core/engine/role-history.ts'
import type { Scenario } from '../core/engine/scenario.ts'
import { Timeline } from '../core/engine/timeline.ts'
import type { Moment } from '../core/engine/timeline.ts'
import { factsOf, checkInputAfterRecovery } from './check-input.ts'

/**
 * A protocol, a scenario and a script of interventions: what happened at each moment, and what is to be said of it. A run is never
 * changed: an act or an edit makes another one, which shares everything up to its own first difference.
 */
export class Run {
  readonly timeline: Timeline
  readonly suite: CheckerSuite
  /** Where it had ended before it was played on: what was said there was said of a run that is over. */
  private readonly ends: readonly Micros[]
  private readonly ended = new Map<Micros, CheckInput>()
  private seen: { readonly moment: Moment; readonly facts: CheckInput } | undefined
  /** Kept so that an interrupted `extend` continues when it is called again. */
  private extended: Run | undefined

  private constructor(timeline: Timeline, suite: CheckerSuite) {
    this.timeline = timeline
    this.suite = suite
    this.ends = getPreviousEnds(timeline.plan)
  }

  /**
   * Throws a `ScenarioError` when something in the scenario is wrong. A variant must have been applied already. `told`: the run that its
   * words were written for, if it is another one. Without a `budget`, the run gets `defaultBudget`.
   */
  static create(scenario: Scenario, protocol: Protocol, told?: Scenario, budget?: RunBudget): Run {
    const plan = createPlan(scenario, protocol, told, budget)
    const suite = getScenarioSuite(createCheckerSuite(protocol, getRoleReducer(protocol)), plan.scenario)
    return new Run(new Timeline(plan, suite.reducers), suite)
  }

  /** Creates a run of another scenario with the protocol and the budget of this run. Throws as `create` does. */
  derive(scenario: Scenario, told?: Scenario): Run {
    return Run.create(scenario, this.plan.protocol, told, this.plan.budget)
  }

  get plan(): Plan {
    return this.timeline.plan
  }

  /** By the operation's id; of none, where that cannot be told: the checks that need it say why. */
  fatesAt(moment: Moment): DurabilityByWrite {
    try {
      return this.suite.durability(this.factsAt(moment))
    } catch {
      return new Map()
    }
  }

  /** The run in which this line is carried out at `at`, after those that are there already. Throws a `ScenarioError`. */
  act({ at }: Moment, line: Intervention): Run {
    const { script } = this.plan
    const later = script.findIndex((each) => each.atMs > microsToMs(at))
    const place = later < 0 ? script.length : later
    return this.parted(at, script.toSpliced(place, 0, { ...line, atMs: microsToMs(at) }))
  }

  /** The run with this script instead. Lines that stay must be the same objects. Throws a `ScenarioError`. */
  edit(lines: readonly Intervention[]): Run {
    const script = lines.toSorted((a, b) => a.atMs - b.atMs)
    const before = this.plan.script
    let same = 0
    while (same < before.length && before[same] === script[same]) same++
    const first = Math.min(before[same]?.atMs ?? Infinity, script[same]?.atMs ?? Infinity)
    return first === Infinity ? this : this.parted(Math.round(first * 1000), script)
  }

  /** The same run with a later end. A workload that repeats asked its last question with the old end in mind: played anew. */
  extend(): Run {
    this.extended ??= new Run(this.timeline.fork(0, this.plan.script, getExtendedEnd(this.plan)), this.suite)
    this.extended.timeline.advanceTo(this.timeline.frontier.at)
    return this.extended
  }

  /** The same run with other words: nothing that happens in it is another. Throws a `ScenarioError`. */
  retell(telling: Annotations): Run {
    return new Run(this.timeline.withAnnotations({ ...telling, isDifferentRun: !isAuthoredRun(this.plan) }), this.suite)
  }

  private parted(at: Micros, script: readonly Intervention[]): Run {
    const timeline = this.timeline.fork(Math.min(at, this.timeline.frontier.at), script)
    return new Run(timeline, this.suite)
  }

  /** The same object as long as the same moment is asked for. */
  factsAt(moment: Moment): CheckInput {
    const { seen } = this
    if (seen && seen.moment.step === moment.step && seen.moment.at === moment.at) return seen.facts
    const facts = this.recorded(moment)
    this.seen = { moment, facts }
    return facts
  }

  private recorded(moment: Moment): CheckInput {
    const { timeline, plan, earlier } = this
    const facts = factsOf(plan, timeline.worldAt(moment), (fold) => timeline.reducerStateAt(fold, moment))
    const endsAt = this.ends.find((end) => end >= moment.at) ?? plan.endsAt
    const last = this.ends.findLast((end) => end < moment.at)
    return {
      ...facts,
      endsAt,
      inputAt: earlier,
      afterRecovery: () => checkInputAfterRecovery(plan, this.suite, timeline.snapshotAt(moment), endsAt),
      ...(last !== undefined && { atPlannedEnd: this.endedAt(last) }),
    }
  }

  private endedAt(end: Micros): CheckInput {
    const facts = this.ended.get(end) ?? this.earlier(end)
    this.ended.set(end, facts)
    return facts
  }

  private readonly earlier = (at: Micros): CheckInput => this.recorded(this.timeline.momentAt(at))
}
