import { countWithNoun } from '#engine/lib/format-text.ts'
import { microsToMs, type Micros, type Protocol } from '#engine/simulator/protocol.ts'

type TimeUnitSource = Pick<Protocol, 'timeUnit'>

const SECONDS_PER_DAY = 86_400

/** Formats a duration as `50 ms` or `1.5 s`, or as `14 days` if the protocol simulates one day per second. */
export function formatDuration(us: Micros, { timeUnit }: TimeUnitSource = {}): string {
  const ms = Math.abs(microsToMs(us))
  if (timeUnit === 'day') return formatDays(ms / 1000)
  if (ms >= 1000) return `${formatRounded(ms / 1000, 1)} s`
  return `${formatRounded(ms, ms < 10 ? 2 : 0)} ms`
}

/** Formats a number of days, rounded to the largest unit that fits at least twice. */
function formatDays(days: number): string {
  const seconds = days * SECONDS_PER_DAY
  if (days >= 2) return countWithNoun(Math.round(days), 'day')
  if (seconds >= 2 * 3600) return `${Math.round(seconds / 3600)} h`
  if (seconds >= 2 * 60) return `${Math.round(seconds / 60)} min`
  return `${Math.round(seconds)} s`
}

/** Formats a duration with its sign: `+50 ms`, `−5 s`. */
export const formatTimeOffset = (us: Micros, protocol?: TimeUnitSource): string =>
  `${us < 0 ? '−' : '+'}${formatDuration(us, protocol)}`

const formatRounded = (value: number, digits: number): string => String(Number(value.toFixed(digits)))
