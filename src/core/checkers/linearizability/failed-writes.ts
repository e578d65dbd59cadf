import type { Value } from '../../engine/protocol.ts'
import type { Call, History } from '../history.ts'
import { toJsonWithEdn } from '../edn-literals.ts'
import { describeCompletion, describeCallWithoutKey, describeCompletionTime } from '../operation-strings.ts'
import { checkObjectLinearizability } from './check.ts'
import { getCasArgs, asList, isRead, getTxnOps, callReturnedFalse, asPending } from './problem.ts'
import type { LinearizabilityViolation } from './result.ts'

export const FAIL_VS_INFO_ADVICE =
  'Use :fail only for an operation that certainly had no effect. A timeout belongs under :info.'

/** The maximum number of failed calls to try, latest first. */
const MAX_SUSPECTS = 3
/** Search budget per suspect, in configurations. */
const LIMIT = 20_000

/**
 * Looks for a failed call that would explain the violation if it had taken effect, because recording a timeout as a
 * failure is a common mistake. Returns a replacement for `violation.why`, or undefined.
 */
export function blameFailedWrite(
  { model, initial, calls }: History,
  violation: LinearizabilityViolation,
): string | undefined {
  const culprit = calls.find(({ id }) => id === violation.culprit)
  if (!culprit) return undefined
  const earlier = calls.filter(
    ({ key, start }) => start < culprit.end && (model === 'multi-register' || key === culprit.key),
  )
  const seen = new Set(getValuesRead(culprit).map((value) => toJsonWithEdn(value)))
  const isRelevant = (call: Call): boolean => {
    if (model === 'counter' || model === 'mutex' || call.does === 'dequeue') return !isRead(call)
    if (model === 'kv' && !isRead(call)) return String(culprit.output).includes(String(call.input))
    return getValuesWritten(call).some((value) => seen.has(toJsonWithEdn(value)))
  }
  // The history truncated at the culprit's response.
  const prefix = earlier.map((call) => (call.outcome === 'ok' && call.end > culprit.end ? asPending(call) : call))
  // A compare-and-set fails in normal operation, so it is suspect only if nothing else writes the value.
  const isOnlySource = !earlier.some((call) => call !== culprit && call.outcome !== 'failed' && isRelevant(call))
  const suspect = earlier
    .filter((call) => call.outcome === 'failed' && isRelevant(call) && (call.does !== 'cas' || isOnlySource))
    .slice(-MAX_SUSPECTS)
    .findLast((failed) => {
      const revised = prefix.map((call) => (call === failed ? asPending(call) : call))
      return checkObjectLinearizability(model, initial, revised, { limit: LIMIT }).holds === true
    })
  if (!suspect) return undefined
  const recorded = `${describeCallWithoutKey(suspect)} is recorded as failed ${describeCompletionTime(suspect)}`
  return isOnlySource
    ? `${describeCompletion(culprit)}, but ${recorded}. ${FAIL_VS_INFO_ADVICE}`
    : `${violation.why} Note that ${recorded}, and would explain this response if it had taken effect. ${FAIL_VS_INFO_ADVICE}`
}

function getValuesRead(call: Call): readonly Value[] {
  if (call.does === 'txn') return getTxnOps(call).flatMap((op) => (op.isRead ? [[op.key, op.value]] : []))
  if (call.does === 'cas') return callReturnedFalse(call) ? [] : [getCasArgs(call)[0]]
  return [call.output, ...asList(call.output)]
}

function getValuesWritten(call: Call): readonly Value[] {
  if (call.does === 'txn') return getTxnOps(call).flatMap((op) => (op.isRead ? [] : [[op.key, op.value]]))
  if (call.does === 'cas') return [getCasArgs(call)[1]]
  return isRead(call) ? [] : [call.input]
}
