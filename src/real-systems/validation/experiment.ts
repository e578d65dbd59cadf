import type { ScenarioExpectation, Scenario } from '#engine/simulator/scenario/schema.ts'
import type { ValidationExperiment, PublishedValue, StudySeries } from './study.ts'

type StatisticKind = 'share' | 'mean'

/** UI strings that an experiment needs and a scenario does not provide. */
interface ExperimentLabels {
  readonly series: (expectation: ScenarioExpectation, statistic: StatisticKind) => string
  readonly baseCase: string
  readonly axis: string
  readonly tolerance: string
}

/** A patch that removes the narration, which is not true of runs with other seeds. */
const noNarration = { stops: null, beats: null, lesson: null }

/** Builds an experiment that compares a scenario and its variants with the published values they cite, if any. */
export function toValidationExperiment(scenario: Scenario, labels: ExperimentLabels): ValidationExperiment | undefined {
  const cases = [{ title: labels.baseCase, patch: {}, expect: scenario.expect }, ...(scenario.variants ?? [])]
    .map(({ title, patch, expect }) => ({
      title,
      patch,
      entries: expect.flatMap((expectation) => getPublishedEntries(expectation, labels)),
    }))
    .filter(({ entries }) => entries.length > 0)
  const all = cases.flatMap(({ entries }) => entries)
  if (all.length === 0) return undefined
  return {
    title: scenario.title,
    claim: scenario.question,
    assumptions: scenario.model === undefined ? [] : [scenario.model],
    tolerance: labels.tolerance,
    scenario,
    axis: { title: labels.axis },
    seeds: Math.max(...all.map(({ seeds }) => seeds)),
    series: Object.fromEntries(all.map(({ series }) => [series.title, series])),
    points: cases.map(({ title, patch, entries }, x) => ({
      label: title,
      x,
      patch: { ...patch, ...noNarration, question: title },
      published: Object.fromEntries(entries.map(({ series, published }) => [series.title, published])),
    })),
  }
}

function getPublishedEntries(expectation: ScenarioExpectation, labels: ExperimentLabels) {
  const { over } = expectation
  const range = over?.share ?? over?.mean
  if (!over?.published || !range) return []
  const statistic = over.share ? 'share' : 'mean'
  const factor = over.share ? 100 : 1
  const published: PublishedValue = {
    value: over.published.value * factor,
    tolerance: [range[0] * factor, range[1] * factor],
    note: over.published.says,
  }
  const series = buildSeries(expectation, statistic, labels.series(expectation, statistic))
  return [{ seeds: over.seeds, series, published }]
}

function buildSeries(expectation: ScenarioExpectation, statistic: StatisticKind, title: string): StudySeries {
  const percent = { title, unit: '%', scale: 100 }
  if ('check' in expectation) {
    return { ...percent, check: expectation.check, ...(expectation.holds && { scale: -100, offset: 100 }) }
  }
  const { measure, min = -Infinity, max = Infinity } = expectation
  return statistic === 'mean'
    ? { title, unit: '', measure, statistic: 'mean' }
    : { ...percent, measure, statistic: { within: [min, max] } }
}
