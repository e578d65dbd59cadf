import type { Value } from '../../engine/protocol.ts'
import type { Call, History } from '../history.ts'
import { jsonText } from '../literals.ts'
import { answerText, briefText, whenAnswered } from '../operation-strings.ts'
import { judgeCalls } from './check.ts'
import { casOf, elementsOf, isRead, txnSteps, wasRefused } from './problem.ts'
import type { Refuted } from './result.ts'

export const FAIL_ADVICE =
  'Use :fail only for an operation that certainly had no effect. A timeout belongs under :info.'

/** Failed calls that are tried, latest first. */
const MAX_SUSPECTS = 3
/** Search budget for each, in configurations. */
const LIMIT = 20_000

/**
 * Looks for a failed call that would explain the culprit's response if it had taken effect, because recording a timeout as a failure is
 * a common mistake. Returns an explanation to use instead of `refuted.why`, or undefined if there is no such call.
 */
export function blameFailedWrite({ model, initial, calls }: History, refuted: Refuted): string | undefined {
  const culprit = calls.find(({ id }) => id === refuted.culprit)
  if (!culprit) return undefined
  const earlier = calls.filter(
    ({ key, start }) => start < culprit.end && (model === 'multi-register' || key === culprit.key),
  )
  const seen = new Set(seenBy(culprit).map((value) => jsonText(value)))
  const isRelevant = (call: Call): boolean => {
    if (model === 'counter' || model === 'mutex' || call.does === 'dequeue') return !isRead(call)
    if (model === 'kv' && !isRead(call)) return String(culprit.output).includes(String(call.input))
    return writtenBy(call).some((value) => seen.has(jsonText(value)))
  }
  // The history as it stood when the culprit completed.
  const pending = (call: Call): Call => ({ ...call, outcome: 'unknown', output: null, end: Infinity })
  const prefix = earlier.map((call) => (call.outcome === 'ok' && call.end > culprit.end ? pending(call) : call))
  // A compare-and-set fails in normal operation, so it is suspect only if nothing else writes the value.
  const isOnlySource = !earlier.some((call) => call !== culprit && call.outcome !== 'failed' && isRelevant(call))
  const suspect = earlier
    .filter((call) => call.outcome === 'failed' && isRelevant(call) && (call.does !== 'cas' || isOnlySource))
    .slice(-MAX_SUSPECTS)
    .findLast((failed) => {
      const revised = prefix.map((call) => (call === failed ? pending(call) : call))
      return judgeCalls(model, initial, revised, { limit: LIMIT }).holds === true
    })
  if (!suspect) return undefined
  const recorded = `${briefText(suspect)} is recorded as failed ${whenAnswered(suspect)}`
  return isOnlySource
    ? `${answerText(culprit)}, but ${recorded}. ${FAIL_ADVICE}`
    : `${refuted.why} Note that ${recorded}, and would explain this response if it had taken effect. ${FAIL_ADVICE}`
}

function seenBy(call: Call): readonly Value[] {
  if (call.does === 'txn') return txnSteps(call).flatMap((step) => (step.isRead ? [[step.key, step.value]] : []))
  if (call.does === 'cas') return wasRefused(call) ? [] : [casOf(call)[0]]
  return [call.output, ...elementsOf(call.output)]
}

function writtenBy(call: Call): readonly Value[] {
  if (call.does === 'txn') return txnSteps(call).flatMap((step) => (step.isRead ? [] : [[step.key, step.value]]))
  if (call.does === 'cas') return [casOf(call)[1]]
  return isRead(call) ? [] : [call.input]
}
