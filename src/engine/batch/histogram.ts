/** A histogram bin covering `[from, to)`. The last bin may also include `to`. */
export interface HistogramBin {
  readonly from: number
  readonly to: number
}

/** The 1-2-5 series in ascending order: 0.000001, 0.000002, 0.000005, 0.00001, … */
export const niceNumbers: readonly number[] = Array.from({ length: 60 }, (_, i) =>
  Number(`${[1, 2, 5][i % 3]}e${Math.floor(i / 3) - 6}`),
)

/** Returns up to `maxBins` equal-width bins covering `sorted` (ascending). Integers get widths of 1 or more. */
export function buildHistogramBins(sorted: readonly number[], maxBins: number): readonly HistogramBin[] {
  const [min] = sorted
  const max = sorted.at(-1)
  if (min === undefined || max === undefined) return []
  const allIntegers = sorted.every((value) => Number.isInteger(value))
  const fits = (width: number) =>
    (!allIntegers || width >= 1) && Math.floor(max / width) - Math.floor(min / width) < maxBins
  const width = niceNumbers.find(fits)
  if (width === undefined || (min === max && !allIntegers)) return [{ from: min, to: max }]
  const firstBin = Math.floor(min / width)
  const edge = (index: number) => Number(((firstBin + index) * width).toPrecision(12))
  return Array.from({ length: Math.floor(max / width) - firstBin + 1 }, (_, i) => ({
    from: edge(i),
    to: edge(i + 1),
  }))
}

export function findBinIndex(bins: readonly HistogramBin[], value: number): number {
  const index = bins.findLastIndex(({ from }) => from <= value)
  return Math.max(index, 0)
}
