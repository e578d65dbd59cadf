import { niceNumbers } from './histogram.ts'

/** A range of `steps` evenly spaced values, including both ends. */
export interface SweepRange {
  readonly from: number
  readonly to: number
  readonly steps: number
}

export interface SweepParameterScale {
  readonly min: number
  readonly max: number
  /** All values are multiples of this number. */
  readonly resolution: number
  /** The spacing and optional bounds of the default sweep range. */
  readonly defaults: { readonly gap: number; readonly min?: number; readonly max?: number }
}

export const DEFAULT_SWEEP_STEPS = 9

/** Rounds to 6 decimals to remove floating-point error, so that 0.1 + 0.2 gives 0.3. */
export const roundToSixDecimals = (value: number): number => Number(value.toFixed(6))

/** Returns the largest of 1, 2, 5, 10, … that does not exceed `limit`, but at least `resolution`. */
export const getNiceStepSize = (limit: number, resolution: number): number =>
  Math.max(niceNumbers.findLast((nice) => nice <= limit) ?? 0, resolution)

/** Returns a range of at most `steps` values that surrounds and includes `current`. */
export function getSweepRangeAround(
  current: number,
  { min, max, defaults }: SweepParameterScale,
  steps = DEFAULT_SWEEP_STEPS,
): SweepRange {
  const stepsWithin = (distance: number) => Math.max(Math.floor(roundToSixDecimals(distance / defaults.gap)), 0)
  const maxBelow = stepsWithin(current - Math.max(min, defaults.min ?? min))
  const maxAbove = stepsWithin(Math.min(max, defaults.max ?? max) - current)
  const below = Math.min(maxBelow, Math.max(Math.floor((steps - 1) / 2), steps - 1 - maxAbove))
  const above = Math.min(maxAbove, steps - 1 - below)
  return {
    from: roundToSixDecimals(current - below * defaults.gap),
    to: roundToSixDecimals(current + above * defaults.gap),
    steps: below + above + 1,
  }
}

/** Returns up to `steps` distinct values from the range, ascending and rounded for readability. */
export function getSweepRangeValues(
  { from, to, steps }: SweepRange,
  { resolution }: SweepParameterScale,
): readonly number[] {
  const low = Math.min(from, to)
  const high = Math.max(from, to)
  const gap = (high - low) / Math.max(steps - 1, 1)
  const precision = Math.max(resolution, niceNumbers.findLast((nice, i) => i % 3 === 0 && nice <= gap / 10) ?? 0)
  const roundTo = (value: number, unit: number) => roundToSixDecimals(Math.round(value / unit) * unit)
  const values = Array.from({ length: steps }, (_, i) =>
    roundTo(low + (i === 0 || i === steps - 1 ? i * gap : roundTo(i * gap, precision)), resolution),
  )
  return [...new Set(values)]
}
