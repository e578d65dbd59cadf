import {
  describeClient,
  describeOpKind,
  describeRead,
  abbreviateValue,
  describeCompletionTime,
} from '../operation-strings.ts'
import type { Call, History } from '../history.ts'
import { findEarliestViolation } from '../history-result.ts'
import type { ConsistencyViolation, ConsistencyResult } from '../history-result.ts'
import { isRead } from '../linearizability/problem.ts'
import { checkPerKey, groupCallsBySession } from './check-per-key.ts'
import { createSessionTrackers, type SessionTrackers } from './session-trackers.ts'

/** Checks that a read reflects its session's earlier writes (Terry et al., PDIS 1994, §3.1). */
export const checkReadYourWrites = createReadCheck(
  'ownWrites',
  'Nobody was shown anything that must be older than their own writes.',
  (write) =>
    ` although ${describeClient(write)}'s own ${describeOpKind(write)} had been acknowledged ${describeCompletionTime(write)}.`,
)

/** Checks that a read returns nothing older than its session's earlier reads (Terry et al., PDIS 1994, §3.2). */
export const checkMonotonicReads = createReadCheck(
  'ownReads',
  'Nobody was shown anything that must be older than what they had read before.',
  (earlier) =>
    `, older than the ${abbreviateValue(earlier.output)} that ${describeClient(earlier)} had read ${describeCompletionTime(earlier)}.`,
)

/** Creates a check that reads reflect their session's earlier calls. `describeMissed` ends the violation message. */
function createReadCheck(tracked: keyof SessionTrackers, okMessage: string, describeMissed: (missed: Call) => string) {
  const toViolation = (read: Call, missed: Call): ConsistencyViolation => ({
    holds: false,
    why: describeRead(read) + describeMissed(missed),
    culprit: read,
    operations: [missed.id, read.id],
  })
  return (history: History): ConsistencyResult =>
    checkPerKey(history, okMessage, (object) => {
      const trackers = createSessionTrackers(object)
      const violations = groupCallsBySession(object).flatMap((session) => {
        const tracker = trackers[tracked]()
        for (const call of session) {
          const missed = isRead(call) ? tracker.findMissed(call) : undefined
          if (missed) return [toViolation(call, missed)]
          if (isRead(call) === (tracked === 'ownReads')) tracker.add(call)
        }
        return []
      })
      return findEarliestViolation(violations)
    })
}
