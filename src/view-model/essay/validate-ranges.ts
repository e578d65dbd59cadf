import { createCheckerSet } from '../../core/checkers/checker-set.ts'
import { formatChoices, ScenarioError, formatValue } from '../../core/engine/errors.ts'
import { Run } from '../../runtime/run.ts'
import type { Figure, Setting } from './figure.ts'
import { refuseUnknownReading } from './metrics.ts'
import { isWellFormed, namesIn } from './templates.ts'
import { lanesIn, momentOf, numberAt, scenarioOf } from './figure-scenario.ts'
import { startOf } from './setting.ts'
import type { Ground } from './table.ts'

/** How it starts; and from there each option, and both ends of each number. */
function edgesOf(figure: Figure): readonly Setting[] {
  const start = startOf(figure)
  const others = [
    ...Object.entries(figure.choices).flatMap(([name, { of }]) =>
      Object.keys(of).map((option) => [name, option] as const),
    ),
    ...Object.entries(figure.numbers).flatMap(([name, { from, to }]) => [from, to].map((end) => [name, end] as const)),
  ]
  return [{}, ...others.filter(([name, value]) => start[name] !== value).map(([name, value]) => ({ [name]: value }))]
}

/**
 * The runs at the edges of what can be set, none of them played yet; the first is the one with which the figure starts. Throws a
 * `ScenarioError` where the figure does not fit its scenario: a path, a value, an act, a place, or a name in a sentence.
 */
export function fittedRuns(figure: Figure, { origin, protocol }: Ground): readonly Run[] {
  const runs = edgesOf(figure).map((setting) => {
    const scenario = scenarioOf(figure, origin, setting)
    const run = Run.create(scenario, protocol)
    momentOf(figure, scenario)
    refuseUnfitStrip(figure, run)
    return run
  })
  const nodes = nodesOf(runs)
  const named = {
    places: Object.keys(figure.places ?? {}),
    upright: Object.keys(figure.upright ?? {}),
  }
  for (const [path, ids] of Object.entries(named)) {
    const stranger = ids.find((id) => !nodes.includes(id))
    if (stranger) throw new ScenarioError(path, formatValue(stranger), formatChoices(nodes))
  }
  for (const run of runs.slice(0, 1)) {
    refuseUnfitActs(figure, run)
    refuseUnknownNames(figure, run, nodes)
  }
  return runs
}

/** The ids of all that any of these runs has. */
export const nodesOf = (runs: readonly Run[]): readonly string[] => [
  ...new Set(runs.flatMap(({ plan }) => plan.nodes.map(({ id }) => id))),
]

function refuseUnfitStrip({ strip, runs }: Figure, { plan }: Run): void {
  if (!strip) return
  if (runs !== 'whole')
    throw new ScenarioError('runs', formatValue(runs), '"whole", since a strip shows a run to its end')
  lanesIn(plan, strip)
  if (strip.versus) numberAt(plan.scenario, strip.versus.of)
}

function refuseUnfitActs({ acts }: Figure, run: Run): void {
  for (const [name, lines] of Object.entries(acts)) {
    try {
      lines.reduce((before, line) => before.intervene({ at: 0, step: 0 }, { ...line, atMs: 0 }), run)
    } catch (error) {
      throw error instanceof ScenarioError ? new ScenarioError(`acts.${name}`, error.found, error.expected) : error
    }
  }
}

function refuseUnknownNames(figure: Figure, { suite }: Run, nodes: readonly string[]): void {
  const measures = createCheckerSet(suite).metrics.map(({ id }) => id)
  for (const [i, saying] of figure.says.entries()) {
    if (!isWellFormed(saying)) {
      throw new ScenarioError(
        `says[${i}].say`,
        formatValue(saying.say),
        'braces as in {ok}, {waitMs:time} or {ok|one|# many}',
      )
    }
    for (const name of namesIn(saying)) refuseUnknownReading(name, figure, { measures, nodes }, `says[${i}]`)
  }
}
