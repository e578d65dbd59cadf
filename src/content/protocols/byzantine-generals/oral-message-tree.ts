import type { NodeId } from '../../../core/engine/protocol.ts'

export type BattlePlan = 'attack' | 'retreat'

/** The generals that an order has passed through: first the commander, and last the sender. */
export type RelayPath = readonly NodeId[]

/** The values that a lieutenant has received in OM(m). Each vertex is a path, and the root is the commander. */
export interface OralMessageTree {
  readonly value?: BattlePlan
  /** No ORDER arrived in time, so `value` is the default. */
  readonly isMissing?: true
  /** The majority of `value` and the children's results. It is set when the lieutenant decides, except on a leaf. */
  readonly majority?: BattlePlan
  /** The subtree of each lieutenant that relayed this value. */
  readonly relays: Readonly<Record<NodeId, OralMessageTree>>
}

export const EMPTY_ORAL_MESSAGE_TREE: OralMessageTree = { relays: {} }

export const formatRelayPath = (path: RelayPath): string => path.join('→')

export const findOralTreeVertex = (tree: OralMessageTree, path: RelayPath): OralMessageTree =>
  path.slice(1).reduce((vertex, id) => vertex.relays[id] ?? EMPTY_ORAL_MESSAGE_TREE, tree)

/** Returns the tree with `fields` set at `path`. It copies only the vertices on that path. */
export function updateOralTreeVertex(
  tree: OralMessageTree,
  [, ...rest]: RelayPath,
  fields: Partial<OralMessageTree>,
): OralMessageTree {
  const [next] = rest
  if (next === undefined) return { ...tree, ...fields }
  const child = updateOralTreeVertex(tree.relays[next] ?? EMPTY_ORAL_MESSAGE_TREE, rest, fields)
  return { ...tree, relays: { ...tree.relays, [next]: child } }
}

/** Returns all paths of `length` generals that start at the commander and continue through different `relayers`. */
export const listRelayPaths = (commander: NodeId, relayers: readonly NodeId[], length: number): readonly RelayPath[] =>
  length <= 1
    ? [[commander]]
    : listRelayPaths(commander, relayers, length - 1).flatMap((path) =>
        relayers.filter((id) => !path.includes(id)).map((id) => [...path, id]),
      )

export const countBattlePlans = (values: readonly BattlePlan[]): Readonly<Record<BattlePlan, number>> => {
  const attack = values.filter((value) => value === 'attack').length
  return { attack, retreat: values.length - attack }
}

/** Returns the majority value, or `retreat` if there is none (§3). */
export function getMajorityBattlePlan(values: readonly BattlePlan[]): BattlePlan {
  const { attack, retreat } = countBattlePlans(values)
  return attack > retreat ? 'attack' : 'retreat'
}

/** Returns the value that the lieutenant obtains from the instance of OM that a vertex stands for. */
const getOrderVertexResult = ({ majority, value }: OralMessageTree): BattlePlan => majority ?? value ?? 'retreat'

/** Returns the values v₁, v₂, … of step 3 at a vertex: the lieutenant's own, and the result of each child. */
export const listOralVertexVotes = ({ value = 'retreat', relays }: OralMessageTree): readonly BattlePlan[] => [
  value,
  ...Object.values(relays).map(getOrderVertexResult),
]

/** Returns v[j] at the root. A lieutenant is not in its own tree, so its own value is the one from the commander. */
export function getVoteOfLieutenant(tree: OralMessageTree, j: NodeId): BattlePlan {
  const child = tree.relays[j]
  return child ? getOrderVertexResult(child) : (tree.value ?? 'retreat')
}

export const listOralTreeValues = ({ value = 'retreat', relays }: OralMessageTree): readonly BattlePlan[] => [
  value,
  ...Object.values(relays).flatMap(listOralTreeValues),
]

/** Returns the tree with the majority at each inner vertex, computed from the leaves up. */
export function withOralTreeMajorities(tree: OralMessageTree): OralMessageTree {
  const children = Object.entries(tree.relays).map(([id, child]) => [id, withOralTreeMajorities(child)] as const)
  if (children.length === 0) return tree
  const vertex = { ...tree, relays: Object.fromEntries(children) }
  return { ...vertex, majority: getMajorityBattlePlan(listOralVertexVotes(vertex)) }
}
