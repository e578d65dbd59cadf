import { groupCallsByKey } from '../history.ts'
import { sessionOf } from '../operation-strings.ts'
import type { Call, History } from '../history.ts'
import { isRead } from '../linearizability/problem.ts'
import { hadNoEffect, getWrittenValue } from './object-history.ts'
import { getReadElements, toComparable } from './collection-reads.ts'

/** Returns why no response could have violated a session guarantee, or undefined if one could have. */
export type HistoryVacuityCheck = (history: History) => string | undefined

const vacuousUnless =
  (why: string, isExercised: (calls: readonly Call[]) => boolean): HistoryVacuityCheck =>
  ({ calls }) =>
    [...groupCallsByKey(calls.filter((call) => call.outcome === 'ok' || isWrite(call))).values()].some(isExercised)
      ? undefined
      : why

const isWrite = (call: Call): boolean => !isRead(call) && !hadNoEffect(call)

/** Returns true if some session completed a call that matches `first` and later invoked one that matches `then`. */
function hasSessionSequence(calls: readonly Call[], first: typeof isRead, then: typeof isRead): boolean {
  const since = new Map<string, number>()
  for (const call of calls.filter(first)) {
    since.set(sessionOf(call), Math.min(call.end, since.get(sessionOf(call)) ?? Infinity))
  }
  return calls.some((call) => then(call) && call.start >= (since.get(sessionOf(call)) ?? Infinity))
}

export const whyReadYourWritesVacuous = vacuousUnless(
  'Nobody has read where a write of their own had been acknowledged.',
  (calls) => hasSessionSequence(calls, isWrite, isRead),
)

export const whyMonotonicReadsVacuous = vacuousUnless('Nobody has read the same thing twice.', (calls) =>
  hasSessionSequence(calls, isRead, isRead),
)

/** Returns a reason unless a read shows two writes of one session, which a register read never does. */
export const whyMonotonicWritesVacuous = vacuousUnless('Nobody was shown two writes of one client at once.', (calls) =>
  multiElementReads(calls).some((read) => showsTwoWritesOfSession(read, calls)),
)

const multiElementReads = (calls: readonly Call[]): readonly Call[] =>
  calls.filter((call) => isRead(call) && getReadElements(call).length > 1)

function showsTwoWritesOfSession(read: Call, calls: readonly Call[]): boolean {
  const shown = new Set(getReadElements(read).map(toComparable))
  const writers = new Set<string>()
  return calls.some((call) => {
    if (!isWrite(call) || !shown.has(toComparable(getWrittenValue(call)))) return false
    if (writers.has(sessionOf(call))) return true
    writers.add(sessionOf(call))
    return false
  })
}

export const whyWritesFollowReadsVacuous = vacuousUnless(
  'Nobody was shown a write together with what its client had read before it.',
  (calls) => {
    if (!hasSessionSequence(calls, isRead, isWrite)) return false
    const reads = multiElementReads(calls)
    return calls.some((write) => isWrite(write) && reads.some((read) => showsWriteAndEarlierRead(read, write, calls)))
  },
)

function showsWriteAndEarlierRead(read: Call, write: Call, calls: readonly Call[]): boolean {
  const shown = new Set(getReadElements(read).map(toComparable))
  if (!shown.has(toComparable(getWrittenValue(write)))) return false
  return calls.some(
    (earlier) =>
      isRead(earlier) &&
      sessionOf(earlier) === sessionOf(write) &&
      earlier.end <= write.start &&
      getReadElements(earlier).some((value) => shown.has(toComparable(value))),
  )
}
