import { useLayoutEffect, useMemo, useRef, useState, type CSSProperties, type ReactNode } from 'react'
import {
  PAGE_WIDTH_PT,
  type Figure,
  type FigureGesture,
  type FigureLayoutMode,
  type AnswerInputShape,
} from '#practice/figure/figure.ts'
import { FigureShapeHitArea, FigureShapeView } from './FigureShapeView.tsx'
import { useFigureGestures, type FigureDrag } from './useFigureGestures.ts'
import './case-figure.css'

/** The smallest scale, in pixels per point. A figure that does not fit at this scale scrolls. */
const MIN_SCALE = 1.25

interface CaseFigureProps {
  /** The accessible name. */
  readonly label: string
  /** Draws the figure in the layout that fits the available width. Called again whenever the function changes. */
  readonly draw: (layout: FigureLayoutMode) => Figure
  /** Without it, the targets are not interactive. */
  readonly onGesture?: ((gesture: FigureGesture, layout: FigureLayoutMode) => void) | undefined
  /** Draws the figure as it would be if the drag ended now. Without a result, a dashed line shows the drag. */
  readonly previewDrag?: (drag: FigureDrag, layout: FigureLayoutMode) => Figure | undefined
  /** Returns the `<input>` or `<select>` for an `input` shape. The figure positions and styles it. */
  readonly renderInput?: (shape: AnswerInputShape) => ReactNode
  /** May set `--figure-max-height`, the height to which the wide layout grows. The default is 60dvh. */
  readonly className?: string
}

/** Draws a figure in the site's theme, and reports pointer and keyboard input on its targets as gestures. */
export function InteractiveFigure({ className = '', ...props }: CaseFigureProps) {
  const frame = useRef<HTMLDivElement>(null)
  const [layout, setLayout] = useState<FigureLayoutMode>()
  useLayoutEffect(() => {
    const element = frame.current
    if (!element) return undefined
    const measure = () => setLayout(element.offsetWidth < PAGE_WIDTH_PT * MIN_SCALE ? 'narrow' : 'wide')
    const observer = new ResizeObserver(measure)
    observer.observe(element)
    measure()
    return () => observer.disconnect()
  }, [])
  return (
    <div ref={frame} className={`case-figure ${className}`} data-layout={layout}>
      {layout && <FigureCanvas {...props} layout={layout} />}
    </div>
  )
}

function FigureCanvas(props: CaseFigureProps & { readonly layout: FigureLayoutMode }) {
  const { label, draw, onGesture, previewDrag, renderInput, layout } = props
  const figure = useMemo(() => draw(layout), [draw, layout])
  const { width, height, shapes } = figure
  const { drag, svgProps, getTargetProps } = useFigureGestures((gesture) => onGesture?.(gesture, layout))
  const preview = drag && previewDrag?.(drag, layout)
  const targets = onGesture ? shapes.flatMap((shape) => (shape.type !== 'input' && shape.target ? [shape] : [])) : []
  const size = { '--width': width, '--height': height, '--min-scale': MIN_SCALE } as CSSProperties
  const notice = figure.notice && <p className="sticky start-0 p-2 text-center text-14 text-muted">{figure.notice}</p>
  if (shapes.length === 0) return notice
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex, jsx-a11y/prefer-tag-over-role -- it must scroll by keyboard
    <div className="case-figure-scroller" role="group" aria-label={label} tabIndex={targets.length > 0 ? undefined : 0}>
      {notice}
      <div translate="no" className="case-figure-canvas" style={size}>
        <svg viewBox={`0 0 ${width} ${height}`} data-dragging={drag && ''} {...svgProps}>
          <g className="case-figure-shapes">
            {(preview ?? figure).shapes.map((shape, index) => (
              // oxlint-disable-next-line react/no-array-index-key -- shapes have no identity and no state
              <FigureShapeView key={index} shape={shape} />
            ))}
            {drag && !preview && (
              <FigureShapeView
                shape={{ type: 'line', points: [drag.from, drag.to], isDashed: true, tone: 'selected' }}
              />
            )}
          </g>
          {/* The hit areas ignore the preview, so that they do not move under the pointer. */}
          {targets.map(
            (shape) =>
              shape.target && (
                <FigureShapeHitArea key={shape.target.id} shape={shape} {...getTargetProps(shape.target)} />
              ),
          )}
        </svg>
        {shapes.map(
          (shape) =>
            shape.type === 'input' &&
            renderInput && (
              <div key={shape.field} className="case-figure-input" data-tone={shape.tone} style={place(shape, figure)}>
                {renderInput(shape)}
              </div>
            ),
        )}
      </div>
    </div>
  )
}

const place = ({ center: [x, y], width, height }: AnswerInputShape, figure: Figure): CSSProperties => ({
  left: `${(100 * x) / figure.width}%`,
  top: `${(100 * y) / figure.height}%`,
  width: `${(100 * width) / figure.width}%`,
  height: `${(100 * height) / figure.height}%`,
})
