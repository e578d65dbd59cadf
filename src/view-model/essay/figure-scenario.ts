import { msToMicros, type Micros } from '../../core/engine/protocol.ts'
import { isRecord, formatChoices, ScenarioError, formatValue } from '../../core/engine/errors.ts'
import type { Plan, PlannedNode } from '../../core/engine/plan.ts'
import { applyVariant, mergePatch, parseScenario } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { Figure, Setting, StripSpec } from './figure.ts'
import { startOf } from './setting.ts'

/** The words of the library were written for another run. */
const UNTOLD = {
  stops: null,
  beats: null,
  expect: [],
  variants: null,
  lesson: null,
  stakes: null,
  logs: null,
}

/**
 * The run that a figure shows with what the reader has set. `origin`: the library's scenario that the figure names. Its `places` and
 * `upright` become those of the nodes. Throws a `ScenarioError`.
 */
export function scenarioOf(figure: Figure, origin: Scenario, set: Setting = {}): Scenario {
  const setting = { ...startOf(figure), ...set }
  const chosen = Object.entries(figure.choices).map(([name, { sets, of }]) => ({
    path: sets,
    value: of[String(setting[name])],
  }))
  const variant = (chosen.find(({ path }) => path === 'variant') ?? { value: figure.variant }).value
  const told = typeof variant === 'string' ? applyVariant(origin, variant) : origin
  let made = mergePatch(
    mergePatch(told, { ...UNTOLD, question: origin.title, stage: figure.stage ?? null }),
    figure.change ?? {},
  )
  for (const { path, value } of chosen) if (path !== 'variant') made = changed(made, path, () => value)
  for (const [name, { sets, adds }] of Object.entries(figure.numbers)) {
    const value = Number(setting[name])
    for (const path of sets) made = changed(made, path, () => value)
    for (const path of adds) made = changed(made, path, (before) => numberIn(before, path) + value)
  }
  const scenario = parseScenario(made)
  if (scenario.protocol !== origin.protocol || scenario.program) {
    throw new ScenarioError(
      'protocol',
      'another protocol',
      `that of ${origin.id}: name a scenario that has the one you want`,
    )
  }
  return placed(scenario, figure)
}

/** Where a live figure begins, or a whole one is shown; never after the end. Throws a `ScenarioError`. */
export function momentOf({ at, runs }: Figure, scenario: Scenario): Micros {
  if (at === undefined) return runs === 'live' ? 0 : msToMicros(scenario.endMs)
  const atMs = typeof at === 'number' ? at : numberAt(scenario, at[0]) + at[1]
  return msToMicros(Math.max(0, Math.min(atMs, scenario.endMs)))
}

/** Whose lanes a strip has, from the top. Throws a `ScenarioError` for an id that the run has not. */
export function lanesIn({ nodes }: Plan, { lanes }: StripSpec): readonly PlannedNode[] {
  if (!lanes) return nodes.toSorted((a, b) => Number(b.client) - Number(a.client))
  return lanes.map((id, i) => {
    const node = nodes.find((each) => each.id === id)
    if (!node)
      throw new ScenarioError(`strip.lanes[${i}]`, formatValue(id), formatChoices(nodes.map((each) => each.id)))
    return node
  })
}

function placed(scenario: Scenario, { places = {}, upright = {} }: Figure): Scenario {
  const moved = (nodes: Scenario['nodes']): Scenario['nodes'] =>
    typeof nodes === 'number'
      ? nodes
      : nodes.map((node) => {
          const [at, tall] = [places[node.id], upright[node.id]]
          return { ...node, ...(at && { at }), ...(tall && { upright: tall }) }
        })
  const { nodes, clients } = scenario
  return { ...scenario, nodes: moved(nodes), ...(clients !== undefined && { clients: moved(clients) }) }
}

const childOf = (value: unknown, key: string): unknown =>
  Array.isArray(value) ? value[Number(key)] : isRecord(value) ? value[key] : undefined

const valueAt = (value: unknown, path: string): unknown => path.split('.').reduce(childOf, value)

/** The number at a path such as `script.0.atMs`. Throws a `ScenarioError` where there is none. */
export const numberAt = (scenario: Scenario, path: string): number => numberIn(valueAt(scenario, path), path)

function numberIn(value: unknown, path: string): number {
  if (typeof value !== 'number') throw new ScenarioError(path, formatValue(value), 'a number')
  return value
}

/** A copy with another value at a path. Objects on the way are made where they are missing; items of lists are not. */
function changed(whole: unknown, path: string, change: (before: unknown) => unknown): unknown {
  const within = (value: unknown, [key, ...deeper]: readonly string[]): unknown => {
    if (key === undefined) return change(value)
    const child = childOf(value, key)
    if (!Array.isArray(value)) return { ...(isRecord(value) && value), [key]: within(child, deeper) }
    if (child === undefined)
      throw new ScenarioError(path, `no item ${key}`, `one of the list’s ${value.length}, from 0`)
    return value.with(Number(key), within(child, deeper))
  }
  return within(whole, path.split('.'))
}
