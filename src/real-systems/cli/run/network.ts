import type { NodeId } from '#engine/simulator/protocol.ts'
import type { NetworkSpec } from '#engine/simulator/scenario/schema.ts'

/** Maelstrom's latency distributions, and the topologies that it suggests to the servers of a broadcast. */

export const latencyDistributions = ['constant', 'uniform', 'exponential'] as const
export type LatencyDistribution = (typeof latencyDistributions)[number]

/**
 * Returns a network with this mean delay between servers. With one of Maelstrom's distributions, the messages of
 * clients have no delay. Without one, a delay differs from the mean by up to a half.
 */
export function planNetwork(
  meanMs: number,
  distribution: LatencyDistribution | undefined,
  servers: readonly NodeId[],
  clients: readonly NodeId[],
): NetworkSpec {
  if (!distribution) return { delayMs: [meanMs / 2, meanMs * 1.5], clientDelayMs: [meanMs / 5, meanMs / 5] }
  const clientDelayMs = [0, 0] as const
  if (distribution === 'constant' || meanMs === 0) return { delayMs: [meanMs, meanMs], clientDelayMs }
  if (distribution === 'uniform') return { delayMs: [0, 2 * meanMs], clientDelayMs }
  const links = clients.flatMap((from) => servers.map((to) => ({ from, to, both: true, extraDelays: [] })))
  return { delayMs: [0, 0], clientDelayMs, extraDelays: [{ mix: [{ is: 'exponential', meanMs }] }], links }
}

/** Returns the indexes of the neighbors of server `i`, in Maelstrom's order. Indexes out of range are ignored. */
type NeighborRule = (i: number, count: number) => readonly number[]

const tree =
  (children: number): NeighborRule =>
  (i) => [Math.floor((i - 1) / children), ...Array.from({ length: children }, (_, k) => children * i + k + 1)]

const neighborRules = {
  grid(i, count) {
    const side = Math.ceil(Math.sqrt(count))
    const inRow = [i + 1, i - 1].filter((j) => Math.floor(j / side) === Math.floor(i / side))
    return [i + side, i - side, ...inRow]
  },
  line: (i) => [i - 1, i + 1],
  total: (i, count) => Array.from({ length: count }, (_, j) => j).filter((j) => j !== i),
  tree: tree(2),
  tree2: tree(2),
  tree3: tree(3),
  tree4: tree(4),
} as const satisfies Readonly<Record<string, NeighborRule>>

export type TopologyName = keyof typeof neighborRules
export const topologyNames = Object.keys(neighborRules) as readonly TopologyName[]

/** Returns the neighbors of each server. */
export const createTopology = (name: TopologyName, servers: readonly NodeId[]): Record<NodeId, readonly NodeId[]> =>
  Object.fromEntries(
    servers.map((id, i) => [id, neighborRules[name](i, servers.length).flatMap((j) => servers[j] ?? [])]),
  )
