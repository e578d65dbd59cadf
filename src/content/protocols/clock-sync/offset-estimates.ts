import { msToMicros, type Micros } from '../../../core/engine/protocol.ts'
import type { ClockOffsetSample, ClockSyncConfig } from './definitions.ts'

export const NTP_FILTER_SIZE = 8
/** Clock readings are whole microseconds, so a comparison must allow for rounding. */
export const CLOCK_ROUNDING_US = 10

/** Formats microseconds as milliseconds, with at most two decimals. */
export const formatMsWithoutUnit = (us: Micros): string => String(Number((us / 1000).toFixed(2))).replace('-', '−')
export const formatSignedMs = (us: Micros): string => formatMsWithoutUnit(us).replace(/^(?!−|0$)/, '+')

/** Rounds to whole microseconds. Adding 0 turns −0 into 0. */
export const divideMicros = (us: Micros, divisor: number): Micros => Math.round(us / divisor) + 0

/** Returns the peer's clock minus this node's clock according to a sample, after all corrections made since. */
export const getCurrentClockOffset = (
  sample: ClockOffsetSample,
  { mono, wall }: { mono: Micros; wall: Micros },
): Micros => sample.offsetFromMono + mono - wall

/** Returns the known minimum delays of a request and of a response, in ms. */
export function getMinOneWayDelaysMs({ algorithm, minDelays, minDelayMs, minResponseDelayMs }: ClockSyncConfig) {
  return {
    min1: minDelayMs,
    min2: algorithm === 'cristian' && minDelays === 'different' ? minResponseDelayMs : minDelayMs,
  }
}

/** Returns the largest possible error of a sample at the time `mono`: RTT/2 − min, plus the drift since the request. */
export function getClockErrorBound(
  { delay, origin }: ClockOffsetSample,
  mono: Micros,
  config: ClockSyncConfig,
): Micros {
  const { min1, min2 } = getMinOneWayDelaysMs(config)
  const rho = config.maxDriftPpm / 1_000_000
  // The two clocks can drift in opposite directions, and this node measures the time on one of them.
  const drift = ((mono - origin) * 2 * rho) / (1 - rho)
  return Math.max(0, Math.ceil((delay - msToMicros(min1 + min2) * (1 - rho)) / 2 + drift))
}

/** Returns the sample with the least delay, and the newest one if several have it. `samples` must not be empty. */
export const findLowestDelaySample = (samples: readonly ClockOffsetSample[]): ClockOffsetSample =>
  samples.reduce((best, sample) => (sample.delay <= best.delay ? sample : best))

/**
 * Returns the lowest and highest offset of the largest group whose offsets differ by at most `tolerance`. If there are
 * several, it prefers one that includes the offset 0, and then the narrowest.
 */
export function findAgreeingClockRange(offsets: readonly Micros[], tolerance: Micros) {
  const groups = offsets.map((low) => {
    const members = offsets.filter((offset) => offset >= low && offset <= low + tolerance)
    return { low, high: Math.max(...members), size: members.length, hasZero: Number(members.includes(0)) }
  })
  return groups.reduce((a, b) =>
    (b.size - a.size || b.hasZero - a.hasZero || a.high - a.low - (b.high - b.low)) > 0 ? b : a,
  )
}
