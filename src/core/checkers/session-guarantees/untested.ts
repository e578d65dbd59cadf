import { byKey } from '../history.ts'
import { sessionOf } from '../operation-strings.ts'
import type { Call, History } from '../history.ts'
import { isRead } from '../linearizability/problem.ts'
import { isVoid, writtenBy } from './objects.ts'
import { elementsOf, nameOf } from './whole-reads.ts'

/** Why no answer could have broken what a session is promised; undefined: one could have. */
export type WhyUntested = (history: History) => string | undefined

const unlessAny =
  (why: string, isAskedOf: (calls: readonly Call[]) => boolean): WhyUntested =>
  ({ calls }) =>
    [...byKey(calls.filter((call) => call.outcome === 'ok' || isWrite(call))).values()].some(isAskedOf)
      ? undefined
      : why

const isWrite = (call: Call): boolean => !isRead(call) && !isVoid(call)

/** Did a client do the one, hear of it, and then do the other? */
function follows(calls: readonly Call[], first: typeof isRead, then: typeof isRead): boolean {
  const since = new Map<string, number>()
  for (const call of calls.filter(first)) {
    since.set(sessionOf(call), Math.min(call.end, since.get(sessionOf(call)) ?? Infinity))
  }
  return calls.some((call) => then(call) && call.start >= (since.get(sessionOf(call)) ?? Infinity))
}

export const noOwnWriteRead = unlessAny('Nobody has read where a write of their own had been acknowledged.', (calls) =>
  follows(calls, isWrite, isRead),
)

export const nothingReadTwice = unlessAny('Nobody has read the same thing twice.', (calls) =>
  follows(calls, isRead, isRead),
)

/** A register shows one write at a time. */
export const noTwoWritesShown = unlessAny('Nobody was shown two writes of one client at once.', (calls) =>
  showingSeveral(calls).some((read) => showsTwoOfOne(read, calls)),
)

const showingSeveral = (calls: readonly Call[]): readonly Call[] =>
  calls.filter((call) => isRead(call) && elementsOf(call).length > 1)

function showsTwoOfOne(read: Call, calls: readonly Call[]): boolean {
  const shown = new Set(elementsOf(read).map(nameOf))
  const writers = new Set<string>()
  return calls.some((call) => {
    if (!isWrite(call) || !shown.has(nameOf(writtenBy(call)))) return false
    if (writers.has(sessionOf(call))) return true
    writers.add(sessionOf(call))
    return false
  })
}

export const noReadBehindWriteShown = unlessAny(
  'Nobody was shown a write together with what its client had read before it.',
  (calls) => {
    if (!follows(calls, isRead, isWrite)) return false
    const reads = showingSeveral(calls)
    return calls.some((write) => isWrite(write) && reads.some((read) => showsWithItsPast(read, write, calls)))
  },
)

function showsWithItsPast(read: Call, write: Call, calls: readonly Call[]): boolean {
  const shown = new Set(elementsOf(read).map(nameOf))
  if (!shown.has(nameOf(writtenBy(write)))) return false
  return calls.some(
    (earlier) =>
      isRead(earlier) &&
      sessionOf(earlier) === sessionOf(write) &&
      earlier.end <= write.start &&
      elementsOf(earlier).some((value) => shown.has(nameOf(value))),
  )
}
