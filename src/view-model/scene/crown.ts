import type { Micros, NodeId } from '../../core/engine/protocol.ts'
import { getRoleChanges } from '../../core/engine/role-history.ts'
import type { Moment, Timeline } from '../../core/engine/timeline.ts'
import { isWithin, overlap, rectAround, type Point } from './layout/geometry.ts'
import { bodyOf, edgesOf } from './layout/node-extents.ts'
import { standing, type Layout } from './layout/layout.ts'
import { rectsOf } from './layout/slots.ts'
import type { NodeModel } from './nodes.ts'

/** The one crown of a cluster that has lost its leader. */
export interface LostCrown {
  /** Whoever wore it last: there it lies while nobody leads. */
  readonly from: NodeId
  /** Who has been elected since: it flies there. */
  readonly to?: NodeId
  /** Since when it falls, or flies. */
  readonly since: Micros
}

/** Undefined where nobody has led yet, or others led when the last leader was lost. The timeline must be one of a run. */
export function lostCrownAt(timeline: Timeline, moment: Moment): LostCrown | undefined {
  const leading = new Set<NodeId>()
  let lost: LostCrown | undefined
  for (const { node, up, kind, at } of getRoleChanges(timeline, moment)) {
    const isLeading = up === 'up' && kind === 'leader'
    if (isLeading === leading.has(node)) continue
    if (isLeading) {
      lost = lost && leading.size === 0 ? { from: lost.from, to: node, since: at } : undefined
      leading.add(node)
    } else {
      leading.delete(node)
      lost = leading.size === 0 ? { from: node, since: at } : undefined
    }
  }
  return lost
}

/** Of the way around a disc: a link that is farther away is not in its way. */
const CLEAR = 0.35

/** Beside the disc, rather than above or below, where it lies on nothing and clear of every link. */
export function restOf(id: NodeId, nodes: readonly NodeModel[], layout: Layout): Point | undefined {
  const { places, rooms, sizes, box } = layout
  const { radius, unit } = sizes
  const place = places.get(id)
  if (!place) return undefined
  const stand = standing(nodes, places)
  const taken = [
    ...stand.filter((node) => node.id !== id).map((node) => bodyOf(node, sizes)),
    ...nodes.flatMap((node) => rectsOf(rooms.get(node.id), sizes)),
  ]
  const away = radius + 32 * unit
  const spots = [Math.PI, 0, 0.8 * Math.PI, 0.2 * Math.PI, 1.2 * Math.PI, 1.8 * Math.PI].map((turn) => ({
    x: place.x + away * Math.cos(turn),
    y: place.y + away * Math.sin(turn),
  }))
  const room = (spot: Point): number => {
    const rect = rectAround(spot, 22 * unit, 22 * unit)
    if (!isWithin(rect, edgesOf(box)) || taken.some((other) => overlap(rect, other))) return 0
    const turnTo = (point: Point) => Math.atan2(point.y - place.y, point.x - place.x)
    const turns = stand
      .filter((node) => node.id !== id)
      .map((node) => Math.abs(Math.sin((turnTo(node) - turnTo(spot)) / 2)))
    return Math.min(CLEAR, ...turns)
  }
  return spots.toSorted((a, b) => room(b) - room(a))[0]
}
