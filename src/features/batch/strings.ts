import type { Expectation } from '../../core/engine/scenario.ts'
import type { HistogramBin } from '../../runtime/batch/histogram.ts'
import type { OutcomeColumns } from '../../runtime/batch/outcome.ts'
import type { VerdictCounts } from '../../runtime/batch/totals.ts'
import type { SampleSummary } from '../../runtime/batch/summary.ts'
import { describeCensored } from '../../view-model/narration/parameter-labels.ts'
import { joinWithCommas } from '../../view-model/scene/display-names.ts'
import { translate } from '../../lib/i18n.ts'
import { getMetricLabel, formatNumber } from '../../view-model/narration/format-metrics.ts'
import { strings } from './texts.ts'

/** A count for a sentence that tells it, as people read it. */
export const counted = (count: number) => ({ count, number: formatNumber(count) })

/** `broke in 37 of 1,000, undecided in 2 of 1,000`. */
export function countsText({ held, broke, undecided }: VerdictCounts): string {
  const total = held + broke + undecided
  const all = formatNumber(total)
  const tell = (count: number, inAll: typeof strings.heldInAll, inSome: typeof strings.heldIn) =>
    count === total ? inAll({ all }) : inSome({ number: formatNumber(count), all })
  if (broke === 0 && undecided === 0) return tell(held, strings.heldInAll, strings.heldIn)
  return joinWithCommas([
    ...(broke > 0 ? [tell(broke, strings.brokeInAll, strings.brokeIn)] : []),
    ...(undecided > 0 ? [tell(undecided, strings.undecidedInAll, strings.undecidedIn)] : []),
  ])
}

/** `mean 168, 3 runs with nothing to measure`. */
export const meanText = (summary: SampleSummary): string =>
  joinWithCommas([strings.mean({ value: describeCensored(summary.mean) }), ...withoutNumber(summary)])

/** Of the runs that have no number, how many and why. */
export const withoutNumber = ({ notYet, silent }: Pick<SampleSummary, 'notYet' | 'silent'>): readonly string[] => [
  ...(notYet > 0 ? [strings.runsNotYet(counted(notYet))] : []),
  ...(silent > 0 ? [strings.runsSilent(counted(silent))] : []),
]

/** The numbers of a bin: `7`, `10 to 19`, `120 to 140`. */
export function binText({ from, to }: HistogramBin, areWhole: boolean): string {
  const last = areWhole ? to - 1 : to
  return last <= from ? formatNumber(from) : strings.range({ from: formatNumber(from), to: formatNumber(last) })
}

export const promiseText = (check: string, { checks }: OutcomeColumns): string =>
  translate(checks.find(({ id }) => id === check)?.title ?? check)

/** What is expected of many runs, as the beginning of a sentence: `Split votes: 0 in`, `Leaderless, ms: on average`. */
export function expectedText(expectation: Expectation, of: 'share' | 'mean', names: OutcomeColumns): string {
  if ('check' in expectation) {
    const promise = promiseText(expectation.check, names)
    return expectation.holds ? strings.holdsIn({ promise }) : strings.breaksIn({ promise })
  }
  const measure = getMetricLabel(expectation.measure, names.measures)
  return of === 'mean' ? strings.onAverage({ measure }) : strings.rangeIn({ measure, range: rangeText(expectation) })
}

function rangeText({ min, max }: { readonly min?: number | undefined; readonly max?: number | undefined }): string {
  if (min === undefined && max === undefined) return strings.anyNumber()
  if (min === undefined) return max === 0 ? strings.none() : strings.atMost({ number: formatNumber(max ?? 0) })
  if (max === undefined) return strings.atLeast({ number: formatNumber(min) })
  return min === max ? formatNumber(min) : strings.range({ from: formatNumber(min), to: formatNumber(max) })
}

export const percentText = (share: number): string => strings.percent({ number: Number((share * 100).toFixed(1)) })
