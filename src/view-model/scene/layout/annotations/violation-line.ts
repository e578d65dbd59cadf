import type { NodeId } from '#core/engine/protocol.ts'
import { lerpPoint, distance, rectAround, type Point, type Rect } from '../geometry.ts'
import {
  circularOccupiedArea,
  isStageRectUnoccupied,
  overlapsOccupiedArea,
  getRectCenter,
  type OccupiedStageArea,
} from '../occupied-areas.ts'
import type { StageLayout } from '../stage-layout.ts'

/** The path of the red line that joins the two nodes involved in a violated guarantee. */
export interface ViolationLinePath {
  /** A quadratic Bézier curve. */
  readonly curve: readonly [from: Point, by: Point, to: Point]
  /** Center of the line's warning icon, or `undefined` if every position would cover something. */
  readonly icon: Point | undefined
}

const ICON_RADIUS = 16

/** Curvatures to try, as fractions of the line's length. Never 0, because a link may join the same two nodes. */
const CURVATURES = [0.1, -0.1, 0.2, -0.2, 0.32, -0.32, 0.5, -0.5, 0.9, -0.9]
const ARROW_CURVATURES = [0.2, 0.32, 0.5]
const SAMPLES = Array.from({ length: 19 }, (_, i) => (i + 1) / 20)
/** Positions to try for the icon, as fractions along the curve, best first. */
const ICON_POSITIONS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82]
/** Penalties for a route that crosses a node, bends, or has no room for its icon. Crossing a label costs 1. */
const COST = { node: 4, bow: 14, noIcon: 8 }

/**
 * Routes the red line between a violation's two nodes, or between a lost write and its entry at the client. An `arrow`
 * bends to its right (`side` 1) or left, and has a label instead of the icon.
 */
export function routeViolationLine(
  ends: readonly [NodeId, NodeId],
  occupied: readonly OccupiedStageArea[],
  { box, sizes, positions }: Pick<StageLayout, 'box' | 'sizes' | 'positions'>,
  arrow?: { readonly side: 1 | -1; readonly getLabelRect: (center: Point) => Rect },
): ViolationLinePath | undefined {
  const isLostWrite = occupied.some(({ kind, nodeId }) => kind === 'receipt' && nodeId === ends[0])
  const [from, to] = ends.map((id) => {
    const own = occupied.filter(({ nodeId }) => nodeId === id)
    const fact = isLostWrite ? own.findLast(({ kind }) => kind === 'receipt' || kind === 'lost') : undefined
    const position = positions.get(id)
    return (
      fact ??
      own.find(({ kind }) => kind === 'disc' || kind === 'client') ??
      (position && circularOccupiedArea(position, sizes.radius))
    )
  })
  if (!from || !to) return undefined
  const a = getRectCenter(from)
  const b = getRectCenter(to)
  const others = occupied.filter((area) => area !== from && area !== to)
  let best: { readonly path: ViolationLinePath; readonly cost: number } | undefined
  // Arrows bend to one side, so that two opposite ones do not overlap.
  for (const bow of arrow ? ARROW_CURVATURES.map((curvature) => curvature * arrow.side) : CURVATURES) {
    let cost = Math.abs(bow) * COST.bow
    if (best && best.cost <= cost) break
    const control = { x: (a.x + b.x) / 2 - (b.y - a.y) * bow, y: (a.y + b.y) / 2 + (b.x - a.x) * bow }
    const curve = [getEdgePoint(from, control), control, getEdgePoint(to, control)] as const
    const at = (fraction: number) =>
      lerpPoint(lerpPoint(curve[0], control, fraction), lerpPoint(control, curve[2], fraction), fraction)
    for (const point of SAMPLES.map((fraction) => rectAround(at(fraction), 3, 3))) {
      const under = others.find((area) => overlapsOccupiedArea(point, area))
      if (under?.kind === 'disc' || under?.kind === 'client' || !isStageRectUnoccupied(point, [], box))
        cost += COST.node
      else if (under) cost++
    }
    const icon = ICON_POSITIONS.map(at).find((position) =>
      isStageRectUnoccupied((arrow?.getLabelRect ?? getViolationIconRect)(position), occupied, box),
    )
    if (!icon) cost += COST.noIcon
    if (!best || cost < best.cost) best = { path: { curve, icon }, cost }
  }
  return best?.path
}

export const getViolationIconRect = (position: Point): Rect => rectAround(position, ICON_RADIUS, ICON_RADIUS)

/** Returns the point where the line from the center of `area` to `towards` leaves the area. */
function getEdgePoint(area: OccupiedStageArea, towards: Point): Point {
  const center = getRectCenter(area)
  const halfWidth = (area.right - area.left) / 2
  const halfHeight = (area.bottom - area.top) / 2
  const fraction =
    area.kind === 'disc'
      ? halfWidth / distance(center, towards)
      : Math.min(halfWidth / Math.abs(towards.x - center.x), halfHeight / Math.abs(towards.y - center.y))
  return lerpPoint(center, towards, Math.min(1, fraction))
}
