import { joinWithCommas } from '../../view-model/scene/display-names.ts'
import type { OutcomeColumns } from '../../runtime/batch/outcome.ts'
import { lowerBoundOf, buildSample, type BatchMetric, type MetricSample } from '../../runtime/batch/sample.ts'
import { wilsonInterval, summarizeSample, type SampleSummary } from '../../runtime/batch/summary.ts'
import { describeCensored } from '../../view-model/narration/parameter-labels.ts'
import { translate } from '../../lib/i18n.ts'
import type { LineChartPoint, PointIndex } from './chart-layout.ts'
import type { BatchState, BatchSeries, SweepLayout } from './store.ts'
import { strings } from './strings.ts'
import { formatVerdictCounts, describeMissingValues } from './format.ts'

export interface SweepPointStats {
  readonly pointIndex: PointIndex
  /** The parameter and value (`Election timeout = 150–175 ms`), plus the line's name if there are several. */
  readonly title: string
  /** Why the point cannot be run. One failed run is enough, because the other runs would be a biased sample. */
  readonly error?: string
  readonly series?: BatchSeries
  readonly sample?: MetricSample
  readonly summary?: SampleSummary | null
}

const isSameIndex = (a: PointIndex | undefined, b: PointIndex | undefined): boolean =>
  a?.line === b?.line && a?.step === b?.step

/** Returns the results so far, indexed by line and then by tick. */
export function getSweepPoints(
  batch: BatchState,
  sweep: SweepLayout,
  metric: BatchMetric | undefined,
  columns: OutcomeColumns,
): readonly (readonly SweepPointStats[])[] {
  return sweep.lines.map(({ inlineTitle }, line) =>
    sweep.ticks.map((tick, step): SweepPointStats => {
      const pointIndex = { line, step }
      const title = sweep.lines.length > 1 ? joinWithCommas([tick.title, inlineTitle]) : tick.title
      const index = batch.series.findIndex((item) => isSameIndex(item.pointIndex, pointIndex))
      const series = batch.series[index]
      if (!series)
        return {
          pointIndex,
          title,
          error: translate(sweep.invalid.find((item) => isSameIndex(item.pointIndex, pointIndex))?.reason ?? ''),
        }
      const failure = batch.failures.find((item) => item.scenarioIndex === index)
      if (failure)
        return {
          pointIndex,
          title,
          error: strings.seedFailed({ seed: failure.seed, why: translate(failure.reason) }),
        }
      if (!metric || series.outcomes.length === 0) return { pointIndex, title, series }
      const sample = buildSample(series.outcomes, metric, columns)
      return { pointIndex, title, series, sample, summary: summarizeSample(sample) }
    }),
  )
}

/** The plotted statistic: a metric's median or mean, or the fraction of runs that violated a check. */
export type PlotStatistic = 'median' | 'mean' | 'share'

export function toChartPoint(point: SweepPointStats, statistic: PlotStatistic): LineChartPoint {
  const { title, summary, error } = point
  const describe = (what: string) => strings.atPoint({ point: title, what })
  if (!summary)
    return { amount: null, isInvalid: error !== undefined, description: describe(describeEmptyPoint(point)) }
  if (statistic === 'share') {
    const fraction = lowerBoundOf(summary.mean)
    const { runs, silent: undecided } = summary
    const description = describe(formatCheckSummary(summary))
    if (undecided === runs) return { amount: null, description }
    // Any undecided run may be a violation.
    const [from] = wilsonInterval(fraction, runs)
    const [, to] = wilsonInterval((Math.round(fraction * runs) + undecided) / runs, runs)
    return { amount: 100 * fraction, bands: [[100 * from, 100 * to]], description }
  }
  const { p5, p25, p75, p95, [statistic]: amount } = summary
  const value = describeCensored(amount)
  const spread = { from: describeCensored(p5), to: describeCensored(p95) }
  return {
    amount,
    bands: [
      [p5, p95],
      [p25, p75],
    ],
    description: describe(
      joinWithCommas([
        statistic === 'mean' ? strings.mean({ value }) : strings.medianIs({ value }),
        ...(spread.from === value && spread.to === value ? [] : [strings.p5ToP95(spread)]),
        ...describeMissingValues(summary),
      ]),
    ),
  }
}

export const describeEmptyPoint = ({ error, sample }: SweepPointStats): string =>
  error === undefined ? (sample ? strings.nothingToMeasure() : strings.noneYet()) : strings.invalid()

/** Formats a check's summary, for example `broke in 37 of 200`. */
export function formatCheckSummary({ runs, mean, silent }: SampleSummary): string {
  const broke = Math.round(lowerBoundOf(mean) * runs)
  return formatVerdictCounts({ broke, undecided: silent, held: runs - broke - silent })
}
