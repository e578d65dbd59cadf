import { useEffect, type RefObject } from 'react'

const ROWS = 'li, tr, p, h2, h3, summary, button, label'
/** Of a higher one, some lines are better than none. */
const HIGHEST_PX = 120

/**
 * What scrolls in `box` never ends in the middle of a row: `--torn` is set to how much of the row at its lower edge is in sight, for a style
 * to cover, and `data-more` while there is more below.
 */
export function useWholeRows(box: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const { current } = box
    const frame = current?.parentElement
    if (!current || !frame) return undefined
    const look = () => {
      const edge = current.getBoundingClientRect().bottom
      const hasMore = current.scrollHeight - current.scrollTop - current.clientHeight > 24
      const torn = [...current.querySelectorAll(ROWS)]
        .filter((row) => row.checkVisibility())
        .map((row) => row.getBoundingClientRect())
        .filter(({ top, bottom, height }) => top < edge && bottom > edge && height < HIGHEST_PX)
      frame.toggleAttribute('data-more', hasMore)
      frame.style.setProperty('--torn', `${hasMore ? Math.max(0, ...torn.map(({ top }) => edge - top)) : 0}px`)
    }
    const sizes = new ResizeObserver(look)
    for (const each of [current, ...current.children]) sizes.observe(each)
    current.addEventListener('scroll', look, { passive: true })
    return () => {
      sizes.disconnect()
      current.removeEventListener('scroll', look)
    }
  }, [box])
}
