import { msToMicros } from '../../../core/engine/protocol.ts'
import type { Micros } from '../../../core/engine/protocol.ts'

/** One second of virtual time models one day, because failures are years apart. 30 s still resolves to 347 µs. */
const SCALED_DAY: Micros = msToMicros(1000)
export const MICROS_PER_MODEL_HOUR: Micros = SCALED_DAY / 24
const SCALED_SECOND = MICROS_PER_MODEL_HOUR / 3600
/** A Julian year: 365.25 days, 8,766 hours. */
export const MICROS_PER_MODEL_YEAR: Micros = 365.25 * SCALED_DAY
export const HOURS_PER_YEAR = 8766

export const modelHoursToMicros = (hours: number): Micros => Math.round(hours * MICROS_PER_MODEL_HOUR)
export const modelSecondsToMicros = (seconds: number): Micros => Math.round(seconds * SCALED_SECOND)
/** Converts virtual time to modeled days, rounded for display. */
export const microsToModelDays = (time: Micros): number => Math.round(time / SCALED_DAY)

/** Formats a duration in its largest fitting unit: `14d`, `24h`, `30m`, `30s`. */
export function formatModelDuration(time: Micros): string {
  if (time >= 2 * SCALED_DAY) return `${microsToModelDays(time)}d`
  if (time >= MICROS_PER_MODEL_HOUR) return `${Math.round(time / MICROS_PER_MODEL_HOUR)}h`
  const seconds = Math.round(time / SCALED_SECOND)
  return seconds >= 60 ? `${Math.round(seconds / 60)}m` : `${seconds}s`
}
