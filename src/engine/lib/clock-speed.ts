/** Formats a clock's drift as a multiple of the correct speed: `2×`. */
export const formatClockSpeed = (driftPpm: number): string => `${(1_000_000 + driftPpm) / 1_000_000}×`

/** Returns true for a drift of 25% or more, which is easier to read as a speed than in ppm. */
export const isClockSpeed = (driftPpm: number): boolean => Math.abs(driftPpm) >= 250_000
