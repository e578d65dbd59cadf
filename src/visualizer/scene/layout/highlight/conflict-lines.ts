import type { NodeId } from '#engine/simulator/protocol.ts'
import type { ConflictMark } from '../../highlight.ts'
import { distance, lerpPoint, rectAround, type Circle, type Point, type Rect } from '../geometry.ts'
import { getRectCenter, isLineArea, isStageRectUnoccupied, type OccupiedStageArea } from '../occupied-areas.ts'
import type { StageViewport } from '../stage-sizes.ts'

/** The red line between two nodes that contradict each other, or an arrow to the node that another waits for. */
export interface ConflictLine {
  readonly key: string
  readonly points: readonly Point[]
  readonly isArrow: boolean
  /** The center of the line's warning icon, if it has one. */
  readonly icon: Point | undefined
}

interface Surroundings {
  readonly nodes: ReadonlyMap<NodeId, Circle>
  readonly occupied: readonly OccupiedStageArea[]
  readonly box: StageViewport
}

const ICON_RADIUS = 16
const SEGMENTS = 40
const CLEARANCE_PX = 3
/** Bends to try, as fractions of the line's length. Never 0, because a link may join the same two nodes. */
const BENDS = [0.1, 0.2, 0.3, 0.4, 0.55, 0.7, 0.9]
/** Positions to try for the icon, as fractions along the line, best first. */
const ICON_POSITIONS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82]
/** Penalties for each point on a node or a label, for the bend, and for having no room for the icon. */
const COST = { crossing: 12, bend: 14, noIcon: 4 }

export const getConflictIconRect = (center: Point): Rect => rectAround(center, ICON_RADIUS, ICON_RADIUS)

export function routeConflict({ nodes: ids, isCycle }: ConflictMark, around: Surroundings): readonly ConflictLine[] {
  const ends = ids.map((id) => around.nodes.get(id))
  const pairs = (isCycle ? ends : ends.slice(0, 1)).flatMap((from, i) => {
    const to = ends[(i + 1) % ends.length]
    return from && to && from !== to ? { from, to } : []
  })

  // A cycle's arrows bend outwards, so that they do not cross.
  const isClockwise = pairs.reduce((sum, { from, to }) => sum + from.x * to.y - from.y * to.x, 0) > 1
  const outwards = isClockwise ? -1 : 1
  const bends = BENDS.flatMap((bend) => (isCycle ? (bend + 0.1) * outwards : [bend, -bend]))

  return pairs.map(({ from, to }, i) => {
    const routes = bends.map((bend) => tryRoute(from, to, bend, around))
    const { points, icon } = routes.reduce((best, route) => (route.cost < best.cost ? route : best))
    return { key: `${ids.join()} ${i}`, points, isArrow: isCycle, icon: isCycle ? undefined : icon }
  })
}

function tryRoute(from: Circle, to: Circle, bend: number, { occupied, box }: Surroundings) {
  const middle = lerpPoint(from, to, 0.5)
  const control = { x: middle.x - (to.y - from.y) * bend, y: middle.y + (to.x - from.x) * bend }
  const getEdge = (node: Circle) => lerpPoint(node, control, Math.min(1, node.radius / distance(node, control)))
  const pointAt = (fraction: number) =>
    lerpPoint(lerpPoint(getEdge(from), control, fraction), lerpPoint(control, getEdge(to), fraction), fraction)

  const points = Array.from({ length: SEGMENTS + 1 }, (_, i) => pointAt(i / SEGMENTS))
  const icon = ICON_POSITIONS.map(pointAt).find((at) => isStageRectUnoccupied(getConflictIconRect(at), occupied, box))

  const isEnd = (area: Rect) => [from, to].some((node) => distance(getRectCenter(area), node) < 1)
  const obstacles = occupied.filter((area) => !isLineArea(area) && !isEnd(area))
  const crossings = points.filter(
    (point) => !isStageRectUnoccupied(rectAround(point, CLEARANCE_PX, CLEARANCE_PX), obstacles, box),
  )
  const cost = crossings.length * COST.crossing + Math.abs(bend) * COST.bend + (icon ? 0 : COST.noIcon)
  return { points, icon, cost }
}
