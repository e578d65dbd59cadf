import type { ResultKind } from '#core/engine/protocol/results.ts'
import { formatTime } from '#view-model/scene/text/format.ts'
import { createComparison, describeUndelivered, withoutEntries, type Comparison } from './comparison.ts'
import { hasLaterRequest } from './requests.ts'
import { getGaps } from './safety.ts'
import { findResults, formatResult, MILD_KINDS, selectResults, type FoundResult } from './selection.ts'

/**
 * The result of a repair also depends on what its fault has done. That matters most if no request follows the repair,
 * because the diagram then shows the fault and the repair as one event.
 */

/** A repair cannot undo these. */
const UNSAFE_KINDS: ReadonlySet<ResultKind> = new Set(['lost-write', 'split-brain', 'violation'])

const findLastResult = (comparison: Comparison): FoundResult | undefined =>
  selectResults(findResults(comparison), comparison).findLast(({ kind }) => kind !== 'no-effect-yet')

const isHarm = (result: FoundResult | undefined): boolean => result !== undefined && !MILD_KINDS.has(result.kind)

/** Combines the repair's `own` results with the result of its fault in the same run. */
export function withRepairedFault(own: readonly FoundResult[], comparison: Comparison): readonly FoundResult[] {
  const { run, fault, action, from, rules } = comparison
  if (fault === action) return own

  const last = own.findLast(({ kind }) => kind !== 'no-effect-yet')
  const whole = createComparison(run.run, fault, rules)
  const result = findLastResult(whole)
  if (hasLaterRequest(comparison))
    return last && result && UNSAFE_KINDS.has(result.kind) ? withEarlierHarm(own, last, result, comparison) : own

  if (isUnusedPartition(whole) && !isHarm(last) && !isHarm(result))
    return [{ kind: 'tolerated', at: from, text: 'the partition healed before any message had to cross it' }]
  if (!result) return own
  if (!last) return [carryOver(result, comparison, own.at(-1)?.text)]

  // Only the comparison from the fault on has seen what the partition stopped.
  const isSameHarm = isHarm(last) && result.kind === last.kind && result.at >= from
  if (isSameHarm && action.do === 'heal') return [result]
  if (isHarm(result) && !isHarm(last) && result.at > last.at) return [result]
  if (isHarm(result)) return withEarlierHarm(own, last, result, comparison)
  return !isHarm(last) && isNeedlessHeal(comparison) ? [carryOver(result, comparison)] : own
}

const isUnusedPartition = ({ action, run }: Comparison): boolean =>
  action.do === 'partition' &&
  !run.events.some((event) => event.kind === 'stall' || (event.kind === 'undelivered' && event.why === 'blocked'))

/** A run does not recover from a fault that it tolerates anyway, unless its replicas have to catch up. */
function isNeedlessHeal({ run, action, from, fault, rules }: Comparison): boolean {
  if (action.do !== 'heal' || getGaps(run, from).length > 0) return false
  const unhealed = createComparison(withoutEntries(run.run, [action]), fault, rules)
  return !isHarm(findLastResult(unhealed))
}

/** Makes the fault's result that of the repair. `remark` says why the repair has none of its own. */
function carryOver(
  result: FoundResult,
  comparison: Comparison,
  remark = 'The repair does not change that.',
): FoundResult {
  const { from } = comparison
  if (result.at >= from) return result

  const detail = result.detail || remark
  const { kind, request, fact, undelivered = [] } = result
  if (kind !== 'blocked' || !request) return { ...result, at: from, detail }

  // Its sentence may name an obstacle that the repair has removed.
  const cause = describeUndelivered(undelivered, comparison)
  return { ...result, at: from, text: `${fact}${cause ? `, because ${cause}` : ''}`, detail }
}

/** Puts the harm that the fault has done into the second line of the `last` result, unless that says as much. */
function withEarlierHarm(own: readonly FoundResult[], last: FoundResult, harm: FoundResult, { plan }: Comparison) {
  // “Recovered” already implies a failover or a node that was blocked, but not a request that has failed.
  const saysMore = UNSAFE_KINDS.has(harm.kind) ? !UNSAFE_KINDS.has(last.kind) : harm.request && !isHarm(last)
  if (!saysMore || harm.at > last.at || harm.text === last.text) return own

  const detail = `Earlier, at ${formatTime(harm.at, plan)}. ${formatResult(harm)}`
  return own.map((result) => (result === last ? { ...last, detail } : result))
}
