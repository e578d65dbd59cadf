import { getReachableNodes } from '#core/engine/network/reachability.ts'
import type { NodeId } from '#core/engine/protocol.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'
import type { Context } from './context.ts'

/** Describes whether a node reaches enough voters. */

/** The responses that a node needs. Take the numbers from the function that the protocol itself tests. */
export interface Quorum {
  /** The node that waits. It counts itself if it is one of `voters`. */
  readonly node: NodeId
  readonly voters: readonly NodeId[]
  readonly need: number
  /** The voters in the plural. Default: `servers`. */
  readonly noun?: string
}

/**
 * Returns `S2 needs 3 of 5 servers to commit x = 2, and reaches only S1`, where `purpose` is `to commit x = 2`. Returns
 * `undefined` if the node is not running, or reaches enough voters.
 */
export function describeMissingQuorum(
  { node, voters, need, noun = 'servers' }: Quorum,
  purpose: string,
  world: WorldSnapshot,
  { names }: Context,
): string | undefined {
  const reached = getReachableNodes(world, node, voters)
  const isRunning = getReachableNodes(world, node, [node]).length > 0
  if (!isRunning || reached.length >= need) return undefined

  const all = need === 2 ? 'both' : `all ${need}`
  const needed = need === voters.length ? all : `${need} of ${voters.length}`

  const others = reached.filter((id) => id !== node)
  const none = voters.includes(node) ? 'no other' : 'none'
  const found = others.length > 0 ? `only ${names(...others)}` : none

  return `${names(node)} needs ${needed} ${noun} ${purpose}, and reaches ${found}`
}

/**
 * Returns `4 of 5 servers are still a majority`, where `name` is `a majority`. Returns `undefined` if the node reaches
 * all voters, or too few.
 */
export function describeRemainingQuorum(
  { node, voters, need, noun = 'servers' }: Quorum,
  name: string,
  world: WorldSnapshot,
): string | undefined {
  const { length } = getReachableNodes(world, node, voters)
  if (length < need || length === voters.length) return undefined
  return `${length} of ${voters.length} ${noun} ${length === 1 ? 'is' : 'are'} still ${name}`
}
