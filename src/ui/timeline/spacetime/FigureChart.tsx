import { useLayoutEffect, useMemo, useRef, useState, type CSSProperties, type PointerEvent } from 'react'
import type { Micros } from '#core/engine/protocol.ts'
import { getAddedInterventions } from '#core/engine/scenario/user-edits.ts'
import { getPlacedFault } from '#runtime/player/session.ts'
import { isOutcomeHidden } from '#runtime/player/spoilers.ts'
import { findEventAtPoint, getTimeX } from '#view-model/scene/spacetime/coordinates.ts'
import { getPreviewDiagram, hasPreview } from '#view-model/scene/spacetime/diagram-model.ts'
import { findEvidence, fitEvidence, revealEvidence } from '#view-model/scene/spacetime/evidence.ts'
import {
  DEFAULT_EXTENT,
  getFollowedLeft,
  keepInView,
  layOutDiagram,
  measureDiagram,
  scrollDiagram,
  type DiagramExtent,
} from '#view-model/scene/spacetime/figure-layout.ts'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { useStableCallback } from '#ui/hooks/useStableCallback.ts'
import { findConflicts } from '#ui/stage/draw/annotations/violation-line.ts'
import { useIsLargeTextMode, useMinFontPx } from '#ui/state/selectors/layout.ts'
import { usePlayerSelector } from '#ui/state/usePlayer.ts'
import { useDragStore } from '../drag/store.ts'
import { getDrawnMoment } from '../furthest-moment.ts'
import { useElementSize } from '../pane/useAxisZoom.ts'
import { usePlayheadEffect } from '../usePlayheadEffect.ts'
import { DiagramLayers, type ChartProps } from './DiagramLayers.tsx'
import { LaneNames } from './LaneNames.tsx'
import { getLocalPoint } from '#ui/browser/page-scale.ts'
import { interventionStartsFault } from '#core/checkers/learner-edits.ts'
import { useIsPointerResting } from '../drag/useIsPointerResting.ts'
import '../pane/pane.css'

const CutOverlay = lazyComponent(() => import('./CutOverlay.tsx'), 'CutOverlay')

const HIT_RADIUS_PX = { mouse: 9, finger: 22 }
const LARGE_TEXT_SCALE = 1.3

interface FigureChartProps extends ChartProps {
  readonly isCausal: boolean
  /** The element that says whether the cut is consistent. Without it, there is no cut. */
  readonly cutStatus: HTMLElement | null
}

/** Most faults make a run at most this much longer. */
const ROOM_FOR_FAULTS = 1.6

/** Zooms out once, when a fault has made the run longer than its opening. */
function useRoomForFaults(opening: DiagramExtent, { plan, columns }: ChartProps['model']): DiagramExtent {
  const hasFault = useMemo(() => getAddedInterventions(plan).some(interventionStartsFault), [plan])
  const [wasZoomedOut, setZoomedOut] = useState(false)
  const isZoomedOut = hasFault && (wasZoomedOut || columns.width > opening.columns)
  if (isZoomedOut !== wasZoomedOut) setZoomedOut(isZoomedOut)

  return useMemo(
    () => (isZoomedOut ? { ...opening, columns: opening.columns * ROOM_FOR_FAULTS } : opening),
    [opening, isZoomedOut],
  )
}

/** Returns the events that show the latest violation, unless that precedes the fault that the user has placed. */
function useEvidence({ player, model, modelStep }: ChartProps) {
  const { ids, at } = usePlayerSelector(() => {
    const [latest] = isOutcomeHidden(player) ? [] : findConflicts(player.run(), player.getState().moment)
    const isOfPlacedFault = latest && latest.at >= (getPlacedFault(player.session())?.at ?? 0)
    return isOfPlacedFault ? latest : { ids: [], at: 0 }
  })
  const key = ids.join()
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- the model adds events as it advances
  return useMemo(() => findEvidence(model, ids, at), [model, modelStep, key, at])
}

/** Nothing may move under the pointer, so a new extent waits while the figure is held. */
function useSteadyExtent(wanted: DiagramExtent, isHeld: boolean): DiagramExtent {
  const [extent, setExtent] = useState(wanted)
  if (!isHeld && (wanted.columns !== extent.columns || wanted.span !== extent.span)) setExtent(wanted)
  return extent
}

