import type { Micros } from '../../../core/engine/protocol.ts'

// Hayashibara, Défago, Yared & Katayama, "The φ Accrual Failure Detector", 2004, §IV.

/** The latest intervals between a peer's heartbeats, oldest first (the sampling window of §IV-B). */
export interface PhiAccrualWindow {
  readonly intervals: readonly Micros[]
  readonly mean: Micros
  readonly deviation: Micros
}

export const EMPTY_PHI_ACCRUAL_WINDOW: PhiAccrualWindow = { intervals: [], mean: 0, deviation: 0 }

export function addHeartbeatInterval(before: PhiAccrualWindow, interval: Micros, windowSize: number): PhiAccrualWindow {
  const intervals = [...before.intervals, interval].slice(-windowSize)
  const mean = intervals.reduce((sum, sample) => sum + sample, 0) / intervals.length
  const squares = intervals.reduce((sum, sample) => sum + (sample - mean) * (sample - mean), 0)
  return { intervals, mean, deviation: Math.sqrt(squares / intervals.length) }
}

/**
 * The z-scores at which the tail of the normal distribution is 10^−Φ, for Φ = 0.5, 1, 1.5 … 16. Tabulated because
 * browsers differ in the last bit of a logarithm, which would break determinism.
 */
const Z_SCORES = [
  0.478, 1.282, 1.857, 2.326, 2.73, 3.09, 3.417, 3.719, 4.0, 4.265, 4.515, 4.753, 4.981, 5.199, 5.409, 5.612, 5.808,
  5.998, 6.182, 6.361, 6.536, 6.706, 6.872, 7.034, 7.193, 7.349, 7.501, 7.651, 7.797, 7.941, 8.083, 8.222,
]

/** Returns how long after a heartbeat the suspicion level φ reaches `threshold` (0.5 to 16; equation 2). */
export function getPhiTimeout(
  threshold: number,
  { mean, deviation }: Pick<PhiAccrualWindow, 'mean' | 'deviation'>,
): Micros {
  const index = 2 * threshold - 1
  const below = Z_SCORES[Math.floor(index)] ?? 0
  const above = Z_SCORES[Math.ceil(index)] ?? below
  return Math.ceil(mean + deviation * (below + (above - below) * (index - Math.floor(index))))
}
