import { countWithNoun } from '#lib/format-text.ts'
import { sum } from '#lib/lists.ts'
import type { ScenarioExpectation } from '#core/engine/scenario/schema.ts'
import type { Verdict } from './verdict.ts'

export interface RunVerdictsAndMetrics {
  readonly verdicts: readonly Verdict[]
  readonly measures: Readonly<Record<string, number | null>>
}

export interface ExpectationResult {
  readonly expectation: ScenarioExpectation
  readonly met: boolean
  /** Set if the expectation is unmet only because its checker has no verdict or there were too few runs. */
  readonly isUndecided?: true
  readonly why: string
}

/** Checks a scenario's expected results against one run. Skips statistical ones (`over`), which need many. */
export function checkRunExpectations(
  expect: readonly ScenarioExpectation[],
  result: RunVerdictsAndMetrics,
): readonly ExpectationResult[] {
  return expect.filter(({ over }) => over === undefined).map((expectation) => checkOne(expectation, result))
}

/** Checks expectations over a batch of runs: statistically if they have `over`, otherwise in every run. */
export function checkBatchExpectations(
  expect: readonly ScenarioExpectation[],
  results: readonly RunVerdictsAndMetrics[],
): readonly ExpectationResult[] {
  return expect.map((expectation) => {
    const checked = checkMany(expectation, results)
    const { seeds = 0, share: [minFraction, maxFraction] = [1, 1], mean } = expectation.over ?? {}
    // A smaller sample can miss a statistical range by chance. Only "always" and "never" are refuted by a single run.
    const isStatistical = mean !== undefined || (minFraction < 1 && maxFraction > 0)
    if (checked.met || results.length >= seeds || !isStatistical) return checked
    return {
      ...checked,
      isUndecided: true,
      why: `${checked.why}. Undecided: this range applies to ${seeds} runs.`,
    }
  })
}

function checkOne(expectation: ScenarioExpectation, { verdicts, measures }: RunVerdictsAndMetrics): ExpectationResult {
  if ('check' in expectation) {
    const verdict = verdicts.find(({ check }) => check === expectation.check)
    const actual = verdict === undefined ? 'no such check' : holdsText(verdict.holds)
    const why = `${expectation.check}: expected: ${holdsText(expectation.holds)}; actual: ${actual}`
    if (verdict?.holds === null) return { expectation, met: false, isUndecided: true, why }
    return { expectation, met: verdict?.holds === expectation.holds, why }
  }
  const value = measures[expectation.measure]
  const { min, max } = expectation
  const actual = value === undefined ? 'no such metric' : value === null ? 'no data' : `${value}`
  const why = `${expectation.measure}: expected: ${rangeText(min, max)}; actual: ${actual}`
  return { expectation, met: typeof value === 'number' && isWithin(value, min, max), why }
}

function checkMany(expectation: ScenarioExpectation, results: readonly RunVerdictsAndMetrics[]): ExpectationResult {
  const { share: [minFraction, maxFraction] = [1, 1], mean } = expectation.over ?? {}
  const checked = results.map((result) => checkOne(expectation, result))
  const name = 'check' in expectation ? expectation.check : expectation.measure
  const lacking = results
    .flatMap(({ verdicts }) => verdicts)
    .find(({ check, lacksData }) => lacksData && check === name)
  // Otherwise "violated in at most 5 % of runs" would be met by a check that cannot see any violation.
  if (lacking && checked.every(({ met, isUndecided }) => met || isUndecided || expectation.over))
    return { expectation, met: false, isUndecided: true, why: `${name}: undecided. ${lacking.why}` }
  const fraction = checked.filter(({ met }) => met).length / results.length
  const fractionResult = {
    met: isWithin(fraction, minFraction, maxFraction),
    why: `as expected in ${percent(fraction)} of ${countWithNoun(results.length, 'run')}`,
  }
  if (mean === undefined || 'check' in expectation) {
    const exception = checked.find(({ met }) => !met)
    const detail = fractionResult.met || exception === undefined ? '' : `; for example, ${exception.why}`
    const wanted = `required: ${percent(minFraction)} to ${percent(maxFraction)}`
    return { expectation, met: fractionResult.met, why: `${name}: ${fractionResult.why}, ${wanted}${detail}` }
  }
  const values = results.map(({ measures }) => measures[name]).filter((value) => typeof value === 'number')
  const average = sum(values) / values.length
  const why = `${name}: expected mean: ${rangeText(...mean)}; actual: ${average}`
  const isMetInEveryRun = values.length === results.length && fractionResult.met
  return {
    expectation,
    met: isMetInEveryRun && isWithin(average, ...mean),
    why: isMetInEveryRun ? why : `${why}; ${fractionResult.why}`,
  }
}

const isWithin = (value: number, min = -Infinity, max = Infinity): boolean => value >= min && value <= max
const percent = (fraction: number): string => `${Math.round(fraction * 1000) / 10}%`
const holdsText = (holds: boolean | null): string => (holds === null ? 'undecided' : holds ? 'holds' : 'violated')

function rangeText(min?: number, max?: number): string {
  if (min === max && min !== undefined) return `${min}`
  if (min === undefined && max === undefined) return 'any number'
  if (max === undefined) return `at least ${min}`
  return min === undefined ? `at most ${max}` : `${min} to ${max}`
}
