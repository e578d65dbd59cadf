import type { Value } from '#core/engine/protocol.ts'
import type { HistoryCall, OperationHistory } from '../history/history.ts'
import { toJsonWithEdn } from '../history/edn-literals.ts'
import { describeCallResponse, describeCallWithoutKey, describeCompletionTime } from '../history/call-text.ts'
import { decideObjectLinearizability } from './check.ts'
import {
  getCasArgs,
  valueAsList,
  isReadCall,
  getMultiRegisterOps,
  isRejectedCasOrLockCall,
  toPendingHistoryCall,
} from './problem.ts'
import type { LazyViolation } from './result.ts'

export const FAIL_VS_INFO_ADVICE =
  'Use :fail only for an operation that definitely had no effect. Record a timeout as :info.'

/** The maximum number of failed writes (latest first) that are tested for having taken effect anyway. */
const MAX_SUSPECTS = 3
/** The maximum number of search states to visit for each failed write that is tested. */
const LIMIT = 20_000

/**
 * Looks for a write that is recorded as failed but would explain the violation if it had taken effect. Recording a
 * timeout as a failure is a common mistake. Returns an explanation that says so, or undefined.
 */
export function explainByMisrecordedFailure(
  { model, initial, calls }: OperationHistory,
  violation: LazyViolation,
): string | undefined {
  const culprit = calls.find(({ id }) => id === violation.culprit)
  if (!culprit) return undefined
  const earlier = calls.filter(
    ({ key, start }) => start < culprit.end && (model === 'multi-register' || key === culprit.key),
  )
  const seen = new Set(getValuesRead(culprit).map((value) => toJsonWithEdn(value)))
  const isRelevant = (call: HistoryCall): boolean => {
    if (model === 'counter' || model === 'mutex' || call.kind === 'dequeue') return !isReadCall(call)
    if (model === 'kv' && !isReadCall(call)) return String(culprit.output).includes(String(call.input))
    return getValuesWritten(call).some((value) => seen.has(toJsonWithEdn(value)))
  }
  // The history truncated at the culprit's response.
  const prefix = earlier.map((call) =>
    call.outcome === 'ok' && call.end > culprit.end ? toPendingHistoryCall(call) : call,
  )
  // A compare-and-set fails in normal operation, so it is suspect only if nothing else writes the value.
  const isOnlySource = !earlier.some((call) => call !== culprit && call.outcome !== 'failed' && isRelevant(call))
  const suspect = earlier
    .filter((call) => call.outcome === 'failed' && isRelevant(call) && (call.kind !== 'cas' || isOnlySource))
    .slice(-MAX_SUSPECTS)
    .findLast((failed) => {
      const revised = prefix.map((call) => (call === failed ? toPendingHistoryCall(call) : call))
      return decideObjectLinearizability(model, initial, revised, { limit: LIMIT }).holds === true
    })
  if (!suspect) return undefined
  const recorded = `${describeCallWithoutKey(suspect)} is recorded as failed ${describeCompletionTime(suspect)}`
  return isOnlySource
    ? `${describeCallResponse(culprit)}, but ${recorded}. ${FAIL_VS_INFO_ADVICE}`
    : `${violation.describe()} Note that ${recorded}. It would explain this response if it had taken effect. ${FAIL_VS_INFO_ADVICE}`
}

function getValuesRead(call: HistoryCall): readonly Value[] {
  if (call.kind === 'txn') return getMultiRegisterOps(call).flatMap((op) => (op.isRead ? [[op.key, op.value]] : []))
  if (call.kind === 'cas') return isRejectedCasOrLockCall(call) ? [] : [getCasArgs(call)[0]]
  return [call.output, ...valueAsList(call.output)]
}

function getValuesWritten(call: HistoryCall): readonly Value[] {
  if (call.kind === 'txn') return getMultiRegisterOps(call).flatMap((op) => (op.isRead ? [] : [[op.key, op.value]]))
  if (call.kind === 'cas') return [getCasArgs(call)[1]]
  return isReadCall(call) ? [] : [call.input]
}
