import type { NodeId } from '../protocol.ts'
import type { ScenarioNodeSpec, Scenario } from './schema.ts'

/** Expands a node count into specs with the ids `n1`, `n2`, … or `c1`, `c2`, … Returns a list unchanged. */
export const toNodeSpecs = (prefix: 'n' | 'c', nodes: Scenario['nodes']): readonly ScenarioNodeSpec[] =>
  typeof nodes === 'number' ? Array.from({ length: nodes }, (_, i) => ({ id: `${prefix}${i + 1}` })) : nodes

/** Returns a node's display name. By default `n1` is shown as S1, and `c1` as Ana. */
export const getNodeDisplayName = ({ id, name }: Pick<ScenarioNodeSpec, 'id' | 'name'>, isClient: boolean): string =>
  name ?? (isClient ? getClientName(id) : id.replace(/^n(\d+)$/i, 'S$1'))

export const CLIENT_NAMES = ['Ana', 'Ben', 'Chi', 'Dana', 'Eli', 'Fay', 'Gus', 'Hana']

function getClientName(id: string): string {
  const number = Number(/^c(\d+)$/i.exec(id)?.[1])
  return CLIENT_NAMES[number - 1] ?? id
}

interface NamedNode {
  readonly id: NodeId
  readonly name: string
}

/** Maps lowercase display names to node ids (null if shared). Omits names that are ids or start with `@`. */
export function indexNodesByDisplayName(
  nodes: readonly NamedNode[],
  ids: Iterable<NodeId>,
): ReadonlyMap<string, NodeId | null> {
  const idsByName = new Map<string, NodeId | null>()
  for (const { id, name } of nodes) {
    const key = name.toLowerCase()
    if (key.startsWith('@')) continue

    const isShared = idsByName.has(key)
    idsByName.set(key, isShared ? null : id)
  }

  for (const id of ids) idsByName.delete(id.toLowerCase())
  return idsByName
}

/** Scenario fields that contain node references. */
const NODE_FIELDS = new Set([
  'node',
  'client',
  'from',
  'to',
  'sides',
  'reaching',
  'recipients',
  'topology',
  'hides',
  'nodes',
])

/** Indexes the display names of a scenario's initial nodes. See `indexNodesByDisplayName`. */
function indexScenarioNames(scenario: Scenario): ReadonlyMap<string, NodeId | null> {
  const toNamedNodes = (specs: readonly ScenarioNodeSpec[], isClient: boolean): readonly NamedNode[] =>
    specs.map((spec) => ({ id: spec.id, name: getNodeDisplayName(spec, isClient) }))

  const servers = toNamedNodes(toNodeSpecs('n', scenario.nodes), false)
  const clients = toNamedNodes(toNodeSpecs('c', scenario.clients ?? 1), true)
  const nodes = [...servers, ...clients]

  const added = scenario.script.flatMap((intervention) => (intervention.do === 'add' ? [intervention.node] : []))
  return indexNodesByDisplayName(nodes, [...nodes.map(({ id }) => id), ...added])
}

/** Replaces display names with node ids throughout a scenario, except in the keys and values of requests. */
export function replaceDisplayNamesWithIds(scenario: Scenario): Scenario {
  const { workload, script, network, beats } = scenario
  const idsByName = indexScenarioNames(scenario)

  const resolve = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(resolve)
    return typeof value === 'string' ? (idsByName.get(value.toLowerCase()) ?? value) : value
  }

  const resolveFields = <Part extends object>(part: Part): Part =>
    Object.fromEntries(
      Object.entries(part).map(([field, value]) => [field, NODE_FIELDS.has(field) ? resolve(value) : value]),
    ) as Part

  return {
    ...scenario,
    ...(workload && { workload: workload.map(resolveFields) }),
    script: script.map(resolveFields),
    ...(network && {
      network: { ...resolveFields(network), ...(network.links && { links: network.links.map(resolveFields) }) },
    }),
    ...(beats && {
      beats: beats.map((cue) => ({ ...resolveFields(cue), ...(cue.eye && { eye: resolveFields(cue.eye) }) })),
    }),
  }
}
