import type { Verdict } from '../../core/checkers/verdict.ts'
import type { Micros } from '../../core/engine/protocol.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import type { Run } from '../../runtime/run.ts'
import { forPeople } from '../scene/narrate.ts'
import { verdictsAt } from '../../runtime/verdicts.ts'
import { translate } from '../../lib/i18n.ts'

/** A verdict in people's words, and since when it is so: what is judged at the end has not been broken before. */
export interface Told extends Verdict {
  readonly since?: Micros
}

/** How a run stands at a moment. */
export interface RunStatus {
  /** The gravest first. */
  readonly broken: readonly Told[]
  readonly undecided: readonly Told[]
  readonly holding: readonly Told[]
  /** What nothing could have broken yet: neither kept nor waited for. */
  readonly untested: readonly Told[]
}

export function standingAt(run: Run, moment: Moment): RunStatus {
  return standingOf(run.checkInputAt(moment), run, moment)
}

/** Several views ask the same of one moment. */
const standingOf = memoizeWeak((_facts: object, run: Run, moment: Moment): RunStatus => {
  const { plan } = run
  const verdicts = verdictsAt(run, moment).map((verdict): Told => {
    const { at: since } = verdict
    return {
      ...verdict,
      title: translate(verdict.title),
      why: translate(forPeople(verdict.why, plan)),
      ...(since !== undefined && { since }),
    }
  })
  const invariants = new Set(plan.protocol.invariants.map(({ id }) => id))
  const gravity = ({ check }: Told) => (invariants.has(check) ? 0 : check === 'acked-writes-survive' ? 1 : 2)
  return {
    broken: verdicts.filter(({ holds }) => holds === false).toSorted((a, b) => gravity(a) - gravity(b)),
    undecided: verdicts.filter(({ holds, isVacuous: isUntested }) => holds === null && !isUntested),
    holding: verdicts.filter(({ holds }) => holds === true),
    untested: verdicts.filter(({ isVacuous: isUntested }) => isUntested),
  }
})
