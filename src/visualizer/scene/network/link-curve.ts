import { distance, isRectWithin, lerpPoint, rectAround, type Point } from '../layout/geometry.ts'
import type { StageViewport } from '../layout/stage-sizes.ts'

/** A circle that a link must stay out of. */
interface Obstacle extends Point {
  readonly radius: number
}

/** A link between the centers `a` and `b` of two nodes. `bend` displaces its middle, to take it around other nodes. */
export interface LinkCurve {
  readonly a: Point
  readonly b: Point
  readonly bend: Point
}

export const NO_BEND: Point = { x: 0, y: 0 }
/** The largest bend, as a fraction of the link's length. */
const MAX_BEND = 0.4

/** The share of its bend by which a link is displaced at a fraction of its length: 1 in the middle, 0 at the ends. */
const getBendShare = (fraction: number): number => 4 * fraction * (1 - fraction)

/** Moves a point of the straight line between the link's ends onto the link. */
export function bendPoint(point: Point, { a, b, bend }: LinkCurve): Point {
  if (bend === NO_BEND) return point
  const share = getBendShare(distance(a, point) / distance(a, b))
  return { x: point.x + bend.x * share, y: point.y + bend.y * share }
}

/** Returns the smallest displacement of a link's middle that takes the link around all obstacles, if there is one. */
export function findLinkBend(a: Point, b: Point, obstacles: readonly Obstacle[], box: StageViewport): Point {
  // Both directions must give the same curve.
  if (a.x > b.x || (a.x === b.x && a.y > b.y)) return findLinkBend(b, a, obstacles, box)

  const length = distance(a, b)
  const normal = { x: (b.y - a.y) / length, y: (a.x - b.x) / length }

  // Each obstacle between the ends rules out a range of bends.
  const blockedRanges = obstacles.flatMap(({ x, y, radius }) => {
    const fraction = ((x - a.x) * (b.x - a.x) + (y - a.y) * (b.y - a.y)) / length ** 2
    const offset = (x - a.x) * normal.x + (y - a.y) * normal.y
    const share = getBendShare(fraction)
    return share > 0 ? { min: (offset - radius) / share, max: (offset + radius) / share } : []
  })
  const isFree = (size: number) => blockedRanges.every(({ min, max }) => size <= min || size >= max)
  if (isFree(0)) return NO_BEND

  // The smallest free bend is at an end of one of these ranges.
  const bends = blockedRanges
    .flatMap(({ min, max }) => [max, min])
    .filter((size) => Math.abs(size) <= length * MAX_BEND && isFree(size))
    .toSorted((one, other) => Math.abs(one) - Math.abs(other))
    .map((size) => ({ x: normal.x * size, y: normal.y * size }))
  return bends.find((bend) => isMiddleOnStage({ a, b, bend }, box)) ?? NO_BEND
}

function isMiddleOnStage(curve: LinkCurve, { width, height }: StageViewport): boolean {
  const middle = bendPoint(lerpPoint(curve.a, curve.b, 0.5), curve)
  return isRectWithin(rectAround(middle, 4, 4), { left: 0, top: 0, right: width, bottom: height })
}
