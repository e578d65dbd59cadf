import { joinWithCommas } from '../../view-model/scene/display-names.ts'
import type { OutcomeColumns } from '../../runtime/batch/outcome.ts'
import { lowerBoundOf, buildSample, type BatchMetric, type MetricSample } from '../../runtime/batch/sample.ts'
import { wilsonInterval, summarizeSample, type SampleSummary } from '../../runtime/batch/summary.ts'
import { describeCensored } from '../../view-model/narration/parameter-labels.ts'
import { translate } from '../../lib/i18n.ts'
import type { Dot, Spot } from './drawing.ts'
import type { Many, Series, Sweep } from './store.ts'
import { strings } from './texts.ts'
import { countsText, withoutNumber } from './strings.ts'

/** What the points of a sweep have come to so far. */

export interface SweptPoint {
  readonly spot: Spot
  /** `Election timeout = 150–175 ms`, and its curve where there are several. */
  readonly title: string
  /** Why it cannot be played. One run that fails is enough: the others alone would give a false picture. */
  readonly whyNot?: string
  readonly series?: Series
  readonly sample?: MetricSample
  readonly summary?: SampleSummary | null
}

const isAt = (a: Spot | undefined, b: Spot | undefined): boolean => a?.line === b?.line && a?.step === b?.step

/** By curve, then along it. */
export function pointsOf(
  many: Many,
  sweep: Sweep,
  reading: BatchMetric | undefined,
  names: OutcomeColumns,
): readonly (readonly SweptPoint[])[] {
  return sweep.lines.map(({ within }, line) =>
    sweep.ticks.map((tick, step): SweptPoint => {
      const spot = { line, step }
      const title = sweep.lines.length > 1 ? joinWithCommas([tick.title, within]) : tick.title
      const place = many.series.findIndex((each) => isAt(each.spot, spot))
      const series = many.series[place]
      if (!series)
        return {
          spot,
          title,
          whyNot: translate(sweep.refused.find((each) => isAt(each.spot, spot))?.why ?? ''),
        }
      const failure = many.failures.find((each) => each.place === place)
      if (failure)
        return {
          spot,
          title,
          whyNot: strings.failedUnder({ seed: failure.seed, why: translate(failure.why) }),
        }
      if (!reading || series.outcomes.length === 0) return { spot, title, series }
      const sample = buildSample(series.outcomes, reading, names)
      return { spot, title, series, sample, summary: summarizeSample(sample) }
    }),
  )
}

/** Of a measure, its median or its mean; of a check, the share of runs that broke it. */
export type Drawn = 'median' | 'mean' | 'share'

export function dotOf(point: SweptPoint, drawn: Drawn): Dot {
  const { title, summary, whyNot } = point
  const said = (what: string) => strings.atPoint({ point: title, what })
  if (!summary) return { amount: null, isRefused: whyNot !== undefined, says: said(lackText(point)) }
  if (drawn === 'share') {
    const share = lowerBoundOf(summary.mean)
    const { runs, silent: undecided } = summary
    const says = said(brokenText(summary))
    if (undecided === runs) return { amount: null, says }
    // Any undecided run may be a violation.
    const [from] = wilsonInterval(share, runs)
    const [, to] = wilsonInterval((Math.round(share * runs) + undecided) / runs, runs)
    return { amount: 100 * share, bands: [[100 * from, 100 * to]], says }
  }
  const { p5, p25, p75, p95, [drawn]: amount } = summary
  const value = describeCensored(amount)
  const spread = { from: describeCensored(p5), to: describeCensored(p95) }
  return {
    amount,
    bands: [
      [p5, p95],
      [p25, p75],
    ],
    says: said(
      joinWithCommas([
        drawn === 'mean' ? strings.mean({ value }) : strings.medianIs({ value }),
        ...(spread.from === value && spread.to === value ? [] : [strings.nineInTen(spread)]),
        ...withoutNumber(summary),
      ]),
    ),
  }
}

/** Why a point has no figures. */
export const lackText = ({ whyNot, sample }: SweptPoint): string =>
  whyNot === undefined ? (sample ? strings.nothingToMeasure() : strings.noneYet()) : strings.cannotBePlayed()

/** Of the summary of a check: `broke in 37 of 200`. */
export function brokenText({ runs, mean, silent }: SampleSummary): string {
  const broke = Math.round(lowerBoundOf(mean) * runs)
  return countsText({ broke, undecided: silent, held: runs - broke - silent })
}
