import type { FigurePoint } from '#practice/figure/figure.ts'

/** A rectangle, given by its centre and half of its width and height. */
export interface CenteredBox {
  readonly center: FigurePoint
  readonly half: FigurePoint
}

/** The outline of an event, at which arrows start and end. */
export interface DiagramEventOutline extends CenteredBox {
  readonly isRound: boolean
}

/** The overlap tests that a drawing has left. Without any, arrows and labels go to their default positions. */
export interface LayoutBudget {
  steps: number
}

const CURVE_SEGMENTS = 16
const BENDS_PT = [0, 16, -16, 28, -28, 42, -42, 58, -58]

const interpolate = (a: FigurePoint, b: FigurePoint, t: number): FigurePoint => [
  a[0] + (b[0] - a[0]) * t,
  a[1] + (b[1] - a[1]) * t,
]

export const growBox = ({ center, half }: CenteredBox, by: number): CenteredBox => ({
  center,
  half: [half[0] + by, half[1] + by],
})

export const doBoxesOverlap = (a: CenteredBox, b: CenteredBox): boolean =>
  Math.abs(a.center[0] - b.center[0]) < a.half[0] + b.half[0] &&
  Math.abs(a.center[1] - b.center[1]) < a.half[1] + b.half[1]

export function doesSegmentCrossBox(a: FigurePoint, b: FigurePoint, { center, half }: CenteredBox): boolean {
  const dx = (b[0] - a[0]) / 2
  const dy = (b[1] - a[1]) / 2
  const x = a[0] + dx - center[0]
  const y = a[1] + dy - center[1]
  return (
    Math.abs(x) < half[0] + Math.abs(dx) &&
    Math.abs(y) < half[1] + Math.abs(dy) &&
    Math.abs(x * dy - y * dx) < half[0] * Math.abs(dy) + half[1] * Math.abs(dx)
  )
}

const doesLineCrossBox = (points: readonly FigurePoint[], box: CenteredBox): boolean =>
  points.some((point, i) => i > 0 && doesSegmentCrossBox(points[i - 1] ?? point, point, box))

export interface ArrowRoute {
  readonly points: readonly FigurePoint[]
  /** A unit vector across the arrow. */
  readonly normal: FigurePoint
  /** Returns the point at a fraction of the visible length. */
  readonly pointAt: (fraction: number) => FigurePoint
}

/** Returns an arrow between two outlines. It bends only if it must, or if it would run through an obstacle. */
export function routeArrow(
  from: DiagramEventOutline,
  to: DiagramEventOutline,
  obstacles: readonly CenteredBox[],
  mustBend: boolean,
  budget: LayoutBudget = { steps: Infinity },
): ArrowRoute {
  const a = from.center
  const b = to.center
  const length = Math.hypot(b[0] - a[0], b[1] - a[1]) || 1
  const normal: FigurePoint = [(b[1] - a[1]) / length, (a[0] - b[0]) / length]
  budget.steps -= obstacles.length
  const nearby = (budget.steps < 0 ? [] : obstacles)
    .filter((box) => box !== from && box !== to && doesSegmentCrossBox(a, b, growBox(box, 34)))
    .map((box) => growBox(box, 3))
  const route = (bend: number): ArrowRoute => {
    const control: FigurePoint = [(a[0] + b[0]) / 2 + normal[0] * bend, (a[1] + b[1]) / 2 + normal[1] * bend]
    const curve = (t: number) => interpolate(interpolate(a, control, t), interpolate(control, b, t), t)
    const findExit = ({ center, half, isRound }: DiagramEventOutline, start: number) => {
      let inside = start
      let outside = 0.5
      for (let i = 0; i < 14; i++) {
        const t = (inside + outside) / 2
        const point = curve(t)
        const x = (point[0] - center[0]) / (half[0] + 1)
        const y = (point[1] - center[1]) / (half[1] + 1)
        if ((isRound ? Math.hypot(x, y) : Math.max(Math.abs(x), Math.abs(y))) < 1) inside = t
        else outside = t
      }
      return outside
    }
    const first = findExit(from, 0)
    const last = findExit(to, 1)
    const pointAt = (fraction: number) => curve(first + (last - first) * fraction)
    // The last segment of a curve is longer, because it carries the arrowhead.
    const neck = Math.max(0.5, 1 - 8 / (length * (last - first) || 1))
    const fractions =
      bend === 0 ? [0] : Array.from({ length: CURVE_SEGMENTS + 1 }, (_, i) => (neck * i) / CURVE_SEGMENTS)
    return { points: [...fractions, 1].map(pointAt), normal, pointAt }
  }
  let best = { hits: Infinity, arrow: route(0) }
  for (const bend of BENDS_PT.slice(mustBend ? 3 : 0)) {
    const arrow = bend === 0 ? best.arrow : route(bend)
    const hits = nearby.filter((box) => doesLineCrossBox(arrow.points, box)).length
    budget.steps -= (nearby.length + 10) * arrow.points.length
    if (hits < best.hits) best = { hits, arrow }
    if (hits === 0) break
  }
  return best.arrow
}
