import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { makeByzantineAt } from '#testing/protocols/intervention-builders.ts'

export const traitorTestFault = (node: string, strategy = 'manual'): Intervention => makeByzantineAt(0, node, strategy)

/** Makes the last general of a path, such as `n1:n3`, send an ORDER. By default, it does so early in the path's round. */
export function traitorOrderTestFault(path: string, value: string, to: string, atMs?: number): Intervention {
  const ids = path.split(':')
  const node = ids.at(-1) ?? ''
  return {
    atMs: atMs ?? 100 * ids.length - 40,
    do: 'send',
    node,
    type: 'order',
    parts: { path, value },
    recipients: [to],
  }
}

/** Returns the fields of one agreement among `nodes` generals, in which the commander orders an attack. */
export const createGeneralsScenario = (
  algorithm: 'oral' | 'signed',
  nodes: number,
  m: number,
  ...script: readonly Intervention[]
): Partial<Scenario> => ({
  nodes,
  knobs: { algorithm, m },
  script: script.toSorted((a, b) => a.atMs - b.atMs),
  endMs: 500,
})
