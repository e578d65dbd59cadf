import { useCallback, useLayoutEffect, useRef, useState } from 'react'
import { useAreaSize } from '#visualizer/base/ui/hooks/useAreaSize.ts'
import { useStableCallback } from '#visualizer/base/ui/hooks/useStableCallback.ts'
import { getVisibleAxisWindow, roundScrollOffset, type TimeAxisRange, type TimePaneViewport } from './time-axis.ts'

/** Maximum zoom, as a multiple of the smallest legible zoom. */
const MAX_EXTRA_ZOOM = 16
/** A time that is scrolled into view ends up at this part of the width. */
const REVEAL_FRACTION = 0.4

export type TimeAxisZoomState = ReturnType<typeof useAxisZoom>

/**
 * Manages scrolling and zooming of a time axis. Until the user zooms, the zoom comes from `getLegibleZoom`, which
 * receives the available width.
 */
export function useAxisZoom(
  extent: TimeAxisRange,
  labelWidth: number,
  getLegibleZoom: (width: number) => number = () => 1,
) {
  const pane = useRef<HTMLFieldSetElement>(null)
  const { width, height } = useAreaSize(pane)
  const [offset, setOffset] = useState({ left: 0, top: 0 })
  const view: TimePaneViewport = { width, height, ...offset }
  // The visible duration is stored, so that the scale stays the same when the run grows.
  const [userSpan, setUserSpan] = useState<number | null>(null)
  const duration = extent[1] - extent[0]
  const userZoom = userSpan === null ? null : duration / userSpan
  /** The last scroll position, cached because reading it from the DOM forces a layout. */
  const scrollOffset = useRef({ left: 0, top: 0 })
  const legibleZoom = getLegibleZoom(view.width - labelWidth)
  const zoom = Math.max(1, (userZoom ?? 1) * legibleZoom)
  const anchor = useRef<{ readonly anchorX: number; readonly unzoomedX: number } | null>(null)

  /** Reads the scroll position from the DOM, which may have clamped the requested one. */
  const syncScroll = useCallback(() => {
    if (!pane.current) return
    const { scrollLeft, scrollTop } = pane.current
    scrollOffset.current = { left: scrollLeft, top: scrollTop }
    const left = roundScrollOffset(scrollLeft)
    const top = roundScrollOffset(scrollTop)
    setOffset((previous) => (previous.left === left && previous.top === top ? previous : { left, top }))
  }, [])
  const scrollTo = useCallback(
    (to: { left?: number; top?: number }) => {
      pane.current?.scrollTo({ ...to, behavior: 'instant' })
      syncScroll()
    },
    [syncScroll],
  )

  /** Zooms around `x`, in pixels from the left edge of the visible axis. Defaults to the center. */
  const zoomBy = useStableCallback((factor: number, x?: number) => {
    const anchorX = x ?? view.width / 2
    anchor.current = { anchorX, unzoomedX: (scrollOffset.current.left + anchorX) / zoom }
    setUserSpan(duration / Math.min(MAX_EXTRA_ZOOM, Math.max(1, zoom * factor) / legibleZoom))
  })
  useLayoutEffect(() => {
    const { anchorX, unzoomedX } = anchor.current ?? { anchorX: 0, unzoomedX: scrollOffset.current.left / zoom }
    anchor.current = null
    scrollTo({ left: Math.max(0, unzoomedX * zoom - anchorX) })
  }, [zoom, scrollTo])

  const axisWindow = getVisibleAxisWindow(extent, view, labelWidth, zoom)
  const { origin, scale, visibleWidth } = axisWindow
  const revealX = (x: number) => {
    const { left } = scrollOffset.current
    if (x < left || x > left + visibleWidth * 0.95) scrollTo({ left: Math.max(0, x - visibleWidth * REVEAL_FRACTION) })
  }
  const reveal = useStableCallback((at: number) => revealX((at - origin) * scale))
  /**
   * Keeps the playhead in view when it jumps or leaves the viewport, unless the user has scrolled away from it.
   * Positions are in pixels; `from` is undefined after a change of scale.
   */
  const follow = (from: number | undefined, to: number) => {
    const { left } = scrollOffset.current
    const isFollowed =
      from === undefined
        ? userZoom === null
        : (from >= left && from <= left + visibleWidth) || Math.abs(to - from) > visibleWidth * 0.1
    if (!isFollowed) return
    // A smaller scale may leave room for more of the past.
    const needed = Math.max(0, to - visibleWidth * REVEAL_FRACTION)
    if (from === undefined && needed < left) scrollTo({ left: needed })
    else revealX(to)
  }
  return {
    ...axisWindow,
    pane,
    view,
    isMeasured: view.width > 0,
    labelWidth,
    zoom,
    zoomBy,
    syncScroll,
    scrollTo,
    scrollOffset: () => scrollOffset.current,
    reveal,
    follow,
  }
}
