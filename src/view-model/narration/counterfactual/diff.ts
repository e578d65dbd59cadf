import type { Verdict } from '../../../core/checkers/verdict.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import type { Run } from '../../../runtime/run.ts'
import { metricsAt, verdictsAt } from '../../../runtime/verdicts.ts'
import { recordsThatAre } from './observable-state.ts'
import { twinsAt } from './run-pair.ts'

/** The same of the run that is shown and of the one without its last act, where it is not the same. */
interface Both<Value> {
  readonly yours: Value
  readonly story: Value
}

export interface CounterfactualDiff {
  /** Promises that only one of the two has broken. */
  readonly broken: readonly Both<Verdict>[]
  /** By the measure's id, or as `outOfReach`: the acknowledged writes that are. */
  readonly measured: readonly ({ readonly measure: string } & Both<number>)[]
}

/** What people would count, whatever the story is about. */
const COUNTED = ['ackedLost', 'outOfReach', 'ok', 'failed', 'unknown', 'leaderlessMs']

/** What is otherwise than it would be without the last act; undefined where nobody has acted by then. Plays the other run as far. */
export function apartAt(run: Run, { at }: Moment): CounterfactualDiff | undefined {
  const twins = twinsAt(run, at)
  if (!twins) return undefined
  const { without } = twins
  // Of both the whole instant, as the finding beside it.
  for (const { timeline } of [run, without]) timeline.advanceTo(at)
  const [moment, there] = [run.timeline.momentAt(at), without.timeline.momentAt(at)]
  const others = new Map(verdictsAt(without, there).map((verdict) => [verdict.check, verdict]))
  const [here, story] = [countsAt(run, moment), countsAt(without, there)]
  const stake = run.plan.scenario.stakes?.measure
  return {
    broken: verdictsAt(run, moment).flatMap((yours) => {
      const theirs = others.get(yours.check)
      return theirs && (yours.holds === false) !== (theirs.holds === false) ? [{ yours, story: theirs }] : []
    }),
    measured: [...new Set([...(stake === undefined ? [] : [stake]), ...COUNTED])].flatMap((measure) => {
      const [yours, theirs] = [here[measure] ?? null, story[measure] ?? null]
      return yours === null || theirs === null || yours === theirs ? [] : [{ measure, yours, story: theirs }]
    }),
  }
}

const countsAt = (run: Run, moment: Moment): ReturnType<typeof metricsAt> => ({
  ...metricsAt(run, moment),
  outOfReach: recordsThatAre('outOfReach', run, moment).length,
})
