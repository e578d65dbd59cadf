import { distance, lerpPoint, type Point } from '../../layout/geometry.ts'

/** A convex shape: everything within `radius` of the convex hull of `points`. */
export interface Hull {
  readonly points: readonly Point[]
  readonly radius: number
}

/** A member's center, and further points that its outline should cover, such as those of the text below it. */
export interface Body {
  readonly center: Point
  readonly extras: readonly Point[]
}

/** Convex parts that together enclose exactly the members of a set, and the curves that join them. */
export interface Outline {
  readonly parts: readonly Hull[]
  readonly bridges: readonly (readonly [from: Point, via: Point, to: Point])[]
}

const DIRECTION_COUNT = 96
/** The hull's farthest points in these directions are its corners, so no separate algorithm has to find them. */
const DIRECTIONS = Array.from({ length: DIRECTION_COUNT }, (_, i) => {
  const angle = (2 * Math.PI * i) / DIRECTION_COUNT
  return { x: Math.cos(angle), y: Math.sin(angle) }
})

const dot = (a: Point, b: Point): number => a.x * b.x + a.y * b.y
const move = (from: Point, { x, y }: Point, by: number): Point => ({ x: from.x + x * by, y: from.y + y * by })
const moveTowards = (from: Point, to: Point, by: number): Point => lerpPoint(from, to, by / (distance(from, to) || 1))

/** Returns the point of the hull's edge that is farthest in a direction. */
export function getEdgePoint({ points, radius }: Hull, direction: Point): Point {
  const farthest = points.reduce((a, b) => (dot(b, direction) > dot(a, direction) ? b : a))
  return move(farthest, direction, radius)
}

export const getEdge = (hull: Hull): readonly Point[] => DIRECTIONS.map((direction) => getEdgePoint(hull, direction))

/** Returns a function for the distance of a point from the hull's edge, which is negative inside. */
export function measureFrom(hull: Hull): (point: Point) => number {
  const limits = DIRECTIONS.map((direction) => ({ direction, limit: dot(getEdgePoint(hull, direction), direction) }))
  return (point) =>
    limits.reduce((most, { direction, limit }) => Math.max(most, dot(point, direction) - limit), -Infinity)
}

/**
 * Outlines the `members` with `padding`, but none of the `outsiders`. All have the radius `radius`. The outline has
 * several parts if a single convex shape would touch an outsider.
 */
export function outlineMembers(
  members: readonly Body[],
  outsiders: readonly Point[],
  radius: number,
  padding: number,
): Outline {
  const getGap = (hull: Hull) => Math.min(...outsiders.map(measureFrom(hull))) - radius
  // A member that is close to an outsider gives up its extras first, and then its padding.
  const singles = members.map(({ center, extras }): Hull => {
    const points = getGap({ points: [center, ...extras], radius }) >= 0 ? [center, ...extras] : [center]
    return { points, radius: radius + Math.max(MIN_PADDING_PX, Math.min(padding, getGap({ points, radius }))) }
  })
  const isClear = (hull: Hull) => getGap(hull) > -MIN_PADDING_PX - 1
  const whole = singles.length > 0 ? merge(singles) : undefined
  // One part with less padding is clearer than several parts.
  const tight = whole && {
    ...whole,
    radius: Math.max(radius + MIN_PADDING_PX, whole.radius + Math.min(0, getGap(whole))),
  }
  const parts = tight && isClear(tight) ? [tight] : mergeWhile(singles, isClear)
  return { parts, bridges: parts.slice(1).map((part, i) => findBridge(parts.slice(0, i + 1), part, outsiders, radius)) }
}

const MIN_PADDING_PX = 2

const merge = (hulls: readonly Hull[]): Hull => ({
  points: hulls.flatMap(({ points }) => points),
  radius: Math.min(...hulls.map(({ radius }) => radius)),
})

function mergeWhile(hulls: readonly Hull[], isClear: (hull: Hull) => boolean): readonly Hull[] {
  const parts: Hull[] = []
  for (const hull of hulls) {
    const partner = parts.find((part) => isClear(merge([part, hull])))
    if (partner) parts[parts.indexOf(partner)] = merge([partner, hull])
    else parts.push(hull)
  }
  return parts
}

/** How far a bridge may bend to either side, in multiples of the outline's radius. */
const BENDS = [0, 2.5, -2.5, 3.5, -3.5, 4.5, -4.5]

/** Joins `part` to the nearest of the `earlier` parts, with the straightest curve that passes the outsiders. */
function findBridge(
  earlier: readonly Hull[],
  part: Hull,
  outsiders: readonly Point[],
  radius: number,
): Outline['bridges'][number] {
  const { a, b, other } = earlier
    .flatMap((hull) => hull.points.flatMap((from) => part.points.map((to) => ({ a: from, b: to, other: hull }))))
    .reduce((best, pair) => (getBridgeCost(pair) < getBridgeCost(best) ? pair : best))
  const length = distance(a, b) || 1
  const upwards = { x: ((b.y - a.y) / length) * Math.sign(b.x - a.x || 1), y: -Math.abs(b.x - a.x) / length }
  const curves = BENDS.map((bend) => {
    const via = move(lerpPoint(a, b, 0.5), upwards, bend * part.radius)
    return [moveTowards(a, via, other.radius), via, moveTowards(b, via, part.radius)] as const
  })
  const passes = ([from, via, to]: (typeof curves)[number]) =>
    [0.1, 0.2, 0.35, 0.5, 0.65, 0.8, 0.9].every((t) => {
      const point = lerpPoint(lerpPoint(from, via, t), lerpPoint(via, to, t), t)
      return outsiders.every((outsider) => distance(outsider, point) > radius * 1.2)
    })
  return curves.find(passes) ?? [moveTowards(a, b, other.radius), lerpPoint(a, b, 0.5), moveTowards(b, a, part.radius)]
}

/** Prefers the upper points, so that a bridge starts at a member and not at the text below it. */
const getBridgeCost = ({ a, b }: { a: Point; b: Point }): number => distance(a, b) + a.y + b.y