/** The space-time diagram as a figure, in columns or in real time. It fits the run, and scrolls to its latest events. */
export function FigureChart(props: FigureChartProps) {
  const { player, model, isCausal, hidesRoutine, cutStatus, onSelect, onHover } = props
  const { timeline, plan } = player.run()
  const { stage } = plan.scenario
  const pane = useRef<HTMLFieldSetElement>(null)
  const { width, height } = useElementSize(pane)
  const minFontPx = useMinFontPx()
  // On a slide, even larger text would leave no room for labels between the lanes.
  const scale = useIsLargeTextMode() && !minFontPx ? LARGE_TEXT_SCALE : 1
  const [opening] = useState(() => (stage?.diagram ? measureDiagram(getPreviewDiagram(timeline)) : DEFAULT_EXTENT))
  const isDragging = useDragStore(({ drag }) => drag !== undefined)
  const placed = getPlacedFault(player.session())
  const evidence = useEvidence(props)
  // The user may want to drag the fault on, so only a violation moves it away from the pointer.
  const isResting = useIsPointerResting() && placed !== undefined
  const isHeld = isDragging || (isResting && evidence.length === 0)
  const layOut = (size: DiagramExtent) =>
    layOutDiagram(model, size, { width, height, scale, minFontPx, isCausal, hidesRoutine })
  const extent = useSteadyExtent(fitEvidence(evidence, useRoomForFaults(opening, model), layOut), isHeld)
  const layout = useMemo(
    () => layOut(extent),
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the model adds lanes as it advances
    [model, model.lanes, extent, width, height, scale, minFontPx, isCausal, hidesRoutine],
  )
  const { fontSize, namesWidth } = layout
  // A selection fades the arrows of concurrent events, which would look the same.
  const preview = hasPreview(plan) && !props.cone ? getPreviewDiagram(timeline) : undefined

  // The user may scroll back until the figure moves on.
  const [followedLeft, setFollowedLeft] = useState(0)
  const [scrollLeft, setScrollLeft] = useState(0)
  usePlayheadEffect(() =>
    setFollowedLeft(width > 0 ? getFollowedLeft(model, layout.coords, getDrawnMoment(player, true).at) : 0),
  )
  // A goal's run is drawn beyond the playhead.
  const now = player.getState().at
  const isAhead = getDrawnMoment(player, true).at > now
  const scroll = useStableCallback(() => {
    // Nothing may move under the pointer.
    if (isHeld) return
    const faultX = placed && getTimeX(layout.coords, placed.at)
    const nearFault = faultX === undefined ? undefined : keepInView(faultX, scrollLeft, followedLeft, layout.coords)
    const restingLeft = isAhead
      ? keepInView(getTimeX(layout.coords, now), 0, followedLeft, layout.coords)
      : followedLeft
    const left = nearFault === undefined ? restingLeft : revealEvidence(evidence, nearFault, followedLeft, layout)
    pane.current?.scrollTo({ left, behavior: 'instant' })
    setScrollLeft(left)
  })
  useLayoutEffect(scroll, [scroll, followedLeft, isAhead, placed, isHeld, extent, evidence.at(-1)?.id])
  const coords = useMemo(() => scrollDiagram(layout.coords, scrollLeft), [layout, scrollLeft])
  const reveal = useStableCallback((at: Micros) => {
    const x = getTimeX(coords, at)
    if (x < coords.left || x > coords.right) pane.current?.scrollTo({ left: x - fontSize * 4, behavior: 'instant' })
  })

  const hitTest = (event: PointerEvent<HTMLElement>) => {
    const radius = event.pointerType === 'mouse' ? HIT_RADIUS_PX.mouse : HIT_RADIUS_PX.finger
    const point = getLocalPoint(event, event.currentTarget)
    return findEventAtPoint(model, coords, getDrawnMoment(player, true).at, point, radius)
  }
  return (
    <div
      className="chart"
      style={{ '--names-width': `${namesWidth}px`, '--lane-text': `${fontSize}px` } as CSSProperties}
    >
      <fieldset
        ref={pane}
        aria-label="Space-time diagram of the messages between nodes"
        className="chart-pane figure-pane"
        onScroll={({ currentTarget }) => setScrollLeft(currentTarget.scrollLeft)}
      >
        <LaneNames {...{ model, coords }} height={coords.height} room={namesWidth / fontSize} />
        <div
          className="chart-lane spacetime-lane"
          style={{
            width: Math.max(followedLeft, isHeld || placed ? scrollLeft : 0) + layout.coords.right,
            height: coords.height,
          }}
          onPointerUp={(event) => event.target instanceof HTMLCanvasElement && onSelect(hitTest(event))}
          onPointerMove={(event) => event.pointerType === 'mouse' && onHover(isDragging ? undefined : hitTest(event))}
          onPointerLeave={() => onHover(undefined)}
        >
          {width > 0 && <DiagramLayers {...props} {...{ coords, fontSize, preview, reveal }} />}
          {cutStatus && <CutOverlay {...{ model, coords }} status={cutStatus} />}
        </div>
      </fieldset>
    </div>
  )
}
