import { useMemo, useRef, useState, type CSSProperties, type PointerEvent } from 'react'
import type { Micros } from '../../../core/engine/protocol.ts'
import {
  findEventAtPoint,
  getColumnX,
  type SpaceTimeCoordinates,
} from '../../../view-model/scene/spacetime/coordinates.ts'
import { useStableCallback } from '../../hooks/useStableCallback.ts'
import { useIsLargeTextMode } from '../../state/selectors/layout.ts'
import { useElementSize } from '../pane/useAxisZoom.ts'
import { usePlayheadEffect } from '../usePlayheadEffect.ts'
import { DiagramLayers, type ChartProps } from './DiagramLayers.tsx'
import { LaneNames } from './LaneNames.tsx'
import { getColumnSizes } from './sizes.ts'
import '../pane/pane.css'

/** The width that is drawn on each side of the view, so that scrolling shows no blank area. */
const OVERSCAN_PX = 400
const HIT_RADIUS_PX = { mouse: 9, finger: 22 }

/** The space-time diagram in columns by causality. It scrolls to keep the playhead's column in view. */
export function ColumnChart(props: ChartProps) {
  const { player, model, onSelect, onHover } = props
  const { lanes, columns } = model
  const pane = useRef<HTMLFieldSetElement>(null)
  const view = useElementSize(pane)
  const { fontSize, labelWidth, scale, laneSpacing, firstLaneY, height } = getColumnSizes(
    model,
    view,
    useIsLargeTextMode(),
  )
  const visibleWidth = Math.max(0, view.width - labelWidth)
  const [scrollLeft, setScrollLeft] = useState(0)
  const [columnCount, setColumnCount] = useState(0)
  const width = Math.max(visibleWidth, Math.ceil(columns.startOf(columnCount) * scale) + fontSize)
  const coords = useMemo<SpaceTimeCoordinates>(
    () => ({
      scale,
      columns,
      lanes,
      laneSpacing,
      firstLaneY,
      height,
      left: Math.max(0, scrollLeft - OVERSCAN_PX),
      right: Math.min(width, scrollLeft + visibleWidth + OVERSCAN_PX),
      repeatLabelX: scrollLeft,
      labelRight: Math.min(width, scrollLeft + visibleWidth),
    }),
    [scale, columns, lanes, laneSpacing, firstLaneY, height, scrollLeft, width, visibleWidth],
  )

  const reveal = useStableCallback((at: Micros) => {
    const index = columns.columnAt(at)
    const now = pane.current?.scrollLeft ?? 0
    const end = getColumnX(coords, index + 1)
    if (getColumnX(coords, Math.max(0, index - 1)) >= now && end <= now + visibleWidth + fontSize) return
    pane.current?.scrollTo({ left: Math.max(0, end - visibleWidth + fontSize), behavior: 'instant' })
  })
  const followed = useRef('')
  usePlayheadEffect(() => {
    const { at } = player.getState()
    setColumnCount(columns.columns.length)
    // The user may scroll away until the playhead enters another column.
    const key = `${columns.columnAt(at)} ${width}`
    if (key !== followed.current) reveal(at)
    followed.current = key
  })

  const hitTest = ({ currentTarget, clientX, clientY, pointerType }: PointerEvent<HTMLElement>) => {
    const { left, top } = currentTarget.getBoundingClientRect()
    const radius = pointerType === 'mouse' ? HIT_RADIUS_PX.mouse : HIT_RADIUS_PX.finger
    const point = { x: clientX - left, y: clientY - top }
    return findEventAtPoint(model, coords, player.getState().at, point, radius)
  }
  return (
    <div
      className="chart"
      style={{ '--names-width': `${labelWidth}px`, '--lane-text': `${fontSize}px` } as CSSProperties}
    >
      <fieldset
        ref={pane}
        aria-label="Space-time diagram of the messages between nodes"
        className="chart-pane column-pane"
        onScroll={({ currentTarget }) => setScrollLeft(currentTarget.scrollLeft)}
      >
        <LaneNames {...{ model, coords, height }} />
        <div
          className="chart-lane spacetime-lane"
          style={{ width, height }}
          onPointerUp={(event) => event.target instanceof HTMLCanvasElement && onSelect(hitTest(event))}
          onPointerMove={(event) => event.pointerType === 'mouse' && onHover(hitTest(event))}
          onPointerLeave={() => onHover(undefined)}
        >
          <DiagramLayers {...props} {...{ coords, fontSize, reveal }} />
        </div>
      </fieldset>
    </div>
  )
}
