import type { Verdict } from '#core/checkers/verdict.ts'
import type { UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import { DURABILITY_CHECK } from '#lib/durability-status.ts'
import type { Run } from '#runtime/run.ts'
import { verdictsAt } from '#runtime/verdicts.ts'
import { isForComparison } from '#view-model/narration/verdict-summary.ts'
import {
  getHarmBeyondThreshold,
  getImpactMetricAt,
  getWritesWithDurability,
} from '#view-model/narration/visible-state.ts'
import { withoutEdit } from './run-pair.ts'

/** Compares how a scenario ends with and without an edit. Some checks are decided only then. */

export interface Ending {
  /** The thing that is counted: the scenario's stakes, the lost writes, or the violation of one check. */
  readonly subject: 'stakes' | 'lostWrites' | Verdict
  readonly count: number
  /** The count without the edit. */
  readonly usual: number
  /** `other`: both counts are acceptable. */
  readonly effect: 'caused' | 'more' | 'less' | 'prevented' | 'anyway' | 'other'
  readonly edit: UserScriptEdit
}

function measureEnd(run: Run) {
  const { timeline, plan } = run
  timeline.advanceTo(plan.endsAt)

  const end = timeline.momentAt(plan.endsAt)
  const verdicts = verdictsAt(run, end).filter(
    (verdict) => verdict.check !== DURABILITY_CHECK && !isForComparison(verdict, plan),
  )
  return { stakes: getImpactMetricAt(run, end), lostWrites: getWritesWithDurability('lost', run, end).length, verdicts }
}

function getEffect(harm: number, usual: number): Ending['effect'] {
  if (harm === usual) return harm > 0 ? 'anyway' : 'other'
  if (harm === 0) return 'prevented'
  if (usual === 0) return 'caused'
  return harm > usual ? 'more' : 'less'
}

/** Returns the differences at the end, with the stakes first, and then the harm in both runs. Throws `ScenarioError`. */
export function findEndings(run: Run, edit: UserScriptEdit): readonly Ending[] {
  const { stakes } = run.plan.scenario
  const now = measureEnd(run)
  const other = measureEnd(withoutEdit(run, edit))

  const endings: Ending[] = []
  const add = (subject: Ending['subject'], count: number, usual: number, toHarm = (value: number) => value) =>
    endings.push({ subject, count, usual, edit, effect: getEffect(toHarm(count), toHarm(usual)) })

  if (stakes && now.stakes !== null && other.stakes !== null)
    add('stakes', now.stakes, other.stakes, (count) => getHarmBeyondThreshold(count, stakes))
  add('lostWrites', now.lostWrites, other.lostWrites)
  for (const verdict of now.verdicts) {
    // A check that is undecided has not been kept.
    if (verdict.holds === null) continue
    const isUsual = other.verdicts.some(({ check, holds }) => check === verdict.check && holds === false)
    add(verdict, Number(!verdict.holds), Number(isUsual))
  }

  const changed = endings.filter(({ count, usual }) => count !== usual)
  return [...changed, ...endings.filter((ending) => ending.effect === 'anyway' && !changed.includes(ending))]
}
