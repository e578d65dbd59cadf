import { countWithNoun } from '#engine/lib/format-text.ts'
import { sum } from '#engine/lib/lists.ts'
import type { ScenarioExpectation } from '#engine/simulator/scenario/schema.ts'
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
  const name = 'check' in expectation ? expectation.check : expectation.measure
  const checked = results.map((result) => checkOne(expectation, result))

  // Otherwise "violated in at most 5 % of runs" would be met by a check that cannot see any violation.
  const lacking = findVerdictWithoutData(name, results)
  const isRefuted = !expectation.over && checked.some(({ met, isUndecided }) => !met && !isUndecided)
  if (lacking && !isRefuted)
    return { expectation, met: false, isUndecided: true, why: `${name}: undecided. ${lacking.why}` }

  const fraction = checked.filter(({ met }) => met).length / results.length
  const shareResult = {
    expectation,
    met: isWithin(fraction, minFraction, maxFraction),
    why: `as expected in ${percent(fraction)} of ${countWithNoun(results.length, 'run')}`,
  }
  if (mean && !('check' in expectation)) return checkMean(name, mean, results, shareResult)

  const exception = shareResult.met ? undefined : checked.find(({ met }) => !met)
  const example = exception ? `; for example, ${exception.why}` : ''
  const required = `required: ${percent(minFraction)} to ${percent(maxFraction)}`
  return { ...shareResult, why: `${name}: ${shareResult.why}, ${required}${example}` }
}

const findVerdictWithoutData = (id: string, results: readonly RunVerdictsAndMetrics[]): Verdict | undefined =>
  results.flatMap(({ verdicts }) => verdicts).find(({ check, lacksData }) => lacksData && check === id)

/** Checks a metric's mean. The metric must also have a value in every run, and be as expected in enough of the runs. */
function checkMean(
  metric: string,
  [min, max]: readonly [number, number],
  results: readonly RunVerdictsAndMetrics[],
  shareResult: ExpectationResult,
): ExpectationResult {
  const values = results.map(({ measures }) => measures[metric]).filter((value) => typeof value === 'number')
  const average = sum(values) / values.length
  const why = `${metric}: expected mean: ${rangeText(min, max)}; actual: ${average}`

  if (values.length < results.length || !shareResult.met)
    return { ...shareResult, met: false, why: `${why}; ${shareResult.why}` }
  return { ...shareResult, met: isWithin(average, min, max), why }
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
