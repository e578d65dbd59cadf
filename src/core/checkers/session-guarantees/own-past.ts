import { clientText, deedText, readText, valueText, whenAnswered } from '../operation-strings.ts'
import type { Call, History } from '../history.ts'
import { earliest } from '../history-result.ts'
import type { Broken, CheckResult } from '../history-result.ts'
import { isRead } from '../linearizability/problem.ts'
import { judgeObjects, sessionsOf } from './judge-objects.ts'
import { versionsOf, type Versions } from './versions.ts'

/** Terry et al., PDIS 1994, §3.1: a read shows what its own session wrote before, or something newer. */
export const judgeReadYourWrites = showing(
  'ownWrites',
  'Nobody was shown anything that must be older than their own writes.',
  (write) => ` although ${clientText(write)}'s own ${deedText(write)} had been acknowledged ${whenAnswered(write)}.`,
)

/** The same, §3.2: a read shows what its own session has read before, or something newer. */
export const judgeMonotonicReads = showing(
  'ownReads',
  'Nobody was shown anything that must be older than what they had read before.',
  (earlier) =>
    `, older than the ${valueText(earlier.output)} that ${clientText(earlier)} had read ${whenAnswered(earlier)}.`,
)

/** `why`: what is said after a read that shows nothing of an earlier call. */
function showing(past: keyof Versions, fine: string, why: (missed: Call) => string) {
  const broken = (read: Call, missed: Call): Broken => ({
    holds: false,
    why: readText(read) + why(missed),
    culprit: read,
    operations: [missed.id, read.id],
  })
  return (history: History): CheckResult =>
    judgeObjects(history, fine, (object) => {
      const versions = versionsOf(object)
      const found = sessionsOf(object).flatMap((session) => {
        const own = versions[past]()
        for (const call of session) {
          const missed = isRead(call) ? own.missingIn(call) : undefined
          if (missed) return [broken(call, missed)]
          if (isRead(call) === (past === 'ownReads')) own.add(call)
        }
        return []
      })
      return earliest(found)
    })
}
