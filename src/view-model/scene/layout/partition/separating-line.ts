import type { Point, Rect } from '../geometry.ts'

/** A line between two groups of nodes: all points p with p · `normal` = `offset`. `normal` faces the second. */
export interface LineBetweenNodeGroups {
  readonly normal: Point
  readonly offset: number
}

/** A rectangle, grown by `padding` in every direction. A point with padding is a disc. */
type PaddedRect = Rect & { readonly padding?: number }

const ANGLE_STEP = Math.PI / 36
/** How much a horizontal dividing line's score is reduced, as a fraction, so that vertical lines are preferred. */
const HORIZONTAL_PENALTY = 0.45

/**
 * Finds the line with the most clearance between two groups, preferring vertical lines, or `undefined` if there is
 * none. The line is straight, so no link within a group crosses it.
 */
export function findSeparatingLine(
  before: readonly PaddedRect[],
  after: readonly PaddedRect[],
): LineBetweenNodeGroups | undefined {
  let best: LineBetweenNodeGroups | undefined
  let bestScore = 0
  for (let angle = -Math.PI / 2; angle < Math.PI * 1.5; angle += ANGLE_STEP) {
    const normal = { x: Math.cos(angle), y: Math.sin(angle) }
    const last = Math.max(...before.map((rect) => extentAlong(rect, normal)))
    const first = Math.min(...after.map((rect) => -extentAlong(rect, { x: -normal.x, y: -normal.y })))
    const score = (first - last) * (1 - HORIZONTAL_PENALTY * Math.abs(normal.y))
    if (score <= bestScore) continue
    bestScore = score
    best = { normal, offset: (first + last) / 2 }
  }
  return best
}

/** Returns the largest projection of a rectangle onto a direction. */
const extentAlong = ({ left, right, top, bottom, padding = 0 }: PaddedRect, { x, y }: Point): number =>
  (x > 0 ? right : left) * x + (y > 0 ? bottom : top) * y + padding
