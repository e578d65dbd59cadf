import { curveCatmullRom, line } from 'd3-shape'
import type { NodeId } from '../../../core/engine/protocol.ts'
import type { NodeGroupVisual } from '../../../core/engine/protocol/visuals.ts'
import { lerpPoint, distance, type Point } from '../layout/geometry.ts'
import type { StageElementSizes } from '../layout/stage-sizes.ts'
import type { NodePositions } from '../network/flight-path.ts'

/** View model of the line that joins a group of nodes, such as a chain or the replicas of a shard. */
export interface GroupLineModel extends Pick<NodeGroupVisual, 'key' | 'as'> {
  /** SVG path data. */
  readonly d: string
  readonly description: string
  /** One dot per replica of a shard. */
  readonly dots: readonly (Point & { readonly isUp: boolean })[]
  /** True if no running node has a replica of the shard. */
  readonly isMissing: boolean
}

/** Gap between the servers and the first line that joins a shard's replicas, in multiples of the small font size. */
const FIRST_LANE_OFFSET = 1.2
const LANE_SPACING = 0.95

/**
 * Builds the lines that join groups of nodes. A replication chain's line passes through its nodes. Each shard's line
 * runs inside the circle of servers, offset so that no two shards overlap at a server.
 */
export function buildGroupLines(
  groups: readonly NodeGroupVisual[],
  positions: NodePositions,
  { radius, small }: StageElementSizes,
  isUp: (id: NodeId) => boolean,
): readonly GroupLineModel[] {
  const taken = new Map<NodeId, Set<number>>()
  const hosts = new Set(groups.flatMap(({ as, nodeIds }) => (as === 'shard' ? nodeIds : [])))
  const center = centroid([...hosts].flatMap((id) => positions.get(id) ?? []))
  return groups.map(({ key, as, nodeIds, description }): GroupLineModel => {
    const members = nodeIds.flatMap((id) => {
      const position = positions.get(id)
      return position ? [{ id, position }] : []
    })
    if (as === 'chain') {
      const d = line<Point>(...axes)(members.map(({ position }) => position)) ?? ''
      return { key, as, d, description, dots: [], isMissing: false }
    }
    const lane = claimLane(nodeIds, taken)
    const dots = members.map(({ id, position }) => {
      const inwards =
        (radius + (FIRST_LANE_OFFSET + LANE_SPACING * lane) * small) / Math.max(distance(position, center), 1)
      return { ...lerpPoint(position, center, Math.min(0.9, inwards)), isUp: isUp(id) }
    })
    const isMissing = !dots.some((dot) => dot.isUp)
    const d = line<Point>(...axes).curve(curveCatmullRom)(dots) ?? ''
    return { key, as, d, description: isMissing ? `${description}, missing` : description, dots, isMissing }
  })
}

const axes = [({ x }: Point) => x, ({ y }: Point) => y] as const

const centroid = (points: readonly Point[]): Point => ({
  x: points.reduce((sum, { x }) => sum + x, 0) / Math.max(1, points.length),
  y: points.reduce((sum, { y }) => sum + y, 0) / Math.max(1, points.length),
})

/** Reserves and returns the lowest line offset (0, 1, …) that none of the given nodes uses yet. */
function claimLane(ids: readonly NodeId[], taken: Map<NodeId, Set<number>>): number {
  let lane = 0
  while (ids.some((id) => taken.get(id)?.has(lane))) lane++
  for (const id of ids) taken.set(id, (taken.get(id) ?? new Set()).add(lane))
  return lane
}
