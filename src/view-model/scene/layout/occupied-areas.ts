import type { NodeId } from '#core/engine/protocol.ts'
import { getStageBounds } from './nodes/extents.ts'
import { distanceToRect, isRectWithin, rectsOverlap, rectAround, type Point, type Rect } from './geometry.ts'
import type { StageViewport } from './stage-sizes.ts'

/**
 * An area of the drawing that is already taken. Elements are placed in this order, and each avoids the earlier ones:
 * nodes and their data, clients' badges, a figure's labels, a partition's label, node labels, clients' write cards,
 * link labels, the violation icon, a callout, icons of undelivered messages, messages.
 */
export interface OccupiedStageArea extends Rect {
  /** The content of this area. `disc`: a server, which fills only the inscribed circle. `lost`: a lost write. */
  readonly kind?: 'disc' | 'client' | 'receipt' | 'lost'
  readonly nodeId?: NodeId
}

export type TextWidthMeasurer = (text: string, px: number) => number

export const getRectCenter = ({ left, right, top, bottom }: Rect): Point => ({
  x: (left + right) / 2,
  y: (top + bottom) / 2,
})

export const circularOccupiedArea = (center: Point, radius: number): OccupiedStageArea => ({
  ...rectAround(center, radius, radius),
  kind: 'disc',
})

export const translateOccupiedArea = (area: OccupiedStageArea, { x, y }: Point): OccupiedStageArea => ({
  ...area,
  left: area.left + x,
  right: area.right + x,
  top: area.top + y,
  bottom: area.bottom + y,
})

export const overlapsOccupiedArea = (rect: Rect, area: OccupiedStageArea): boolean =>
  rectsOverlap(rect, area) &&
  (area.kind !== 'disc' || distanceToRect(rect, getRectCenter(area)) < (area.right - area.left) / 2)

export const isStageRectUnoccupied = (
  rect: Rect,
  occupied: readonly OccupiedStageArea[],
  box: StageViewport,
): boolean => isRectWithin(rect, getStageBounds(box)) && !occupied.some((area) => overlapsOccupiedArea(rect, area))
