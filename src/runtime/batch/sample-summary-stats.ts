import { sampleMean, sampleMedian, samplePercentile, type CensoredNumber, type MetricSample } from './metric-sample.ts'

/** Summary statistics of a sample. `sim --sweep --json` prints this object, so its keys must not change. */
export interface SampleSummaryStats {
  /** `runs` counts runs with a value, `notYet` the censored ones among them, `silent` runs with no value. */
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
  const [mean, median] = [sampleMean(sample), sampleMedian(sample)]
  if (mean === null || median === null) return null
  const at = (percent: number) => samplePercentile(sample, percent) ?? median
  const { entries, censoredCount, missingCount } = sample
  const [min, p5, p25, p75, p95, max] = [at(0), at(5), at(25), at(75), at(95), at(100)]
  return {
    runs: entries.length,
    notYet: censoredCount,
    silent: missingCount,
    mean,
    min,
    p5,
    p25,
    median,
    p75,
    p95,
    max,
  }
}

const Z_95 = 1.96

/** Returns the 95% confidence interval for a fraction (0 to 1) observed in `runs` runs (Wilson 1927). */
export function wilsonInterval(fraction: number, runs: number): readonly [number, number] {
  const center = fraction + (Z_95 * Z_95) / (2 * runs)
  const halfWidth = Z_95 * Math.sqrt((fraction * (1 - fraction)) / runs + (Z_95 * Z_95) / (4 * runs * runs))
  const scale = 1 + (Z_95 * Z_95) / runs
  return [fraction === 0 ? 0 : (center - halfWidth) / scale, fraction === 1 ? 1 : (center + halfWidth) / scale]
}
