import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'

export const electCommandsAt = (atMs: number, ...nodes: readonly string[]): Intervention[] =>
  nodes.map((node) => ({ atMs, do: 'op', node, op: 'elect' }))

export const suspectCoordinatorAt = (atMs: number, ...nodes: readonly string[]): Intervention[] =>
  nodes.map((node) => ({ atMs, do: 'op', node, op: 'detect' }))

/** Returns the fields of an election among `nodes` nodes that are 10 ms apart. */
export const createElectionScenario = (
  nodes: number,
  knobs: NonNullable<Scenario['knobs']>,
  ...script: readonly (Intervention | readonly Intervention[])[]
): Partial<Scenario> => ({ nodes, knobs, script: script.flat(), endMs: 1000 })
