import type { NodeId } from '../../../core/engine/protocol.ts'
import { clamp } from './geometry.ts'
import type { Box } from './sizes.ts'

export interface Placeable {
  readonly id: NodeId
  readonly client: boolean
  readonly name?: string
  /** Of the network. */
  readonly region?: string
  /** Where the scenario wants it, as shares of width and height. */
  readonly at?: readonly [number, number]
  /** The same on an upright stage. */
  readonly portraitAt?: readonly [number, number]
}

/** A part of the stage from top to bottom, in which nodes look for their places. */
export interface Region {
  readonly left: number
  readonly right: number
  readonly nodes: readonly Placeable[]
}

type Group = readonly Placeable[]

/** The nodes of each side, by the order of the scenario. */
export const groupsOf = (nodes: Group, sides: readonly (readonly NodeId[])[]): readonly Group[] =>
  sides.map((side) => nodes.filter((node) => side.includes(node.id))).filter((group) => group.length > 0)

/** The narrowest that one of two regions may be. */
const LEAST_SHARE = 0.38

/** Those who will be apart one day stand apart from the beginning, from left to right: the wider, the more they are. */
export function regionsOf(nodes: Group, apart: readonly (readonly NodeId[])[], { width }: Box): readonly Region[] {
  const groups = groupsOf(nodes, apart)
  const others = nodes.filter((node) => !groups.some((group) => group.includes(node)))
  if (groups.length < 2 || others.length > 0) return [{ left: 0, right: width, nodes }]
  const weights = groups.map((group) => 2 + group.reduce((sum, node) => sum + (node.client ? 0.5 : 1), 0))
  const total = weights.reduce((sum, weight) => sum + weight, 0)
  const least = groups.length === 2 ? LEAST_SHARE : 0
  let left = 0
  return groups.map((group, i) => {
    const region = {
      left,
      right: left + width * clamp((weights[i] ?? 0) / total, least, 1 - least),
      nodes: group,
    }
    left = region.right
    return region
  })
}
