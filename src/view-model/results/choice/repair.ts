import type { Run } from '#runtime/run.ts'
import { formatTime } from '#view-model/scene/text/format.ts'
import { findResults, type FoundResult } from '../explanation.ts'
import { createComparison, withoutEntries } from '../finding/comparison.ts'
import { getGaps } from '../finding/replicas.ts'
import { hasLaterRequest } from '../finding/requests.ts'
import { selectResults } from '../ranking.ts'
import { MILD_KINDS, UNSAFE_KINDS } from '../result.ts'
import { createContext, type Context } from '../wording/context.ts'
import { describeUndelivered } from '../wording/reasons.ts'
import { formatResult } from '../wording/remarks.ts'

/**
 * The result of a repair also depends on what its fault has done. That matters most if no request follows the repair,
 * because the diagram then shows the fault and the repair as one event.
 */

/** Compares `run` with the run without the fault that the context's repair ends. */
const compareFromFault = (run: Run, { fault, rules }: Context): Context =>
  createContext(createComparison(run, { intervention: fault, isRemoved: false }, rules))

const findLastResult = (context: Context): FoundResult | undefined =>
  selectResults(
    findResults(context).filter(({ isAnyway }) => !isAnyway),
    context,
  ).findLast(({ kind }) => kind !== 'unchanged')

const isHarm = (result: FoundResult | undefined): boolean => result !== undefined && !MILD_KINDS.has(result.kind)

/** Combines the repair's `own` results with the result of its fault in the same run. */
export function withRepairedFault(own: readonly FoundResult[], context: Context): readonly FoundResult[] {
  const { run, fault, action, from } = context
  if (fault === action) return own

  const last = own.findLast(({ kind }) => kind !== 'unchanged')
  const whole = compareFromFault(run.source, context)
  const result = findLastResult(whole)
  if (hasLaterRequest(context))
    return last && result && UNSAFE_KINDS.has(result.kind) ? withEarlierHarm(own, last, result, context) : own

  if (isUnusedPartition(whole) && !isHarm(last) && !isHarm(result))
    return [{ kind: 'tolerated', at: from, nodes: [], text: 'the partition healed before any message had to cross it' }]
  if (!result) return own
  if (!last) return [carryOver(result, context, own.at(-1)?.text)]

  // Only the comparison from the fault on has seen what the partition stopped.
  const isSameHarm = isHarm(last) && result.kind === last.kind && result.at >= from
  if (isSameHarm && action.do === 'heal') return [result]
  if (isHarm(result) && !isHarm(last) && result.at > last.at) return [result]
  if (isHarm(result)) return withEarlierHarm(own, last, result, context)
  return !isHarm(last) && isNeedlessHeal(context) ? [carryOver(result, context)] : own
}

const isUnusedPartition = ({ action, run }: Context): boolean =>
  action.do === 'partition' &&
  !run.events.some((event) => event.kind === 'stall' || (event.kind === 'undelivered' && event.why === 'blocked'))

/** A run does not recover from a fault that it tolerates anyway, unless its replicas have to catch up. */
function isNeedlessHeal(context: Context): boolean {
  const { run, action, from } = context
  if (action.do !== 'heal' || getGaps(run, from).length > 0) return false
  const unhealed = compareFromFault(withoutEntries(run.source, [action]), context)
  return !isHarm(findLastResult(unhealed))
}

/** Makes the fault's result that of the repair. `remark` says why the repair has none of its own. */
function carryOver(result: FoundResult, context: Context, remark = 'The repair does not change that.'): FoundResult {
  const { from } = context
  if (result.at >= from) return result

  const detail = result.detail || remark
  const { kind, request, fact, undelivered = [] } = result
  if (kind !== 'blocked' || !request) return { ...result, at: from, detail }

  // Its sentence may name an obstacle that the repair has removed.
  const cause = describeUndelivered(undelivered, context)
  return { ...result, at: from, text: `${fact}${cause ? `, because ${cause}` : ''}`, detail }
}

/** Puts the harm that the fault has done into the second line of the `last` result, unless that says as much. */
function withEarlierHarm(own: readonly FoundResult[], last: FoundResult, harm: FoundResult, { plan }: Context) {
  // “Recovered” already implies a failover or a node that was blocked, but not a request that has failed.
  const saysMore = UNSAFE_KINDS.has(harm.kind) ? !UNSAFE_KINDS.has(last.kind) : harm.request && !isHarm(last)
  if (!saysMore || harm.at > last.at || harm.text === last.text) return own

  const detail = `Earlier, at ${formatTime(harm.at, plan)}. ${formatResult(harm)}`
  return own.map((result) => (result === last ? { ...last, detail } : result))
}
