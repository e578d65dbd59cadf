import { sampleMean, sampleMedian, samplePercentile, type CensoredNumber, type MetricSample } from './metric-sample.ts'

/** Summary statistics of a sample. `sim --sweep --json` prints this object, so its keys must not change. */
export interface SampleSummaryStats {
  /** `runs` counts runs with a value, `notYet` those with only a lower bound, `silent` those with no value. */
  readonly runs: number
  readonly notYet: number
  readonly silent: number
  readonly mean: CensoredNumber
  readonly min: CensoredNumber
  readonly p5: CensoredNumber
  readonly p25: CensoredNumber
  readonly median: CensoredNumber
  readonly p75: CensoredNumber
  readonly p95: CensoredNumber
  readonly max: CensoredNumber
}

export function summarizeSample(sample: MetricSample): SampleSummaryStats | null {
  const mean = sampleMean(sample)
  const median = sampleMedian(sample)
  if (mean === null || median === null) return null
  const at = (percent: number) => samplePercentile(sample, percent) ?? median
  const counts = { runs: sample.entries.length, notYet: sample.censoredCount, silent: sample.missingCount }
  return { ...counts, mean, min: at(0), p5: at(5), p25: at(25), median, p75: at(75), p95: at(95), max: at(100) }
}

const Z_95 = 1.96

/** Returns the 95% confidence interval for a fraction (0 to 1) observed in `runs` runs (Wilson 1927). */
export function wilsonInterval(fraction: number, runs: number): readonly [number, number] {
  const center = fraction + (Z_95 * Z_95) / (2 * runs)
  const halfWidth = Z_95 * Math.sqrt((fraction * (1 - fraction)) / runs + (Z_95 * Z_95) / (4 * runs * runs))
  const scale = 1 + (Z_95 * Z_95) / runs
  return [fraction === 0 ? 0 : (center - halfWidth) / scale, fraction === 1 ? 1 : (center + halfWidth) / scale]
}
