import type { RingArrow } from '#engine/simulator/protocol/figures/ring.ts'
import { distance, lerpPoint, type Point } from '../../layout/geometry.ts'
import type { FigureCanvas, Mark, Tone } from '../figure.ts'
import type { LabelPlacer } from '../label-placer.ts'
import { drawArrow } from '../marks.ts'
import type { Circle } from './circle.ts'

/** `bend` is how far the arrow's middle moves toward the ring's center, in node radii. */
const STYLES = {
  hop: { strokePx: 3.5, bend: 0 },
  finger: { strokePx: 1.5, bend: 0.8 },
  successor: { strokePx: 2, bend: 1.5 },
  predecessor: { strokePx: 2, bend: 2.9 },
}
/** The bend between close neighbors, where a straight arrow would be too short to see. */
const NEIGHBOR_BEND = 0.8
/** The fractions of an arrow's length at which its label is tried. */
const LABEL_FRACTIONS = [0.5, 0.62, 0.38, 0.74, 0.26, 0.85]

/** An arrow as a quadratic curve. `normal` is the unit normal on the side to which it bends. */
interface ArrowCurve extends Record<'from' | 'via' | 'to' | 'normal', Point> {
  readonly arrow: RingArrow
}

const shift = ({ x, y }: Point, direction: Point, px: number): Point => ({
  x: x + direction.x * px,
  y: y + direction.y * px,
})

const getCurvePoint = ({ from, via, to }: ArrowCurve, fraction: number): Point =>
  lerpPoint(lerpPoint(from, via, fraction), lerpPoint(via, to, fraction), fraction)

export const toPolyline = (curve: ArrowCurve): readonly Point[] =>
  [0, 0.2, 0.4, 0.6, 0.8, 1].map((fraction) => getCurvePoint(curve, fraction))

const moveToward = (from: Point, to: Point, px: number): Point => lerpPoint(from, to, px / (distance(from, to) || 1))

function getTone({ as, isPending }: RingArrow): Tone {
  if (as === 'hop') return 'accent'
  if (as === 'finger') return 'muted'
  return isPending ? 'warning' : 'committed'
}

/** Routes an arrow across the ring. Returns nothing if one of its nodes is not drawn. */
export function routeArrow(
  arrow: RingArrow,
  circle: Circle,
  { positions, sizes }: FigureCanvas,
): readonly ArrowCurve[] {
  const a = positions.get(arrow.from)
  const b = positions.get(arrow.to)
  if (!a || !b || a === b) return []
  const { radius, small } = sizes
  const length = distance(a, b)
  const middle = lerpPoint(a, b, 0.5)
  const isShort = length < 2 * radius + 4 * small
  const isCenterOnRight = (a.y - b.y) * (circle.x - middle.x) + (b.x - a.x) * (circle.y - middle.y) > -length
  // Between close neighbors, only one pointer fits inside the ring.
  const side = isCenterOnRight === (isShort && arrow.as === 'predecessor') ? -1 : 1
  const normal = { x: (side * (a.y - b.y)) / length, y: (side * (b.x - a.x)) / length }
  const bendPx = (isShort ? NEIGHBOR_BEND : STYLES[arrow.as].bend) * Math.max(radius, small)
  const via = shift(middle, normal, 2 * Math.min(bendPx, circle.radius / 2))
  return [{ arrow, via, normal, from: moveToward(a, via, radius + 2), to: moveToward(b, via, radius + 3) }]
}

export function drawCurve(curve: ArrowCurve, { sizes }: FigureCanvas): readonly Mark[] {
  const { arrow } = curve
  const strokePx = STYLES[arrow.as].strokePx * Math.min(1, 0.4 + sizes.radius / 40)
  return drawArrow(curve, { tone: getTone(arrow), isDashed: arrow.isPending || arrow.as === 'finger', strokePx })
}

export function labelCurve(
  curve: ArrowCurve,
  { sizes, textWidth }: FigureCanvas,
  placeLabel: LabelPlacer,
): readonly Mark[] {
  const { arrow, normal } = curve
  const clearance =
    6 + (Math.abs(normal.x) * textWidth(arrow.label, sizes.small) + Math.abs(normal.y) * sizes.small) / 2
  const candidates = [clearance, -clearance].flatMap((px) =>
    LABEL_FRACTIONS.map((fraction) => shift(getCurvePoint(curve, fraction), normal, px)),
  )
  return placeLabel({ text: arrow.label, tone: getTone(arrow), isBold: arrow.as !== 'finger' }, ...candidates)
}
