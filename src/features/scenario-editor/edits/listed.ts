import type { Protocol } from '../../../core/engine/protocol.ts'
import { toNodeSpecs, getDisplayName } from '../../../core/engine/display-names.ts'
import { getAssignableRoles } from '../../../core/engine/validate-references.ts'
import type { NodeSpec, Scenario } from '../../../core/engine/scenario.ts'

/** Shares of the stage's width and height. */
export type At = readonly [number, number]

/** A scenario whose nodes are listed one by one. */
export interface Listed extends Scenario {
  readonly nodes: readonly NodeSpec[]
  readonly clients: readonly NodeSpec[]
}

/** Ids are case-insensitive. */
export const isSame = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase()

export const listed = (scenario: Scenario): Listed => ({
  ...scenario,
  nodes: toNodeSpecs('n', scenario.nodes),
  clients: toNodeSpecs('c', scenario.clients ?? 1),
})

export const everybody = (scenario: Scenario): readonly NodeSpec[] => {
  const { nodes, clients } = listed(scenario)
  return [...nodes, ...clients]
}

export const nodeOf = (scenario: Scenario, id: string): NodeSpec | undefined =>
  everybody(scenario).find((spec) => isSame(spec.id, id))

export const isClient = (scenario: Scenario, id: string): boolean =>
  listed(scenario).clients.some((spec) => isSame(spec.id, id))

/** Of servers; the first is that of servers which name none. */
export const jobsOf = (protocol: Protocol): readonly string[] =>
  getAssignableRoles(protocol).filter((role) => role !== 'client')

/** The lowest number that is free, also for nodes that the script adds: `n4`, `c2`. Nobody else is called as it will be. */
export function freeId(scenario: Scenario, letter: 'n' | 'c'): string {
  const { nodes, clients } = listed(scenario)
  const names = [
    ...nodes.map((spec) => getDisplayName(spec, false)),
    ...clients.map((spec) => getDisplayName(spec, true)),
  ]
  const taken = [
    ...everybody(scenario).map(({ id }) => id),
    ...scenario.script.flatMap((line) => (line.do === 'add' ? line.node : [])),
  ]
  for (let number = 1; ; number++) {
    const id = `${letter}${number}`
    const isTaken = taken.some((other) => isSame(other, id)) || names.includes(getDisplayName({ id }, letter === 'c'))
    if (!isTaken) return id
  }
}

/** In the order of their nodes. */
export const regionsOf = (scenario: Scenario): readonly string[] => [
  ...new Set(everybody(scenario).flatMap(({ region }) => region ?? [])),
]
