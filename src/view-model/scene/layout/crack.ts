import { meeting, touches, type Point, type Rect } from './geometry.ts'
import type { Separator } from './separate.ts'

/** A crack through the stage, as the points of a jagged line. */
export type CrackPath = readonly Point[]

export const isCracked = (rect: Rect, faults: readonly CrackPath[]): boolean =>
  faults.some((fault) => fault.slice(1).some((to, i) => touches(rect, fault[i] ?? to, to)))

/** How far each tooth stands out, as shares: irregular, and always the same. */
const TEETH = [0.9, -0.55, 0.75, -0.95, 0.5, -0.7, 1, -0.6, 0.8, -1, 0.65, -0.8, 0.95, -0.5, 0.7, -0.9]

/** No tooth stands out farther. */
export const depthOf = (unit: number): number => 17 * Math.max(unit, 0.7)

/**
 * The crack along a straight line, between two places on it, both as ways along the line. Its teeth depend on where they are alone: two
 * pieces of one crack fit together.
 */
export function faultAlong({ normal, at }: Separator, from: number, to: number, unit: number): CrackPath {
  const tooth = Math.max(40 * unit, 26)
  const depth = depthOf(unit)
  const shift = (place: number): number => {
    const [before, after] = [Math.floor(place), Math.ceil(place)]
    return toothAt(before) + (toothAt(after) - toothAt(before)) * (place - before)
  }
  const places = [from / tooth]
  for (let i = Math.floor(from / tooth) + 1; i < to / tooth; i++) places.push(i)
  places.push(to / tooth)
  return places.map((place) => {
    const out = at + shift(place) * depth
    const way = place * tooth
    return { x: normal.x * out - normal.y * way, y: normal.y * out + normal.x * way }
  })
}

export const toothAt = (place: number): number => TEETH[((place % TEETH.length) + TEETH.length) % TEETH.length] ?? 0

/** How far along a separator's line a point is. */
export const wayAlong = ({ normal }: Separator, { x, y }: Point): number => y * normal.x - x * normal.y

/** The share of a → b at which it meets the first of these cracks. */
export function crossing(a: Point, b: Point, faults: readonly CrackPath[]): number | undefined {
  let first: number | undefined
  for (const fault of faults) {
    for (let i = 1; i < fault.length; i++) {
      const [c, d] = [fault[i - 1], fault[i]]
      const share = c && d && meeting(a, b, c, d)
      if (share !== undefined && (first === undefined || share < first)) first = share
    }
  }
  return first
}
