import { clamp, distance, lerpPoint, type Point } from '../geometry.ts'
import type { PlacedNode } from '../nodes/reserved-space.ts'
import type { StageElementSizes } from '../stage-sizes.ts'
import { findCurveCrossings, type PartitionZigzagLine } from './zigzag.ts'

/** A node that is on no side of a partition still reaches all sides. These shapes show that. */

const CAP_VERTICES = 13
/** An area that led to a more distant corner of the crack would cover much of a side. */
const NEAREST_CORNERS = 8

export const getIslandRadius = ({ client }: PlacedNode, sizes: StageElementSizes): number =>
  (client ? sizes.client * 1.2 : sizes.radius) + 14 * sizes.unit

/** Returns the untinted area of such a node. It reaches to the crack, unless nodes of a side are in the way. */
export function getNeutralOutline(
  node: PlacedNode,
  sided: readonly PlacedNode[],
  cracks: readonly PartitionZigzagLine[],
  sizes: StageElementSizes,
): readonly Point[] {
  const radius = getIslandRadius(node, sizes)
  const isClear = (end: Point) => sided.every((other) => distanceToSegment(other, node, end) > radius + sizes.radius)
  const corners = cracks.flat().toSorted((a, b) => distance(a, node) - distance(b, node))
  const end = corners.slice(0, NEAREST_CORNERS).find(isClear) ?? node

  const heading = Math.atan2(end.y - node.y, end.x - node.x)
  const getCap = ({ x, y }: Point, direction: number) =>
    Array.from({ length: CAP_VERTICES }, (_, i) => {
      const angle = direction + Math.PI * (i / (CAP_VERTICES - 1) - 0.5)
      return { x: x + radius * Math.cos(angle), y: y + radius * Math.sin(angle) }
    })
  return [...getCap(end, heading), ...getCap(node, heading + Math.PI)]
}

function distanceToSegment(point: Point, a: Point, b: Point): number {
  const along = ((point.x - a.x) * (b.x - a.x) + (point.y - a.y) * (b.y - a.y)) / (distance(a, b) ** 2 || 1)
  return distance(point, lerpPoint(a, b, clamp(along, 0, 1)))
}

const BRIDGE_REACH_PX = 26

/** Returns the pieces of a working link that cross a crack, to be drawn over it. `pointAt` follows the link from 0 to 1. */
export function findBridges(
  pointAt: (fraction: number) => Point,
  cracks: readonly PartitionZigzagLine[],
): readonly (readonly Point[])[] {
  const reach = BRIDGE_REACH_PX / Math.max(1, distance(pointAt(0), pointAt(1)))
  return findCurveCrossings(pointAt, cracks).map((middle) =>
    [middle - reach, middle, middle + reach].map((fraction) => pointAt(clamp(fraction, 0, 1))),
  )
}
