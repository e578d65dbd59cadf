import { inputLimits } from '../../core/engine/input-limits.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import { LimitExceededError, ScenarioError } from '../../core/engine/errors.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { Run } from '../../runtime/run.ts'
import { runToEnd } from '../../runtime/verdicts.ts'
import type { Figure, FigureCaption, FigureSetting } from './figure.ts'
import { simulateInSlices } from './run-to-end.ts'
import { createMetricReader, type MetricReader } from './figure-metrics.ts'
import { matchesCaptionRule, getReferencedMetrics, renderCaption } from './caption-rules.ts'
import { buildFigureScenario } from './figure-scenario.ts'
import { getSettingKey, getAllSettings } from './figure-settings.ts'
import { headlessBudget } from '../../core/engine/budget.ts'

/** Precomputed captions by setting, for figures with `over`, which are too slow to simulate interactively. */
export type CaptionTable = NonNullable<Figure['table']>

/** The library scenario that a figure is based on, and its protocol. */
export interface FigureSource {
  readonly origin: Scenario
  readonly protocol: Protocol
}

/** Computes the caption for every setting of a figure. Yields step counts. Throws `ScenarioError`. */
export function* buildCaptionTable(figure: Figure, source: FigureSource): Generator<number, CaptionTable> {
  const settings = getAllSettings(figure)
  const runs = settings.length * (figure.over ?? 1)
  if (runs > inputLimits.precomputedRuns) {
    throw new LimitExceededError('over', `${runs} runs for all settings`, `at most ${inputLimits.precomputedRuns}`)
  }
  const table: Record<string, FigureCaption> = {}
  for (const setting of settings) {
    const readMetric = yield* measureOverSeeds(figure, source, setting)
    const rule = figure.says.find((candidate) => matchesCaptionRule(candidate, readMetric))
    if (!rule) throw new ScenarioError('says', `none that holds with ${getSettingKey(figure, setting)}`, 'one')
    table[getSettingKey(figure, setting)] = renderCaption(rule, readMetric)
  }
  return table
}

/**
 * Returns a metric reader for the displayed run. Over that run and the following seeds, it adds `mean.x` (null if x is
 * censored in any run) and `runs.x` (the number of runs with x > 0).
 */
export function* measureOverSeeds(
  figure: Figure,
  { origin, protocol }: FigureSource,
  setting: FigureSetting,
): Generator<number, MetricReader> {
  const scenario = buildFigureScenario(figure, origin, setting)
  const run = Run.create(scenario, protocol)
  const readShownRun = createMetricReader({ figure, setting, run, moment: yield* simulateInSlices(run) })
  const needsSeeds = figure.says.flatMap(getReferencedMetrics).some((name) => /^(?:mean|runs)\./.test(name))
  const results: Readonly<Record<string, number | null>>[] = []
  const seeds = needsSeeds ? (figure.over ?? 1) : 0
  for (let i = 0; i < seeds; i++) {
    const { measures, censored, events } = runToEnd(scenario, protocol, scenario.seed + i, {
      ...headlessBudget,
      maxSteps: inputLimits.stepsPerBatchRun,
    })
    results.push({ ...measures, ...Object.fromEntries(Object.keys(censored).map((id) => [id, null])) })
    yield events
  }
  return (name) => {
    const [prefix, metric = ''] = name.split('.')
    const values = results.flatMap((measures) => measures[metric] ?? [])
    if (prefix === 'runs') return values.filter((value) => value > 0).length
    if (prefix !== 'mean') return readShownRun(name)
    return values.length < results.length ? null : values.reduce((sum, value) => sum + value, 0) / values.length
  }
}
