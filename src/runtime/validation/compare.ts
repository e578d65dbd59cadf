import type { OutcomeColumns, RunOutcome } from '../batch/outcome.ts'
import {
  isCensored,
  lowerBoundOf,
  sampleMean,
  sampleMedian,
  samplePercentile,
  buildSample,
  type CensoredNumber,
  type MetricSample,
} from '../batch/sample.ts'
import type { Experiment, Published, Series, Statistic, StudyPoint } from './study.ts'

/** One published number, and ours beside it. */
export interface Comparison {
  readonly point: StudyPoint
  readonly series: Series
  readonly published: Published
  /** What was read off the runs, in the unit of the measure. */
  readonly sample: MetricSample
  /** In the source's unit; null without runs, and where one of them has nothing to measure or leaves the check undecided. */
  readonly ours: CensoredNumber | null
  /** Null where that cannot be told: there is no number, or only a least one that settles nothing. */
  readonly isMatch: boolean | null
}

/** Series by series. `outcomes`: the runs of each point, in the order of the points. Throws a `ScenarioError` for an unknown measure. */
export const compare = (
  study: Experiment,
  names: OutcomeColumns,
  outcomes: readonly (readonly RunOutcome[])[],
): readonly Comparison[] =>
  Object.entries(study.series).flatMap(([id, series]) =>
    study.points.flatMap((point, place) => {
      const published = point.published[id]
      if (!published) return []
      const sample = buildSample(outcomes[place] ?? [], series, names)
      const read = sample.missingCount ? null : taken('check' in series ? 'mean' : series.take, sample)
      const ours = read === null ? null : inTermsOf(series, read)
      return [{ point, series, published, sample, ours, isMatch: ours === null ? null : matches(ours, published) }]
    }),
  )

/** What a test holds of every study: a number matches unless it is said to differ, and then it does not. */
export const isAsSaid = ({ isMatch, published }: Comparison): boolean => isMatch === !published.differs

/** From where to where ours may lie. */
export function boundsOf({ value, tolerance, at }: Published): readonly [number, number] {
  if (typeof tolerance !== 'number') return tolerance
  return [at === 'most' ? -Infinity : value - tolerance, at === 'least' ? Infinity : value + tolerance]
}

/** True if the tolerance, to either side, is more than a third of the value. Bounds and a value of 0 are never weak. */
export function isWeakCheck(published: Published): boolean {
  const [least, most] = boundsOf(published)
  const { value, at } = published
  return at === undefined && value !== 0 && 3 * (most - least) > 2 * Math.abs(value)
}

function matches(ours: CensoredNumber, published: Published): boolean | null {
  const [least, most] = boundsOf(published)
  const known = lowerBoundOf(ours)
  if (known > most) return false
  if (!isCensored(ours)) return known >= least
  return known >= least && most === Infinity ? true : null
}

/** Null where a factor below 0 would turn "at least" into "at most". */
function inTermsOf({ times = 1, plus = 0 }: Series, read: CensoredNumber): CensoredNumber | null {
  const scaled = lowerBoundOf(read) * times + plus
  if (!isCensored(read)) return scaled
  return times > 0 ? { atLeast: scaled } : null
}

function taken(take: Statistic, sample: MetricSample): CensoredNumber | null {
  if (take === 'mean') return sampleMean(sample)
  if (take === 'median') return sampleMedian(sample)
  if (take === 'max') return samplePercentile(sample, 100)
  if ('percentile' in take) return samplePercentile(sample, take.percentile)
  const [least, most] = take.within
  // A time that is not over may yet end within them, unless it is past them already.
  const isOpen = sample.entries.some(({ amount }) => isCensored(amount) && amount.atLeast <= most)
  const within = sample.entries.filter(({ amount }) => !isCensored(amount) && amount >= least && amount <= most)
  const share = within.length / sample.entries.length
  return sample.entries.length === 0 ? null : isOpen ? { atLeast: share } : share
}
