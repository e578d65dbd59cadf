import {
  formatCallClient,
  describeInvocation,
  describeReadCall,
  abbreviateValue,
  describeCompletionTime,
} from '../history/call-text.ts'
import type { HistoryCall, OperationHistory } from '../history/history.ts'
import { findEarliestViolation, type ConsistencyViolation, type ConsistencyResult } from '../history/result.ts'
import { isReadCall } from '../linearizability/problem.ts'
import { checkHistoryPerKey, groupCallsBySession } from './per-key-check.ts'
import { createSessionTrackers, type SessionTrackers } from './trackers.ts'

/** Checks that a read reflects its session's earlier writes (Terry et al., PDIS 1994, §3.1). */
export const checkReadYourWrites = createReadCheck(
  'ownWrites',
  'No client was found to have read a value older than its own writes.',
  (write) =>
    `, although ${formatCallClient(write)}’s own ${describeInvocation(write)} had been acknowledged ${describeCompletionTime(write)}.`,
)

/** Checks that a read returns nothing older than its session's earlier reads (Terry et al., PDIS 1994, §3.2). */
export const checkMonotonicReads = createReadCheck(
  'ownReads',
  'No client’s read was found to return an older value than one of its earlier reads.',
  (earlier) =>
    `, which is older than the ${abbreviateValue(earlier.output)} that ${formatCallClient(earlier)} read ${describeCompletionTime(earlier)}.`,
)

/** Creates a check that each read reflects its client's earlier calls. `tracked` selects either writes or reads. */
function createReadCheck(
  tracked: keyof SessionTrackers,
  okMessage: string,
  describeMissed: (missed: HistoryCall) => string,
) {
  const toViolation = (read: HistoryCall, missed: HistoryCall): ConsistencyViolation => ({
    holds: false,
    why: describeReadCall(read) + describeMissed(missed),
    culprit: read,
    operations: [missed.id, read.id],
  })
  return (history: OperationHistory): ConsistencyResult =>
    checkHistoryPerKey(history, okMessage, (object) => {
      const trackers = createSessionTrackers(object)
      const violations = groupCallsBySession(object).flatMap((session) => {
        const tracker = trackers[tracked]()
        for (const call of session) {
          const missed = isReadCall(call) ? tracker.findMissed(call) : undefined
          if (missed) return [toViolation(call, missed)]
          if (isReadCall(call) === (tracked === 'ownReads')) tracker.add(call)
        }
        return []
      })
      return findEarliestViolation(violations)
    })
}
