import type { SVGAttributes } from 'react'
import {
  estimateTextWidthPt,
  MIN_FONT_SIZE_PT,
  type FigurePoint,
  type FigureShape,
  type AnswerInputShape,
  type LineShape,
  type RectShape,
  type TextShape,
} from '#practice/figure/figure.ts'

const ARROW_LENGTH_PT = 7
const ARROW_HALF_WIDTH_PT = 2.8
/** 24 px at the smallest scale. */
const MIN_HIT_SIZE_PT = 20

type Box = Pick<RectShape, 'topLeft' | 'width' | 'height'>

const toRectProps = ({ topLeft: [x, y], width, height }: Box) => ({ x, y, width, height, rx: 2 })

const centerBox = ([x, y]: FigurePoint, width: number, height: number): Box => ({
  topLeft: [x - width / 2, y - height / 2],
  width,
  height,
})

export function FigureShapeView({ shape }: { shape: FigureShape }) {
  if (shape.type === 'input')
    return <rect data-tone="muted" {...toRectProps(centerBox(shape.center, shape.width, shape.height))} />
  const style = {
    'data-tone': shape.tone,
    'data-look': shape.tone ? undefined : shape.look,
    'data-bold': shape.isBold || undefined,
  }
  if (shape.type === 'text') {
    const { at, text, anchor = 'middle', size = MIN_FONT_SIZE_PT, isInverted } = shape
    return (
      <text
        {...style}
        data-inverted={isInverted || undefined}
        x={at[0]}
        y={at[1]}
        dy="0.35em"
        textAnchor={anchor}
        fontSize={size}
      >
        {text}
      </text>
    )
  }
  const outline = { ...style, 'data-dashed': shape.isDashed || undefined }
  if (shape.type === 'line') return <g {...outline}>{renderLine(shape)}</g>
  if (shape.fill === 'invisible') return null
  if (shape.type === 'rect') return <rect {...outline} data-fill={shape.fill} {...toRectProps(shape)} />
  return <circle {...outline} data-fill={shape.fill} cx={shape.center[0]} cy={shape.center[1]} r={shape.radius} />
}

function renderLine({ points, hasArrow }: LineShape) {
  const [previous, tip] = points.slice(-2)
  if (!hasArrow || !previous || !tip) return <polyline points={points.join(' ')} />
  const angle = Math.atan2(tip[1] - previous[1], tip[0] - previous[0])
  const fromTip = (back: number, aside: number): FigurePoint => [
    tip[0] - back * Math.cos(angle) - aside * Math.sin(angle),
    tip[1] - back * Math.sin(angle) + aside * Math.cos(angle),
  ]
  const head = [tip, fromTip(ARROW_LENGTH_PT, ARROW_HALF_WIDTH_PT), fromTip(ARROW_LENGTH_PT, -ARROW_HALF_WIDTH_PT)]
  return (
    <>
      <polyline points={[...points.slice(0, -1), fromTip(ARROW_LENGTH_PT - 1, 0)].join(' ')} />
      <polygon points={head.join(' ')} />
    </>
  )
}

function getTextBox({ at: [x, y], text, anchor, size = MIN_FONT_SIZE_PT }: TextShape): Box {
  const width = estimateTextWidthPt(text, size)
  const shift = anchor === 'start' ? width / 2 : anchor === 'end' ? -width / 2 : 0
  return centerBox([x + shift, y], width + 4, size + 4)
}

/** The transparent element that receives the input for a shape. It is never too small to tap. */
export function FigureShapeHitArea({
  shape,
  ...props
}: { shape: Exclude<FigureShape, AnswerInputShape> } & SVGAttributes<Element>) {
  if (shape.type === 'line') return <polyline {...props} points={shape.points.join(' ')} />
  if (shape.type === 'circle') {
    const { center, radius } = shape
    return <circle {...props} cx={center[0]} cy={center[1]} r={Math.max(radius + 2, MIN_HIT_SIZE_PT / 2)} />
  }
  const { topLeft, width, height } = shape.type === 'text' ? getTextBox(shape) : shape
  const center = [topLeft[0] + width / 2, topLeft[1] + height / 2] as const
  const box = centerBox(center, Math.max(width, MIN_HIT_SIZE_PT), Math.max(height, MIN_HIT_SIZE_PT))
  return <rect {...props} {...toRectProps(box)} />
}
