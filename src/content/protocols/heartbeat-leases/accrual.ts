import type { Micros } from '../../../core/engine/protocol.ts'

/** Hayashibara, Défago, Yared & Katayama, "The φ Accrual Failure Detector", 2004, §IV. */

/** §IV-B: the last times between two heartbeats, the oldest first. */
export interface Arrivals {
  readonly intervals: readonly Micros[]
  readonly mean: Micros
  readonly deviation: Micros
}

export const NO_ARRIVALS: Arrivals = { intervals: [], mean: 0, deviation: 0 }

/** With one more interval, and at most `window` in all. */
export function withInterval(before: Arrivals, interval: Micros, window: number): Arrivals {
  const intervals = [...before.intervals, interval].slice(-window)
  const mean = intervals.reduce((sum, each) => sum + each, 0) / intervals.length
  const squares = intervals.reduce((sum, each) => sum + (each - mean) * (each - mean), 0)
  return { intervals, mean, deviation: Math.sqrt(squares / intervals.length) }
}

/**
 * How many standard deviations past its mean a normal distribution leaves 10^−Φ, for Φ = 0.5, 1, 1.5 … 16. A table, since browsers differ
 * in the last bit of a logarithm.
 */
const DEVIATIONS = [
  0.478, 1.282, 1.857, 2.326, 2.73, 3.09, 3.417, 3.719, 4.0, 4.265, 4.515, 4.753, 4.981, 5.199, 5.409, 5.612, 5.808,
  5.998, 6.182, 6.361, 6.536, 6.706, 6.872, 7.034, 7.193, 7.349, 7.501, 7.651, 7.797, 7.941, 8.083, 8.222,
]

/** Equation 2 the other way round: the silence at which φ reaches the threshold, which is from 0.5 to 16. */
export function silenceAt(threshold: number, { mean, deviation }: Pick<Arrivals, 'mean' | 'deviation'>): Micros {
  const place = 2 * threshold - 1
  const below = DEVIATIONS[Math.floor(place)] ?? 0
  const above = DEVIATIONS[Math.ceil(place)] ?? below
  return Math.ceil(mean + deviation * (below + (above - below) * (place - Math.floor(place))))
}
