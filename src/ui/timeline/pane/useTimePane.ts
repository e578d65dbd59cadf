import { useCallback, useLayoutEffect, useRef, useState, type RefObject } from 'react'
import { useStableCallback } from '../../hooks/useStableCallback.ts'
import { stretchOf, stride, type Extent, type View } from './axis.ts'

/** How much further one may zoom in than is needed to read. */
const DEEPER = 16

export type Time = ReturnType<typeof useTimePane>

/**
 * An axis of time in a pane that scrolls and zooms, beside names that are `names` pixels wide. Until someone zooms it has the zoom with
 * which it can be read: `legible` tells it for a width.
 */
export function useTimePane(extent: Extent, names: number, legible: (width: number) => number = () => 1) {
  const pane = useRef<HTMLFieldSetElement>(null)
  const size = useSize(pane)
  const [corner, setCorner] = useState({ left: 0, top: 0 })
  const view: View = { ...size, ...corner }
  const [chosen, setChosen] = useState<number | null>(null)
  /** Where the pane was scrolled to last, without asking the page, which would have to be laid out first. */
  const scrolled = useRef({ left: 0, top: 0 })
  const readable = legible(view.width - names)
  const zoom = chosen ?? readable
  const anchor = useRef<{ readonly about: number; readonly share: number } | null>(null)

  /** What is scrolled to may not be what was asked for: the pane has ends. */
  const look = useCallback(() => {
    if (!pane.current) return
    const { scrollLeft, scrollTop } = pane.current
    scrolled.current = { left: scrollLeft, top: scrollTop }
    const [left, top] = [stride(scrollLeft), stride(scrollTop)]
    setCorner((before) => (before.left === left && before.top === top ? before : { left, top }))
  }, [])
  const scrollTo = useCallback(
    (to: { left?: number; top?: number }) => {
      pane.current?.scrollTo({ ...to, behavior: 'instant' })
      look()
    },
    [look],
  )

  /** Around a place in view, in pixels from where the time begins there; without one, around the middle. */
  const zoomBy = useStableCallback((factor: number, place?: number) => {
    const about = place ?? view.width / 2
    anchor.current = { about, share: (scrolled.current.left + about) / zoom }
    setChosen(Math.min(readable * DEEPER, Math.max(1, zoom * factor)))
  })
  useLayoutEffect(() => {
    const { about, share } = anchor.current ?? { about: 0, share: scrolled.current.left / zoom }
    anchor.current = null
    scrollTo({ left: Math.max(0, share * zoom - about) })
  }, [zoom, scrollTo])

  const stretch = stretchOf(extent, view, names, zoom)
  const { origin, scale, seen } = stretch
  const bringPx = (place: number) => {
    const { left } = scrolled.current
    if (place < left || place > left + seen * 0.95) scrollTo({ left: Math.max(0, place - seen * 0.4) })
  }
  /** Scrolls to a time, unless it is in view. */
  const bring = useStableCallback((at: number) => bringPx((at - origin) * scale))
  /**
   * The playhead has moved, in pixels. If it leaps, or runs out of view, it is followed; if it was left behind on purpose, it is not.
   * `from` is missing where it is the scale that has changed.
   */
  const follow = (from: number | undefined, to: number) => {
    const { left } = scrolled.current
    const isFollowed =
      from === undefined ? chosen === null : (from >= left && from <= left + seen) || Math.abs(to - from) > seen * 0.1
    if (isFollowed) bringPx(to)
  }
  return {
    ...stretch,
    pane,
    view,
    isMeasured: view.width > 0,
    names,
    zoom,
    zoomBy,
    look,
    scrollTo,
    scrolled: () => scrolled.current,
    bring,
    follow,
  }
}

/** How large an element is, in pixels; 0 before it is there. */
export function useSize(box: RefObject<HTMLElement | null>): {
  readonly width: number
  readonly height: number
} {
  const [size, setSize] = useState({ width: 0, height: 0 })
  useLayoutEffect(() => {
    const element = box.current
    if (!element) return undefined
    const measure = () => setSize({ width: element.clientWidth, height: element.clientHeight })
    const observer = new ResizeObserver(measure)
    observer.observe(element)
    measure()
    return () => observer.disconnect()
  }, [box])
  return size
}
