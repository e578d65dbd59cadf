import type { WorksheetSolution } from '../case-kind.ts'
import { absExactTime, toExactTime, exactTimeToNumber } from './exact-time.ts'

/** A clock synchronization problem. Times are strings, exactly as the user typed them. */
export interface ClockSyncCase {
  /** Each has four times, or three in Cristian's algorithm. */
  readonly exchanges: readonly (readonly string[])[]
  readonly minDelay: string
  /** The clocks of the Berkeley algorithm, if any. The first is the coordinator's. */
  readonly readings: readonly { readonly name: string; readonly time: string }[]
  readonly tolerance: string | null
}

export type ClockSyncSolution = WorksheetSolution<
  {
    readonly exchanges: readonly { delay: number; offset: number; error: number; bounds: number[]; setTo: number }[]
    readonly best: number | null
    readonly berkeley: { average: number; ignored: string[]; adjust: Record<string, number> } | null
  },
  null
>

export const getNtpTimestampNames = (times: readonly string[]): readonly string[] =>
  times.length === 3 ? ['t1', 'ts', 't4'] : ['t1', 't2', 't3', 't4']

/** Returns whether the case has a time with hours and minutes. Its unit is then the second. */
export const isMeasuredInSeconds = ({ exchanges, readings }: ClockSyncCase): boolean =>
  [...exchanges.flat(), ...readings.map(({ time }) => time)].some((time) => time.includes(':'))

export function computeOffsetAndDelay(times: readonly string[], minDelay: string) {
  const [t1 = 0n, t2 = 0n, t3 = 0n, t4 = 0n] = [times[0], times[1], times.at(-2), times.at(-1)].map((time = '0') =>
    toExactTime(time),
  )
  const delay = t4 - t1 - (t3 - t2)
  const offset = (t2 - t1 + (t3 - t4)) / 2n
  const error = delay / 2n - toExactTime(minDelay)
  return { t1, t2, t3, t4, delay, offset, error, bounds: [offset - error, offset + error], setTo: t4 + offset }
}

/** Runs the Berkeley algorithm on the case's clock readings, of which there must be at least one. */
export function averageBerkeleyClocks({ readings, tolerance }: ClockSyncCase) {
  const coordinator = toExactTime(readings[0]?.time ?? '0')
  const clocks = readings.map(({ name, time }) => {
    const reading = toExactTime(time)
    const offset = reading - coordinator
    return { name, reading, offset, isIgnored: tolerance !== null && absExactTime(offset) > toExactTime(tolerance) }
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

export function solveClockSyncCase(parsed: ClockSyncCase): ClockSyncSolution {
  const measured = parsed.exchanges.map((times) => computeOffsetAndDelay(times, parsed.minDelay))
  const best = measured.reduce((first, { delay }, i) => (delay < (measured[first]?.delay ?? delay) ? i : first), 0)
  return {
    fields: {
      exchanges: measured.map(({ delay, offset, error, bounds, setTo }) => ({
        delay: exactTimeToNumber(delay),
        offset: exactTimeToNumber(offset),
        error: exactTimeToNumber(error),
        bounds: bounds.map(exactTimeToNumber),
        setTo: exactTimeToNumber(setTo),
      })),
      best: measured.length > 0 ? best + 1 : null,
      berkeley: parsed.readings.length > 0 ? solveBerkeley(parsed) : null,
    },
    evidence: null,
    hasGivenUp: false,
  }
}
