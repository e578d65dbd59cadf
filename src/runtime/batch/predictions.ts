import type { Expectation } from '../../core/engine/scenario.ts'
import { VERDICT_VIOLATED, VERDICT_HELD, VERDICT_UNDECIDED, type OutcomeColumns, type RunOutcome } from './outcome.ts'

/** A scenario's prediction for a batch (from a formula or a paper), with the observed result. */
export interface BatchPrediction {
  readonly expectation: Expectation
  /** The predicted statistic: the fraction of runs that meet the expectation, or a metric's mean. */
  readonly statistic: 'share' | 'mean'
  readonly expected: readonly [number, number]
  readonly published: { readonly value: number; readonly says: string } | undefined
  /** The observed value, or null if there is no data yet. */
  readonly actual: number | null
}

/** Evaluates the expectations that apply to a batch (those with `over`). */
export const getBatchPredictions = (
  expect: readonly Expectation[],
  columns: OutcomeColumns,
  outcomes: readonly RunOutcome[],
): readonly BatchPrediction[] =>
  expect.flatMap((expectation) => {
    const { share, mean, published } = expectation.over ?? {}
    const compute = { share: fractionMet, mean: meanValue }
    const predict = (
      statistic: BatchPrediction['statistic'],
      expected: BatchPrediction['expected'] | undefined,
    ): readonly BatchPrediction[] =>
      expected
        ? [{ expectation, statistic, expected, published, actual: compute[statistic](expectation, columns, outcomes) }]
        : []
    return [...predict('share', share), ...predict('mean', mean)]
  })

export const isPredictionMet = ({ expected: [min, max], actual }: BatchPrediction): boolean =>
  actual !== null && actual >= min && actual <= max

function fractionMet(
  expectation: Expectation,
  columns: OutcomeColumns,
  outcomes: readonly RunOutcome[],
): number | null {
  const index = columns.checks.findIndex(({ id }) => 'check' in expectation && id === expectation.check)
  // If the check was undecided in every run, the fraction is unknown rather than 0.
  if (outcomes.every(({ verdicts }) => verdicts[index] === VERDICT_UNDECIDED)) return null
  return outcomes.filter((outcome) => isMet(expectation, columns, outcome)).length / outcomes.length
}

function meanValue(expectation: Expectation, columns: OutcomeColumns, outcomes: readonly RunOutcome[]): number | null {
  const values = outcomes
    .map((outcome) => getMeasuredValue(expectation, columns, outcome))
    .filter((value) => value !== null)
  return values.length === 0 ? null : values.reduce((sum, value) => sum + value, 0) / values.length
}

function isMet(expectation: Expectation, columns: OutcomeColumns, outcome: RunOutcome): boolean {
  if ('check' in expectation) {
    const index = columns.checks.findIndex(({ id }) => id === expectation.check)
    return outcome.verdicts[index] === (expectation.holds ? VERDICT_HELD : VERDICT_VIOLATED)
  }
  const { min = -Infinity, max = Infinity } = expectation
  const value = getMeasuredValue(expectation, columns, outcome)
  return value !== null && value >= min && value <= max
}

function getMeasuredValue(expectation: Expectation, columns: OutcomeColumns, { measures }: RunOutcome): number | null {
  if (!('measure' in expectation)) return null
  return measures[columns.measures.findIndex(({ id }) => id === expectation.measure)] ?? null
}
