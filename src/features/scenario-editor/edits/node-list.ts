import type { Protocol } from '../../../core/engine/protocol.ts'
import { toNodeSpecs, getDisplayName } from '../../../core/engine/display-names.ts'
import { getAssignableRoles } from '../../../core/engine/validate-references.ts'
import type { NodeSpec, Scenario } from '../../../core/engine/scenario.ts'

/** A position as fractions of the stage's width and height. */
export type BoardPosition = readonly [number, number]

/** A scenario whose servers and clients are explicit lists instead of counts. */
export interface ExpandedScenario extends Scenario {
  readonly nodes: readonly NodeSpec[]
  readonly clients: readonly NodeSpec[]
}

/** Compares two node ids, ignoring case. */
export const isSameNodeId = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase()

export const expandNodeCounts = (scenario: Scenario): ExpandedScenario => ({
  ...scenario,
  nodes: toNodeSpecs('n', scenario.nodes),
  clients: toNodeSpecs('c', scenario.clients ?? 1),
})

export const getAllNodeSpecs = (scenario: Scenario): readonly NodeSpec[] => {
  const { nodes, clients } = expandNodeCounts(scenario)
  return [...nodes, ...clients]
}

export const findNodeSpec = (scenario: Scenario, id: string): NodeSpec | undefined =>
  getAllNodeSpecs(scenario).find((spec) => isSameNodeId(spec.id, id))

export const hasClient = (scenario: Scenario, id: string): boolean =>
  expandNodeCounts(scenario).clients.some((spec) => isSameNodeId(spec.id, id))

/** Returns the roles that a server can have. The first is the default. */
export const getServerRoles = (protocol: Protocol): readonly string[] =>
  getAssignableRoles(protocol).filter((role) => role !== 'client')

/** Returns the lowest id (`n4`, `c2`) that clashes with no id or display name, including nodes the script adds. */
export function nextFreeNodeId(scenario: Scenario, prefix: 'n' | 'c'): string {
  const { nodes, clients } = expandNodeCounts(scenario)
  const names = [
    ...nodes.map((spec) => getDisplayName(spec, false)),
    ...clients.map((spec) => getDisplayName(spec, true)),
  ]
  const taken = [
    ...getAllNodeSpecs(scenario).map(({ id }) => id),
    ...scenario.script.flatMap((intervention) => (intervention.do === 'add' ? intervention.node : [])),
  ]
  for (let number = 1; ; number++) {
    const id = `${prefix}${number}`
    const isTaken =
      taken.some((other) => isSameNodeId(other, id)) || names.includes(getDisplayName({ id }, prefix === 'c'))
    if (!isTaken) return id
  }
}

/** Returns the distinct regions in node order. */
export const getRegions = (scenario: Scenario): readonly string[] => [
  ...new Set(getAllNodeSpecs(scenario).flatMap(({ region }) => region ?? [])),
]
