import { getScenarioSuite, createCheckerSuite, type CheckerSuite } from '../../core/checkers/checker-suite.ts'
import type { Verdict } from '../../core/checkers/verdict.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import { ignoreScenarioError } from '../../core/engine/errors.ts'
import { createPlan } from '../../core/engine/plan.ts'
import { getReadabilityReducer } from '../../core/engine/program-readability.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'
import { omit } from '../../lib/omit.ts'
import { buildFinalCheckInput } from '../check-input.ts'
import { getSelectedVerdicts } from '../verdicts.ts'

/** The same run with nothing that is said of it: none of that need be true of another one. */
export const bare = (scenario: Scenario): Scenario => ({
  ...omit(scenario, 'stops', 'beats', 'lesson', 'variants', 'card', 'model', 'logs'),
  sources: [],
  expect: [],
})

/** Reading a scenario and judging its run take about as long as so many steps. */
const STEPS_A_RUN = 150

/** About so many steps are played and judged in a second, on one core of a laptop. */
export const SECOND = 150_000

/** Costs in the order in which they count: the first that differs decides. */
export const isCheaper = (one: readonly number[], other: readonly number[]): boolean =>
  (one.map((cost, i) => cost - (other[i] ?? 0)).find((by) => by !== 0) ?? 0) < 0

/**
 * Plays the runs of one search, and counts the work in steps of the engine. That is the search's only clock, so it does the same on
 * every machine.
 */
export class TrialRunner {
  readonly protocol: Protocol
  private readonly suite: CheckerSuite
  private spent = 0
  /** The first verdict of a check that lacked its data. That check cannot find a violation. */
  undecided: Verdict | undefined

  constructor(protocol: Protocol) {
    this.protocol = protocol
    this.suite = createCheckerSuite(protocol)
  }

  get work(): number {
    return this.spent
  }

  isInvariant(check: string): boolean {
    return this.protocol.invariants.some(({ id }) => id === check)
  }

  /** The promises that are broken at the end, of those that are asked for. Undefined: no page would play it. */
  broken(scenario: Scenario, asked: 'all' | 'invariants' | { readonly check: string }): readonly Verdict[] | undefined {
    const suite = getScenarioSuite(this.suite, scenario)
    const isAsked = (id: string) =>
      asked === 'all' || (asked === 'invariants' ? this.isInvariant(id) : id === asked.check)
    // What only the general checks look at takes as long as the run itself.
    const isCheap = asked === 'invariants' || (asked !== 'all' && this.isInvariant(asked.check))
    const cheapFolds = [
      ...suite.invariants.map(({ monitor: watched }) => watched),
      getReadabilityReducer(this.protocol) ?? [],
    ].flat()
    const simulation = this.played(scenario, { reducers: isCheap ? cheapFolds : suite.reducers })
    if (!simulation) return undefined
    if (!isCheap) this.spent += simulation.steps
    const verdicts = getSelectedVerdicts(buildFinalCheckInput(simulation.plan, suite, simulation), suite, isAsked)
    this.undecided ??= verdicts.find(({ lacksData }) => lacksData)
    return verdicts.filter(({ holds }) => holds === false)
  }

  /** What happens when. Undefined: no page would play it. */
  traceOf(scenario: Scenario): readonly TraceEvent[] | undefined {
    const trace: TraceEvent[] = []
    return this.played(scenario, { trace }) && trace
  }

  /** For a run that was played elsewhere. */
  count(steps: number): void {
    this.spent += steps + STEPS_A_RUN
  }

  private played(scenario: Scenario, options: ConstructorParameters<typeof Simulation>[1]): Simulation | undefined {
    let simulation: Simulation | undefined
    // What is drawn need not fit together, and without a rule servers may answer each other for ever.
    const played = ignoreScenarioError(() => {
      const plan = createPlan(scenario, this.protocol)
      simulation = new Simulation(plan, options)
      simulation.runTo(plan.endsAt)
      return simulation
    })
    this.count(simulation?.steps ?? 0)
    return played
  }
}
