import { countChanges, type ChangeCount } from '../../core/checkers/learner-changes.ts'
import { evaluateGoal, type GoalAttempt, type DisallowedChange, type UnmetCondition } from '../../core/checkers/goal.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import { type Plan, createPlan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { GoalSpec, Scenario } from '../../core/engine/scenario.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import { momentAt } from '../player/session.ts'
import type { Run } from '../run.ts'
import { runToEnd, metricAt, metricsAt, verdictsAt } from '../verdicts.ts'

/** With what people call the promise, the measure, the setting or the request that it is about, if there is a name for it. */
type Named<T> = T & { readonly title?: string | undefined }

/** What a goal wants and a run has not. */
export type Lack = Named<UnmetCondition> & {
  /** The message of an expected check that cannot read the data of a program. */
  readonly whyUndecided?: string
}

/** How a run stands to a goal at a moment. */
export interface Tried {
  readonly state: GoalAttempt['state']
  readonly effort: ChangeCount
  readonly excess: readonly Named<DisallowedChange>[]
  readonly lacks: readonly Lack[]
}

/** A run that nobody has touched. */
interface Story {
  /** With its lines as every run has them. */
  readonly scenario: Scenario
  /** The promises that are broken at its end. */
  readonly broken: () => readonly string[]
}

const storyOf = memoizeWeak((told: Scenario, { protocol, budget }: Plan): Story => {
  let broken: readonly string[] | undefined
  return {
    scenario: createPlan(told, protocol).scenario,
    broken: () => {
      broken ??= runToEnd(told, protocol, told.seed, budget).verdicts.flatMap(({ check, holds }) =>
        holds === false ? [check] : [],
      )
      return broken
    },
  }
})

/** `told`: the run in which the goal was set, without anybody's acts. */
export function triedAt(run: Run, moment: Moment, told: Scenario, goal: GoalSpec): Tried {
  const { scenario, endsAt, protocol } = run.plan
  const isOver = moment.at >= endsAt
  const verdicts = verdictsAt(run, moment)
  const measures = isOver ? metricsAt(run, moment) : {}
  const measureBy = (measure: string, client: string) => metricAt(run, moment, measure, { client })
  const played = { run: scenario, result: { verdicts, measures }, metricForClient: measureBy, isOver }
  const story = storyOf(told, run.plan)
  const { state, disallowed: excess, unmet } = evaluateGoal(goal, played, story.scenario, story.broken)
  const titleOf = titlesIn(protocol, verdicts)
  return {
    state,
    effort: countChanges(scenario, story.scenario),
    excess: excess.map((each) => ({ ...each, title: titleOf(each) })),
    lacks: unmet.map((each) => {
      const wanted = each.is === 'expected' && 'check' in each.condition ? each.condition.check : undefined
      const lacking = verdicts.find(({ check, lacksData }) => lacksData && check === wanted)
      return { ...each, title: titleOf(each), ...(lacking && { whyUndecided: lacking.why }) }
    }),
  }
}

function titlesIn(
  { knobs, rules, operations, metrics: measures }: Protocol,
  verdicts: ReturnType<typeof verdictsAt>,
): (of: UnmetCondition | DisallowedChange) => string | undefined {
  const promise = (id: string) => verdicts.find(({ check }) => check === id)?.title
  const setting = (name: string) => knobs[name]?.label ?? rules.find(({ id }) => id === name)?.title
  return (of) => {
    switch (of.is) {
      case 'set':
      case 'setting':
        return setting(of.name)
      case 'asked':
        return operations.find(({ op }) => op === of.op)?.label
      case 'broken':
        return promise(of.check)
      case 'expected': {
        const { condition: wanted } = of
        return 'check' in wanted ? promise(wanted.check) : measures.find(({ id }) => id === wanted.measure)?.title
      }
      default:
        return undefined
    }
  }
}

/** Whether a run as it was given is at the goal already: then there is nothing to do in it. */
export function isReachedAtOnce(run: Run, goal: GoalSpec): boolean {
  const { timeline, plan } = run
  return triedAt(run, momentAt(timeline, plan.endsAt), plan.scenario, goal).state === 'reached'
}

/** All that belongs to the exercise, and not to whoever does it. */
const given = ['nodes', 'clients', 'network', 'seed', 'workload', 'program'] as const
export type Given = (typeof given)[number]

/** In what another world than the one that was given a run takes place. */
export const strangeIn = (run: Scenario, told: Scenario): readonly Given[] =>
  given.filter((field) => JSON.stringify(run[field]) !== JSON.stringify(told[field]))
