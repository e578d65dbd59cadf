import { useLayoutEffect, useState, type RefObject } from 'react'
import { getPageRect } from '#visualizer/base/ui/browser/page-scale.ts'

const END_TOLERANCE_PX = 2
/** Columns beyond the visible ones, which keep the table wider than its box. */
const SPARE_COLUMNS = 2

/**
 * Keeps a table that has series columns scrolled to the newest ones, unless the user has scrolled back. The columns
 * before the series stay in place. Sets `--start-<index>` to their offsets, and `--clipped` to the visible width of a
 * partly hidden column, which the style sheet covers.
 *
 * Returns how many of the newest series columns must be rendered: all of them if the user may be about to scroll.
 */
export function useColumnScroll(scroller: RefObject<HTMLElement | null>, fixedCount: number): number {
  const [needed, setNeeded] = useState(Infinity)
  useLayoutEffect(() => {
    const box = scroller.current
    const table = box?.querySelector('table')
    if (!box || !table || fixedCount === 0) return undefined
    let isFollowing = true
    let followedTo = 0
    let isInUse = false
    let mostFitting = 0
    const follow = () => {
      const widths = [...(table.rows[0]?.cells ?? [])].map((cell) => getPageRect(cell).width)
      let free = box.clientWidth
      for (const [index, width] of widths.slice(0, fixedCount).entries()) {
        box.style.setProperty(`--start-${index}`, `${box.clientWidth - free}px`)
        free -= width
      }
      const fitting = widths
        .slice(fixedCount)
        .toReversed()
        .findIndex((width) => width > free + END_TOLERANCE_PX || void (free -= width))
      const hasEarlier = fitting >= 0
      mostFitting = Math.max(mostFitting, fitting)
      setNeeded(hasEarlier && isFollowing && !isInUse ? mostFitting + SPARE_COLUMNS : Infinity)
      box.style.setProperty('--clipped', `${Math.max(0, free)}px`)
      box.toggleAttribute('data-trimmed', hasEarlier && isFollowing)
      if (isFollowing) box.scrollLeft = box.scrollWidth
      followedTo = box.scrollLeft
    }
    const onScroll = () => {
      // The table may have grown since `follow` scrolled it.
      if (box.scrollLeft === followedTo) return
      isFollowing = box.scrollWidth - box.clientWidth - box.scrollLeft <= END_TOLERANCE_PX
      follow()
    }
    const observer = new ResizeObserver(follow)
    for (const element of [box, table]) observer.observe(element)
    const onUse = ({ type }: Event) => {
      isInUse = type === 'pointerenter' || box.matches(':focus-visible, :has(:focus-visible)')
      follow()
    }
    const listeners = new AbortController()
    const options = { signal: listeners.signal, passive: true }
    box.addEventListener('scroll', onScroll, options)
    for (const type of ['pointerenter', 'mouseleave', 'focusin', 'focusout']) box.addEventListener(type, onUse, options)
    return () => {
      observer.disconnect()
      listeners.abort()
    }
  }, [scroller, fixedCount])
  return needed
}
