import type { Micros } from '#engine/simulator/protocol.ts'

/** Rounds `value` up to `min` × 1, 2, 5, 10, 20, 50, and so on. */
export function ceilToNiceNumber(value: number, min = 1): number {
  for (let decade = min; ; decade *= 10) {
    const nice = [1, 2, 5].map((factor) => factor * decade).find((candidate) => candidate >= value)
    if (nice !== undefined || decade === Infinity) return nice ?? decade
  }
}

const MIN_BIN_WIDTH: Micros = 1000

/** Returns a round bin width that gives at most `maxBins` bins and is at least one network hop long. */
export const getBinWidth = (visibleSpan: Micros, maxBins: number, hopLatency: Micros): Micros =>
  ceilToNiceNumber(Math.max(visibleSpan / maxBins, hopLatency), MIN_BIN_WIDTH)
