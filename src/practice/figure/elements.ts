import { getCrossArms, nodeLooks } from '#visualizer/scene/nodes/node-look.ts'
import {
  type FigureLayoutMode,
  estimateTextWidthPt,
  type FigurePoint,
  type FigureShape,
  type CircleShape,
  type RectShape,
  type TextShape,
} from './figure.ts'

export type FigureLabelStyle = Omit<TextShape, 'type' | 'at' | 'text'>

export const drawFigureLabel = (at: FigurePoint, text: string, style: FigureLabelStyle = {}): TextShape => ({
  type: 'text',
  at,
  text,
  ...style,
})

export const measureWidestLabelPt = (texts: readonly string[], size?: number): number =>
  texts.reduce((widest, text) => Math.max(widest, estimateTextWidthPt(text, size)), 0)

const COLUMN_GAP_PT = 14

/** Draws a table with a rule below its first row. `getStyle` gets a cell's row and column, and the header is row 0. */
export function drawRuledTable(
  rows: readonly (readonly string[])[],
  [left, top]: FigurePoint,
  rowHeight: number,
  getStyle: (row: number, column: number) => FigureLabelStyle = () => ({}),
) {
  const ruleY = top + rowHeight
  let right = left
  // Each column has its own part of the rule, so that more columns change no earlier shape.
  const shapes = (rows[0] ?? []).flatMap((_, column): FigureShape[] => {
    const texts = rows.map((row) => row[column] ?? '')
    const start = right
    right += measureWidestLabelPt(texts) + COLUMN_GAP_PT
    const x = (start + right) / 2
    return [
      {
        type: 'line',
        points: [
          [start, ruleY],
          [right, ruleY],
        ],
        tone: 'muted',
      },
      ...texts.map((text, row) =>
        drawFigureLabel(
          [x, top + (row + 0.5) * rowHeight],
          text,
          row === 0 ? { tone: 'muted' } : getStyle(row, column),
        ),
      ),
    ]
  })
  return { shapes, right, bottom: top + rows.length * rowHeight }
}

type TargetStyle = Pick<TextShape, 'tone' | 'isBold' | 'target'>

/** Returns a function that makes a shape selectable, and highlights it while it is selected. Print has no targets. */
export const createTargetStyler =
  (layout: FigureLayoutMode, selectedId: string | undefined) =>
  (id: string, label: string, isDraggable = true): TargetStyle => {
    if (layout === 'print') return {}
    const isPressed = id === selectedId
    return { target: { id, label, isPressed, isDraggable }, ...(isPressed && { tone: 'selected', isBold: true }) }
  }

/** Draws the outline of a node, with the mark of its look. In a box, the arms of a cross are at the corners. */
export function drawNodeOutline(shape: CircleShape | RectShape): FigureShape[] {
  const { mark } = nodeLooks[shape.look ?? 'plain']
  if (mark !== 'cross') return [mark === 'dashes' ? { ...shape, isDashed: true } : shape]

  const isCircle = shape.type === 'circle'
  const [halfWidth, halfHeight] = isCircle ? [shape.radius, shape.radius] : [shape.width / 2, shape.height / 2]
  const center: FigurePoint = isCircle ? shape.center : [shape.topLeft[0] + halfWidth, shape.topLeft[1] + halfHeight]
  const arms = getCrossArms(isCircle ? 1 : 1.15, 0.58).map((arm): FigureShape => ({
    type: 'line',
    points: arm.map(({ x, y }) => [center[0] + x * halfWidth, center[1] + y * halfHeight]),
    isBold: true,
  }))
  return [shape, ...arms]
}
