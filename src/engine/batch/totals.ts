import { median, percentile } from '#engine/checkers/metrics.ts'
import { sum } from '#engine/lib/lists.ts'
import {
  VERDICT_VIOLATED,
  VERDICT_HELD,
  VERDICT_UNDECIDED,
  VERDICT_UNTESTED,
  type BatchChecksAndMetrics,
  type BatchRunOutcome,
} from './run-outcome.ts'

/** Aggregate results of a batch. `sim --seeds N --json` prints this object, so its keys must not change. */
export interface BatchTotals {
  readonly runs: number
  readonly verdicts: readonly ({ readonly check: string } & VerdictCounts)[]
  /** Statistics per metric, or null if no run has that metric. */
  readonly measures: Readonly<Record<string, MetricStats | null>>
  /** For each metric, the number of runs that ended before its value was final. `measures` includes those values. */
  readonly notYet?: Readonly<Record<string, number>>
}

export interface VerdictCounts {
  readonly held: number
  readonly broke: number
  readonly undecided: number
  /** The runs in which there was nothing to check. Omitted if there are none. */
  readonly untested?: number
  readonly isNotGuaranteed?: true
}

export interface MetricStats {
  readonly min: number
  readonly mean: number
  readonly median: number
  readonly p95: number
  readonly max: number
}

export function computeBatchTotals(
  { checks, measures }: BatchChecksAndMetrics,
  outcomes: readonly BatchRunOutcome[],
): BatchTotals {
  const counts = countVerdicts(outcomes, checks.length)
  const censored = measures
    .map(({ id }, measure) => [id, outcomes.filter(({ notYet }) => notYet?.[measure] !== undefined).length] as const)
    .filter(([, runs]) => runs > 0)
  return {
    runs: outcomes.length,
    verdicts: checks.map(({ id }, check) => ({ check: id, ...(counts[check] ?? NO_VERDICTS) })).filter(wasTested),
    measures: Object.fromEntries(
      measures.map(({ id }, measure) => [id, computeMetricStats(getSortedMetricValues(outcomes, measure))]),
    ),
    ...(censored.length > 0 && { notYet: Object.fromEntries(censored) }),
  }
}

const NO_VERDICTS: VerdictCounts = { held: 0, broke: 0, undecided: 0 }

/** Returns false if no run had anything to check. The check is then not listed. */
export const wasTested = ({ held, broke, undecided, untested }: VerdictCounts): boolean =>
  untested === undefined || held + broke + undecided > 0

/** Returns the verdict counts of each check, in column order. */
export function countVerdicts(outcomes: readonly BatchRunOutcome[], checkCount: number): readonly VerdictCounts[] {
  const tallies = Array.from({ length: checkCount }, () => [0, 0, 0, 0] as [number, number, number, number])
  for (const { verdicts } of outcomes) {
    for (const [check, counts] of tallies.entries()) counts[verdicts[check] ?? VERDICT_UNDECIDED]++
  }
  return tallies.map((counts, check) => ({
    held: counts[VERDICT_HELD],
    broke: counts[VERDICT_VIOLATED],
    undecided: counts[VERDICT_UNDECIDED],
    ...(counts[VERDICT_UNTESTED] > 0 && { untested: counts[VERDICT_UNTESTED] }),
    ...(outcomes.some(({ notGuaranteed }) => notGuaranteed?.includes(check)) && { isNotGuaranteed: true as const }),
  }))
}

export const getSortedMetricValues = (outcomes: readonly BatchRunOutcome[], index: number): readonly number[] =>
  outcomes
    .map(({ measures }) => measures[index])
    .filter((value) => typeof value === 'number')
    .sort((a, b) => a - b)

export function computeMetricStats(sorted: readonly number[]): MetricStats | null {
  const [min] = sorted
  const max = sorted.at(-1)
  const middle = median(sorted)
  const p95 = percentile(sorted, 95)
  if (min === undefined || max === undefined || middle === null || p95 === null) return null
  const mean = sum(sorted) / sorted.length
  return { min, mean, median: middle, p95, max }
}
