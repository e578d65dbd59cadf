import { partitionPoint } from '#engine/lib/lists.ts'
import type { WorksheetSolution } from '../case-kind.ts'
import { absExactTime, compareExactTimes, toExactTime, exactTimeToNumber } from './exact-time.ts'

/** The choices of the `toleranceFrom` knob of the `clock-sync` protocol. */
export const TOLERANCE_RULES = ['coordinator', 'group'] as const

/** A clock synchronization problem. Times are strings, exactly as the user typed them. */
export interface ClockSyncCase {
  /** Each has four times. In Cristian's algorithm it has three, or only the server's time and the round-trip time. */
  readonly exchanges: readonly (readonly string[])[]
  readonly minDelay: string
  /** In Cristian's algorithm, the time from the request's arrival until the server reads its clock and responds. */
  readonly processing: string
  /** The clocks of the Berkeley algorithm, if any. The first is the coordinator's. */
  readonly readings: readonly { readonly name: string; readonly time: string }[]
  readonly tolerance: string | null
  readonly toleranceFrom: (typeof TOLERANCE_RULES)[number]
}

export type ClockSyncSolution = WorksheetSolution<
  {
    readonly exchanges: readonly {
      delay: number
      offset: number | null
      error: number
      bounds: number[] | null
      setTo: number
    }[]
    readonly best: number | null
    readonly combined: { offset: number; error: number; bounds: number[] } | null
    readonly berkeley: { average: number; ignored: string[]; adjust: Record<string, number> } | null
  },
  null
>

/** Returns whether an exchange has the client's own times. Without them, it gives no offset. */
export const hasClientTimes = (times: readonly string[]): boolean => times.length > 2

export const getNtpTimestampNames = (times: readonly string[]): readonly string[] =>
  times.length === 4 ? ['t1', 't2', 't3', 't4'] : hasClientTimes(times) ? ['t1', 'ts', 't4'] : ['ts', 'RTT']

export const getTypedTimes = ({ exchanges, minDelay, processing, readings, tolerance }: ClockSyncCase): string[] => [
  ...exchanges.flat(),
  ...readings.map(({ time }) => time),
  minDelay,
  processing,
  tolerance ?? '0',
]

/** If only the round-trip time is given, t1 is 0. */
export function computeOffsetAndDelay(
  times: readonly string[],
  { minDelay, processing }: Pick<ClockSyncCase, 'minDelay' | 'processing'>,
) {
  const [t3 = 0n, t4 = 0n] = times.slice(-2).map(toExactTime)
  const t1 = hasClientTimes(times) ? toExactTime(times[0] ?? '0') : 0n
  const t2 = times.length === 4 ? toExactTime(times[1] ?? '0') : t3 - toExactTime(processing)
  const delay = t4 - t1 - (t3 - t2)
  const offset = (t2 - t1 + (t3 - t4)) / 2n
  const error = delay / 2n - toExactTime(minDelay)
  return { t1, t2, t3, t4, delay, offset, error, bounds: [offset - error, offset + error] as const, setTo: t4 + offset }
}

/** Intersects the bounds of all exchanges that give an offset. `error` is negative if they have nothing in common. */
export function intersectOffsetBounds(parsed: ClockSyncCase) {
  const ranges = parsed.exchanges.flatMap((times, index) =>
    hasClientTimes(times) ? { index, bounds: computeOffsetAndDelay(times, parsed).bounds } : [],
  )
  if (ranges.length < 2) return undefined
  const low = ranges.map(({ bounds }) => bounds[0]).reduce((a, b) => (a > b ? a : b))
  const high = ranges.map(({ bounds }) => bounds[1]).reduce((a, b) => (a < b ? a : b))
  return { ranges, offset: (low + high) / 2n, error: (high - low) / 2n, bounds: [low, high] as const }
}

/** Returns the largest group within the tolerance of each other. It prefers one with the offset 0, then the narrowest. */
function findLargestGroup(offsets: readonly bigint[], tolerance: bigint) {
  const sorted = offsets.toSorted(compareExactTimes)
  const groups = offsets.map((low) => {
    const end = partitionPoint(sorted, (offset) => offset <= low + tolerance)
    const high = sorted[end - 1] ?? low
    return { low, high, size: end - partitionPoint(sorted, (offset) => offset < low), hasZero: low <= 0n && high >= 0n }
  })
  return groups.reduce((a, b) =>
    (b.size - a.size || Number(b.hasZero) - Number(a.hasZero) || compareExactTimes(a.high - a.low, b.high - b.low)) > 0
      ? b
      : a,
  )
}

/** Runs the Berkeley algorithm on the case's clock readings, of which there must be at least one. */
export function averageBerkeleyClocks({ readings, tolerance, toleranceFrom }: ClockSyncCase) {
  const coordinator = toExactTime(readings[0]?.time ?? '0')
  const offsets = readings.map(({ time }) => toExactTime(time) - coordinator)
  const limit = toExactTime(tolerance ?? '0')
  const group = toleranceFrom === 'group' && findLargestGroup(offsets, limit)
  const clocks = readings.map(({ name }, i) => {
    const offset = offsets[i] ?? 0n
    const isOutlier = group ? offset < group.low || offset > group.high : absExactTime(offset) > limit
    return { name, reading: coordinator + offset, offset, isIgnored: tolerance !== null && isOutlier }
  })
  const used = clocks.filter(({ isIgnored }) => !isIgnored)
  const average = used.reduce((sum, { reading }) => sum + reading, 0n) / BigInt(used.length)
  return { average, clocks: clocks.map((clock) => ({ ...clock, adjustment: average - clock.reading })) }
}

function solveBerkeley(parsed: ClockSyncCase) {
  const { average, clocks } = averageBerkeleyClocks(parsed)
  return {
    average: exactTimeToNumber(average),
    ignored: clocks.flatMap(({ name, isIgnored }) => (isIgnored ? name : [])),
    adjust: Object.fromEntries(clocks.map(({ name, adjustment }) => [name, exactTimeToNumber(adjustment)])),
  }
}

const toEstimate = ({ offset, error, bounds }: { offset: bigint; error: bigint; bounds: readonly bigint[] }) => ({
  offset: exactTimeToNumber(offset),
  error: exactTimeToNumber(error),
  bounds: bounds.map(exactTimeToNumber),
})

export function solveClockSyncCase(parsed: ClockSyncCase): ClockSyncSolution {
  const measured = parsed.exchanges.map((times) => ({ times, ...computeOffsetAndDelay(times, parsed) }))
  const best = measured.reduce((first, { delay }, i) => (delay < (measured[first]?.delay ?? delay) ? i : first), 0)
  const combined = intersectOffsetBounds(parsed)
  return {
    fields: {
      exchanges: measured.map((exchange) => ({
        delay: exactTimeToNumber(exchange.delay),
        ...toEstimate(exchange),
        ...(!hasClientTimes(exchange.times) && { offset: null, bounds: null }),
        setTo: exactTimeToNumber(exchange.setTo),
      })),
      best: measured.length > 0 ? best + 1 : null,
      combined: combined && combined.error >= 0n ? toEstimate(combined) : null,
      berkeley: parsed.readings.length > 0 ? solveBerkeley(parsed) : null,
    },
    evidence: null,
    hasGivenUp: false,
  }
}
