import type { NodeId } from '../protocol.ts'
import type { WorldSnapshot } from '../world.ts'

type Network = Pick<WorldSnapshot, 'sides' | 'links'>

/** Returns true if no partition or cut separates two nodes, in either direction. A node on no side reaches every side. */
export function areConnected({ sides, links }: Network, a: NodeId, b: NodeId): boolean {
  const sideOfA = sides.find((side) => side.includes(a))
  const sideOfB = sides.find((side) => side.includes(b))
  if (sideOfA && sideOfB && sideOfA !== sideOfB) return false

  const isBetween = (from: NodeId, to: NodeId) => (from === a && to === b) || (from === b && to === a)
  return !links.some(({ from, to, cut, isPartialCut }) => cut && !isPartialCut && isBetween(from, to))
}

/** Returns true if a partition or a cut stops the messages from one node to another. */
export const isBlocked = ({ sides, links }: Network, from: NodeId, to: NodeId): boolean =>
  !areConnected({ sides, links: links.filter((link) => link.from === from) }, from, to)

/** Returns those of `ids` that are running and connected to `from`. That includes `from` itself, if it is among them. */
export function getReachableNodes(world: WorldSnapshot, from: NodeId, ids: readonly NodeId[]): readonly NodeId[] {
  const isRunning = (id: NodeId) => world.nodes.some(({ state }) => state.id === id && state.up === 'up')
  return ids.filter((id) => isRunning(id) && areConnected(world, from, id))
}
