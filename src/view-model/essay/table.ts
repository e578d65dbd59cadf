import { inputLimits } from '../../core/engine/input-limits.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import { LimitExceededError, ScenarioError } from '../../core/engine/errors.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { Run } from '../../runtime/run.ts'
import { runToEnd } from '../../runtime/verdicts.ts'
import type { Figure, Sentence, Setting } from './figure.ts'
import { playing } from './play.ts'
import { readingsOf, type Readings } from './metrics.ts'
import { holds, namesIn, worded } from './templates.ts'
import { scenarioOf } from './figure-scenario.ts'
import { keyOf, settingsOf } from './setting.ts'
import { headlessBudget } from '../../core/engine/budget.ts'

/** Figures with `over`: what is too slow to be played under a finger is played beforehand. */

export type Table = NonNullable<Figure['table']>

/** What a figure is played with. */
export interface Ground {
  readonly origin: Scenario
  readonly protocol: Protocol
}

/** What the figure says with each of its settings. Yields steps as they are played. Throws a `ScenarioError`. */
export function* tableOf(figure: Figure, ground: Ground): Generator<number, Table> {
  const settings = settingsOf(figure)
  const runs = settings.length * (figure.over ?? 1)
  if (runs > inputLimits.precomputedRuns) {
    throw new LimitExceededError('over', `${runs} runs for all settings`, `at most ${inputLimits.precomputedRuns}`)
  }
  const table: Record<string, Sentence> = {}
  for (const setting of settings) {
    const readings = yield* readingsOver(figure, ground, setting)
    const saying = figure.says.find((each) => holds(each, readings))
    if (!saying) throw new ScenarioError('says', `none that holds with ${keyOf(figure, setting)}`, 'one')
    table[keyOf(figure, setting)] = worded(saying, readings)
  }
  return table
}

/**
 * Those of the run that is shown; and over it and the seeds after its own `mean.x`, and `runs.x`: in how many of them there is any x.
 * A time that is not over in some run has no mean.
 */
export function* readingsOver(
  figure: Figure,
  { origin, protocol }: Ground,
  setting: Setting,
): Generator<number, Readings> {
  const scenario = scenarioOf(figure, origin, setting)
  const run = Run.create(scenario, protocol)
  const shown = readingsOf({ figure, setting, run, moment: yield* playing(run) })
  const isOfMany = figure.says.flatMap(namesIn).some((name) => /^(?:mean|runs)\./.test(name))
  const results: Readonly<Record<string, number | null>>[] = []
  const seeds = isOfMany ? (figure.over ?? 1) : 0
  for (let i = 0; i < seeds; i++) {
    const {
      measures,
      censored: notYet,
      events,
    } = runToEnd(scenario, protocol, scenario.seed + i, {
      ...headlessBudget,
      maxSteps: inputLimits.stepsPerBatchRun,
    })
    results.push({ ...measures, ...Object.fromEntries(Object.keys(notYet).map((id) => [id, null])) })
    yield events
  }
  return (name) => {
    const [family, measure = ''] = name.split('.')
    const values = results.flatMap((measures) => measures[measure] ?? [])
    if (family === 'runs') return values.filter((value) => value > 0).length
    if (family !== 'mean') return shown(name)
    return values.length < results.length ? null : values.reduce((sum, value) => sum + value, 0) / values.length
  }
}
