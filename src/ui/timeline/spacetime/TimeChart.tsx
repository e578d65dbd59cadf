import { useEffect, useMemo, useState, type CSSProperties, type RefObject } from 'react'
import { findEventAtPoint, type SpaceTimeCoordinates } from '../../../view-model/scene/spacetime/coordinates.ts'
import { formatTime, getNodeName } from '../../../view-model/scene/text/format.ts'
import { lazyComponent } from '../../components/lazy-component.tsx'
import { useMediaQuery } from '../../hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY } from '../../state/actions/inspector.ts'
import { useIsLargeTextMode } from '../../state/selectors/layout.ts'
import { usePlayerSelector } from '../../state/usePlayer.ts'
import { getFurthestPlayedMoment } from '../furthest-moment.ts'
import { fitRowSpacingToHeight } from '../pane/time-axis.ts'
import { useAxisZoom } from '../pane/useAxisZoom.ts'
import { ZoomableTimePane } from '../pane/ZoomableTimePane.tsx'
import { DiagramLayers, type ChartProps } from './DiagramLayers.tsx'
import { LaneNames } from './LaneNames.tsx'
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

interface TimeChartProps extends ChartProps {
  readonly hidesRoutine: boolean
  /** The element that says whether the cut is consistent. Without it, there is no cut. */
  readonly cutStatus: HTMLElement | null
}

/** The space-time diagram in real time. */
export function TimeChart(props: TimeChartProps) {
  const { player, model, cone, size, hidesRoutine, cutStatus, onSelect, onHover } = props
  const { plan, lanes } = model
  const stripSizes = useIsLargeTextMode() ? LARGE_SPACE_TIME_SIZES : DEFAULT_SPACE_TIME_SIZES
  const isMain = size === 'main'
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  const longestName = Math.max(...lanes.map((node) => getNodeName(plan, node).length))
  const fullSizes = isMain ? withMainSpaceTimeSizes(stripSizes, longestName, isWide) : withFullSizeLanes(stripSizes)
  const sizes = size === 'strip' ? stripSizes : fullSizes
  // A run that is over usually ends with an idle cluster, so show all of it.
  const [isOverview] = useState(player.getState().status === 'ended')
  const span = usePlayerSelector(() => isMain && getMainSpaceTimeDuration(plan, getFurthestPlayedMoment(player).at))
  const time = useAxisZoom(
    [0, plan.endsAt],
    sizes.labelWidth,
    (width) => {
      if (span) return getMainSpaceTimeZoom(plan, width, span, sizes.fontSize)
      return size === 'strip' || isOverview ? 1 : getLegibleSpaceTimeZoom(plan, width)
    },
    isMain ? MAIN_PICTURE_REVEAL_FRACTION : undefined,
  )
  const { scale, left, right, reveal } = time
  const repeatLabelX = useSettledScrollLeft(time.pane, scale)
  const labelRight = repeatLabelX + time.visibleWidth
  const { laneSpacing, height, preferredHeight } = fitRowSpacingToHeight(sizes, lanes.length, time.view.height)
  // A main picture has a label below its last lane too.
  const aboveFirstLane = isMain
    ? Math.max(laneSpacing - sizes.fontSize * 1.7, sizes.fontSize * 1.7)
    : laneSpacing * 0.64
  const firstLaneY = Math.max(Math.min(Math.round(aboveFirstLane), sizes.fontSize * 2.2), sizes.fontSize + 5)
  const lanesHeight = height - sizes.axisHeight
  const coords = useMemo<SpaceTimeCoordinates>(
    () => ({
      scale,
      left,
      right,
      repeatLabelX,
      labelRight,
      lanes,
      laneSpacing,
      firstLaneY,
      height: lanesHeight,
      hidesRoutine,
    }),
    [scale, left, right, repeatLabelX, labelRight, lanes, laneSpacing, firstLaneY, lanesHeight, hidesRoutine],
  )

  const selectedAt = cone && model.trace[cone.id]?.at
  return (
    <ZoomableTimePane
      {...{ time, sizes, height, selectedAt }}
      label="Space-time diagram of the messages between nodes"
      hasPlayhead
      formatAt={(at, tickInterval) => formatTime(at, plan, tickInterval)}
      className={isMain ? 'spacetime-lane spacetime-main' : 'spacetime-lane'}
      style={{ '--preferred-height': `${preferredHeight}px` } as CSSProperties}
      rowLabels={<LaneNames {...{ model, coords, height }} />}
      picking={{
        player,
        hitTest: (point, radius) => findEventAtPoint(model, coords, getFurthestPlayedMoment(player).at, point, radius),
        onSelect,
        onHover,
      }}
    >
      <DiagramLayers {...props} {...{ coords, reveal }} fontSize={sizes.fontSize} />
      {cutStatus && <CutOverlay {...{ model, coords }} status={cutStatus} />}
    </ZoomableTimePane>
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
