import type { ScenarioExpectation } from '../../core/engine/scenario-schema.ts'
import {
  VERDICT_VIOLATED,
  VERDICT_HELD,
  VERDICT_UNDECIDED,
  type BatchCheckAndMetricColumns,
  type BatchRunOutcome,
} from './run-outcome.ts'

/** A scenario's prediction for a batch (from a formula or a paper), with the observed result. */
export interface BatchExpectationResult {
  readonly expectation: ScenarioExpectation
  /** The predicted statistic: the fraction of runs that meet the expectation, or a metric's mean. */
  readonly statistic: 'share' | 'mean'
  readonly expected: readonly [number, number]
  readonly published: { readonly value: number; readonly says: string } | undefined
  /** The observed value, or null if there is no data yet. */
  readonly actual: number | null
}

/** Evaluates the expectations that apply to a batch (those with `over`). */
export const evaluateBatchExpectations = (
  expect: readonly ScenarioExpectation[],
  columns: BatchCheckAndMetricColumns,
  outcomes: readonly BatchRunOutcome[],
): readonly BatchExpectationResult[] =>
  expect.flatMap((expectation) => {
    const { share, mean, published } = expectation.over ?? {}
    const compute = { share: fractionMet, mean: meanValue }
    const predict = (
      statistic: BatchExpectationResult['statistic'],
      expected: BatchExpectationResult['expected'] | undefined,
    ): readonly BatchExpectationResult[] =>
      expected
        ? [{ expectation, statistic, expected, published, actual: compute[statistic](expectation, columns, outcomes) }]
        : []
    return [...predict('share', share), ...predict('mean', mean)]
  })

export const isBatchExpectationMet = ({ expected: [min, max], actual }: BatchExpectationResult): boolean =>
  actual !== null && actual >= min && actual <= max

function fractionMet(
  expectation: ScenarioExpectation,
  columns: BatchCheckAndMetricColumns,
  outcomes: readonly BatchRunOutcome[],
): number | null {
  const index = columns.checks.findIndex(({ id }) => 'check' in expectation && id === expectation.check)
  // If the check was undecided in every run, the fraction is unknown rather than 0.
  if (outcomes.every(({ verdicts }) => verdicts[index] === VERDICT_UNDECIDED)) return null
  return outcomes.filter((outcome) => isMet(expectation, columns, outcome)).length / outcomes.length
}

function meanValue(
  expectation: ScenarioExpectation,
  columns: BatchCheckAndMetricColumns,
  outcomes: readonly BatchRunOutcome[],
): number | null {
  const values = outcomes
    .map((outcome) => getMeasuredValue(expectation, columns, outcome))
    .filter((value) => value !== null)
  return values.length === 0 ? null : values.reduce((sum, value) => sum + value, 0) / values.length
}

function isMet(
  expectation: ScenarioExpectation,
  columns: BatchCheckAndMetricColumns,
  outcome: BatchRunOutcome,
): boolean {
  if ('check' in expectation) {
    const index = columns.checks.findIndex(({ id }) => id === expectation.check)
    return outcome.verdicts[index] === (expectation.holds ? VERDICT_HELD : VERDICT_VIOLATED)
  }
  const { min = -Infinity, max = Infinity } = expectation
  const value = getMeasuredValue(expectation, columns, outcome)
  return value !== null && value >= min && value <= max
}

function getMeasuredValue(
  expectation: ScenarioExpectation,
  columns: BatchCheckAndMetricColumns,
  { measures }: BatchRunOutcome,
): number | null {
  if (!('measure' in expectation)) return null
  return measures[columns.measures.findIndex(({ id }) => id === expectation.measure)] ?? null
}
