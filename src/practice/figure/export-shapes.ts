import type { CircleShape, Figure, FigurePoint, FigureShape, LineShape, RectShape, TextShape } from './figure.ts'

/** A solid triangle. */
interface ArrowheadShape {
  readonly type: 'arrowhead'
  readonly points: readonly FigurePoint[]
}

type PrintShape = LineShape | CircleShape | RectShape | TextShape | ArrowheadShape

const ARROWHEAD_LENGTH_PT = 6
const ARROWHEAD_HALF_WIDTH_PT = 2.4

export const getStrokeWidthPt = ({ isBold }: { readonly isBold?: boolean }): number => (isBold ? 1.6 : 0.7)

/** Formats a length with at most two decimals. */
export const formatLengthPt = (length: number): string => String(Math.round(length * 100) / 100)

/** Returns the y of a label's baseline. Renderers disagree on how to centre text vertically, but not on baselines. */
export const getTextBaselinePt = (centerY: number, size: number): number => centerY + 0.34 * size

/** Splits an arrow into its head and a line that ends inside the head. */
function splitArrow(line: LineShape): PrintShape[] {
  const [from, tip] = line.points.slice(-2)
  if (!from || !tip) return [line]
  const length = Math.hypot(tip[0] - from[0], tip[1] - from[1]) || 1
  const dx = (tip[0] - from[0]) / length
  const dy = (tip[1] - from[1]) / length
  const offset = (back: number, side: number): FigurePoint => [
    tip[0] - back * dx - side * dy,
    tip[1] - back * dy + side * dx,
  ]
  return [
    { ...line, points: line.points.with(line.points.length - 1, offset(Math.min(length, ARROWHEAD_LENGTH_PT / 2), 0)) },
    {
      type: 'arrowhead',
      points: [
        tip,
        offset(ARROWHEAD_LENGTH_PT, ARROWHEAD_HALF_WIDTH_PT),
        offset(ARROWHEAD_LENGTH_PT, -ARROWHEAD_HALF_WIDTH_PT),
      ],
    },
  ]
}

function toPrintShapes(shape: FigureShape): PrintShape[] {
  if (shape.type === 'line') return shape.hasArrow ? splitArrow(shape) : [shape]
  if (shape.type === 'text') return [shape]
  if (shape.type !== 'input') return shape.fill === 'invisible' ? [] : [shape]
  const { center, width, height } = shape
  return [{ type: 'rect', topLeft: [center[0] - width / 2, center[1] - height / 2], width, height }]
}

/** Returns the shapes that the exports draw: arrowheads are triangles, inputs are empty boxes, and nothing is invisible. */
export const getExportShapes = (figure: Figure): PrintShape[] => figure.shapes.flatMap(toPrintShapes)
