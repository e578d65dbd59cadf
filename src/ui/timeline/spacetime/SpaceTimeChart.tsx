import {
  useDeferredValue,
  useMemo,
  memo,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type CSSProperties,
  type ReactNode,
  type RefObject,
} from 'react'
import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { formatTime, getNodeName } from '../../../view-model/scene/text/format.ts'
import type { SpaceTimeDiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import type { CausalCone } from '../../../view-model/scene/spacetime/causal-cone.ts'
import {
  findEventAtPoint,
  getLaneY,
  type SpaceTimeCoordinates,
} from '../../../view-model/scene/spacetime/coordinates.ts'
import { useMediaQuery } from '../../hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY } from '../../state/actions/inspector.ts'
import { useStableCallback } from '../../hooks/useStableCallback.ts'
import { useIsLargeTextMode } from '../../state/selectors/layout.ts'
import { formatTimeOffset } from '../../../view-model/scene/text/durations.ts'
import { useUiStore } from '../../state/ui-store.ts'
import { usePlayerSelector } from '../../state/usePlayer.ts'
import { lazyComponent } from '../../components/lazy-component.tsx'
import { Button } from '../../components/Button.tsx'
import { navigate } from '../../state/navigation.ts'
import { getFurthestPlayedMoment } from '../furthest-moment.ts'
import { fitRowSpacingToHeight } from '../pane/time-axis.ts'
import { ZoomableTimePane } from '../pane/ZoomableTimePane.tsx'
import { useAxisZoom } from '../pane/useAxisZoom.ts'
import { AtRiskWritesCache } from '../../state/selectors/at-risk-writes.ts'
import { subscribeThrottled } from '../../state/scheduling/throttled-subscription.ts'
import { createPaintInput } from './paint/input.ts'
import { SpaceTimePainter } from './paint/painter.ts'
import { useDiagramPalette } from './paint/palette.ts'
import { EventButtons } from './EventButtons.tsx'
import {
  LARGE_SPACE_TIME_SIZES,
  getLegibleSpaceTimeZoom,
  getMainSpaceTimeDuration,
  getMainSpaceTimeZoom,
  DEFAULT_SPACE_TIME_SIZES,
  withFullSizeLanes,
  withMainSpaceTimeSizes,
} from './sizes.ts'

const CutOverlay = lazyComponent(() => import('./CutOverlay.tsx'), 'CutOverlay')

/** A main picture scrolls only a little at a time, because it is empty to the right of the playhead. */
const MAIN_PICTURE_REVEAL_FRACTION = 0.8

interface SpaceTimeChartProps {
  readonly player: Player
  /** The player's version, which increases on every change except ordinary playback. */
  readonly version: number
  readonly frontierAt: Micros
  readonly modelStep: number
  readonly model: SpaceTimeDiagramModel
  readonly cone: CausalCone | undefined
  readonly fitToWidth: boolean
  readonly selectedNode: NodeId | undefined
  /** Receives the event's trace id, or `undefined` when the selection is cleared. */
  readonly onSelect: (event: number | undefined) => void
  readonly onHover: (event: number | undefined) => void
  readonly children: ReactNode
}

/** The space-time diagram on a canvas, overlaid with buttons for keyboard and screen reader users. */
export function SpaceTimeChart(props: SpaceTimeChartProps) {
  const { player, version, frontierAt, modelStep, model, cone, selectedNode, onSelect, onHover, children } = props
  const { plan, lanes } = model
  const stripSizes = useIsLargeTextMode() ? LARGE_SPACE_TIME_SIZES : DEFAULT_SPACE_TIME_SIZES
  const { diagram: isMain = false, cut } = plan.scenario.stage ?? {}
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  const longestName = Math.max(...lanes.map((node) => getNodeName(plan, node).length))
  const fullSizes = isMain ? withMainSpaceTimeSizes(stripSizes, longestName, isWide) : withFullSizeLanes(stripSizes)
  const sizes = props.fitToWidth ? stripSizes : fullSizes
  const [cutChoice, setCutChoice] = useState<boolean>()
  const hasCut = isMain && !props.fitToWidth && (cutChoice ?? cut !== undefined)
  const [cutStatus, setCutStatus] = useState<HTMLElement | null>(null)
  const isEmbedded = useUiStore((ui) => ui.isEmbedded)
  const [hidesRoutine, setHidesRoutine] = useState(true)
  // A run that is over usually ends with an idle cluster, so show all of it.
  const [isOverview] = useState(player.getState().status === 'ended')
  const span = usePlayerSelector(() => isMain && getMainSpaceTimeDuration(plan, getFurthestPlayedMoment(player).at))
  const time = useAxisZoom(
    [0, plan.endsAt],
    sizes.labelWidth,
    (width) => {
      if (span) return getMainSpaceTimeZoom(plan, width, span, sizes.fontSize)
      return props.fitToWidth || isOverview ? 1 : getLegibleSpaceTimeZoom(plan, width)
    },
    isMain ? MAIN_PICTURE_REVEAL_FRACTION : undefined,
  )
  const { scale, left, right, reveal } = time
  const repeatLabelX = useSettledScrollLeft(time.pane, scale)
  const labelRight = repeatLabelX + time.visibleWidth
  const { laneSpacing, height, preferredHeight } = fitRowSpacingToHeight(sizes, lanes.length, time.view.height)
  // A main picture has a label below its last lane too.
  const aboveFirstLane =
    isMain && !props.fitToWidth
      ? Math.max(laneSpacing - sizes.fontSize * 1.7, sizes.fontSize * 1.7)
      : laneSpacing * 0.64
  const firstLaneY = Math.max(Math.min(Math.round(aboveFirstLane), sizes.fontSize * 2.2), sizes.fontSize + 5)
  const coords = useMemo<SpaceTimeCoordinates>(
    () => ({ scale, left, right, repeatLabelX, labelRight, lanes, laneSpacing, firstLaneY, hidesRoutine }),
    [scale, left, right, repeatLabelX, labelRight, lanes, laneSpacing, firstLaneY, hidesRoutine],
  )

  const selectedAt = cone && model.trace[cone.id]?.at
  const onPick = useStableCallback(onSelect)
  // Deferred so that content for screen readers does not slow down scrubbing.
  const deferredVersion = useDeferredValue(version)
  return (
    <>
      <div className="spacetime-bar">
        {children}
        {!isMain && (
          <label className="spacetime-routine">
            <input
              type="checkbox"
              checked={!hidesRoutine}
              onChange={({ target }) => setHidesRoutine(!target.checked)}
            />
            Heartbeats and acks
          </label>
        )}
        {isMain && !props.fitToWidth && (
          <label className="spacetime-routine">
            <input type="checkbox" checked={hasCut} onChange={({ target }) => setCutChoice(target.checked)} />
            Show a cut
          </label>
        )}
        {!isEmbedded && <Button onClick={() => navigate('/practice/worksheet/#run')}>Open in worksheet</Button>}
      </div>
      {hasCut && <p ref={setCutStatus} className="spacetime-cut" aria-live="polite" />}
      <ZoomableTimePane
        {...{ time, sizes, height, selectedAt }}
        label="Space-time diagram of the messages between nodes"
        hasPlayhead
        formatAt={(at, tickInterval) => formatTime(at, plan, tickInterval)}
        className={isMain ? 'spacetime-lane spacetime-main' : 'spacetime-lane'}
        style={{ '--preferred-height': `${preferredHeight}px` } as CSSProperties}
        rowLabels={<LaneNames {...{ model, coords, height }} selected={selectedNode} />}
        picking={{
          player,
          hitTest: (point, radius) =>
            findEventAtPoint(model, coords, getFurthestPlayedMoment(player).at, point, radius),
          onSelect,
          onHover,
        }}
      >
        <SpaceTimeCanvas
          {...{ player, model, cone, coords, frontierAt, modelStep }}
          height={height - sizes.axisHeight}
          fontSize={sizes.fontSize}
        />
        <EventButtons {...{ player, model, cone, coords, reveal }} version={deferredVersion} onSelect={onPick} />
        {hasCut && <CutOverlay {...{ model, coords }} status={cutStatus} />}
      </ZoomableTimePane>
    </>
  )
}

const SCROLL_SETTLE_MS = 80

/** Returns the pane's scroll position once it has stopped, so that labels can be placed within the visible part. */
function useSettledScrollLeft(pane: RefObject<HTMLElement | null>, scale: number): number {
  const [left, setLeft] = useState(0)
  useEffect(() => {
    const element = pane.current
    if (!element || scale <= 0) return undefined
    let timer = 0
    const onScroll = () => {
      clearTimeout(timer)
      timer = window.setTimeout(() => setLeft(element.scrollLeft), SCROLL_SETTLE_MS)
    }
    // A new scale can reset the position without a scroll event.
    onScroll()
    element.addEventListener('scroll', onScroll, { passive: true })
    return () => {
      clearTimeout(timer)
      element.removeEventListener('scroll', onScroll)
    }
  }, [pane, scale])
  return left
}

interface LaneNamesProps {
  readonly model: SpaceTimeDiagramModel
  readonly coords: SpaceTimeCoordinates
  readonly height: number
  readonly selected: NodeId | undefined
}

function LaneNames({ model, coords, height, selected }: LaneNamesProps) {
  const { lanes, clocks, plan } = model
  const offsets = usePlayerSelector((player) => {
    const { at } = player.getState()
    return lanes.map((node) => clocks.offsetAt(node, at))
  })
  const select = useUiStore((ui) => ui.select)
  const rowHeight = Math.min(coords.laneSpacing, coords.firstLaneY * 2)
  return (
    <ul translate="no" className="chart-names lane-names" aria-label="Nodes" style={{ height }}>
      {lanes.map((node, i) => {
        const offset = offsets[i] ?? 0
        return (
          <li key={node} style={{ top: (getLaneY(coords, node) ?? 0) - rowHeight / 2, height: rowHeight }}>
            <button
              type="button"
              aria-pressed={node === selected}
              onClick={() => select(node === selected ? null : { kind: 'node', id: node })}
            >
              {getNodeName(plan, node)}
              {offset !== 0 && <small className="lane-clock">{formatTimeOffset(offset, plan.protocol)}</small>}
            </button>
          </li>
        )
      })}
    </ul>
  )
}

interface CanvasLayerProps {
  readonly player: Player
  readonly model: SpaceTimeDiagramModel
  readonly cone: CausalCone | undefined
  readonly coords: SpaceTimeCoordinates
  readonly height: number
  readonly fontSize: number
  /** The furthest time that playback has reached. Passed, like `modelStep`, only to trigger a repaint. */
  readonly frontierAt: Micros
  readonly modelStep: number
}

/** Minimum time between paints during playback. The playhead still moves on every frame. */
const PAINT_INTERVAL_MS = 45

/** The diagram's canvas. Repaints fully on each render, and incrementally during playback. */
const SpaceTimeCanvas = memo(function SpaceTimeCanvas(props: CanvasLayerProps) {
  const { player, model, cone, coords, height, fontSize } = props
  const canvas = useRef<HTMLCanvasElement>(null)
  const painter = useRef<SpaceTimePainter>(null)
  const paintedAt = useRef(0)
  const [atRisk] = useState(() => new AtRiskWritesCache(player, getFurthestPlayedMoment))
  const palette = useDiagramPalette()
  const getInput = () => palette && createPaintInput(player, atRisk, { model, coords, palette, fontSize, cone })
  useLayoutEffect(() => {
    const input = getInput()
    if (!canvas.current || !input || coords.right <= coords.left) return
    painter.current ??= new SpaceTimePainter(canvas.current)
    painter.current.repaint(input, height)
  })
  const onFrame = useStableCallback(() => {
    const now = performance.now()
    if (player.getState().status !== 'playing' || now - paintedAt.current < PAINT_INTERVAL_MS) return
    paintedAt.current = now
    model.advance(getFurthestPlayedMoment(player))
    cone?.grow()
    const input = getInput()
    if (input) painter.current?.update(input)
  })
  useEffect(() => player.onFrame(onFrame), [player, onFrame])
  useEffect(() => subscribeThrottled(player, () => atRisk.refresh()), [player, atRisk])
  const { left, right } = coords
  return <canvas ref={canvas} aria-hidden="true" style={{ left, width: right - left, height }} />
})
