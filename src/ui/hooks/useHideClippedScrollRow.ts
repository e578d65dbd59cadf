import { useEffect, type RefObject } from 'react'

const ROW_SELECTOR = 'li, tr, p, h2, h3, summary, button, label'
/** A row cut off by the bottom of a scroll container is hidden only if it is shorter than this. */
const MAX_ROW_HEIGHT_PX = 120

/**
 * Helps CSS hide a row that is cut off at the bottom of a scroll container. On the container's parent, sets the CSS
 * variable `--clipped-height` to that row's visible height, and `data-more` while there is more content below.
 */
export function useHideClippedScrollRow(ref: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const { current } = ref
    const frame = current?.parentElement
    if (!current || !frame) return undefined
    const update = () => {
      const edge = current.getBoundingClientRect().bottom
      const hasMore = current.scrollHeight - current.scrollTop - current.clientHeight > 24
      const clipped = [...current.querySelectorAll(ROW_SELECTOR)]
        .filter((row) => row.checkVisibility())
        .map((row) => row.getBoundingClientRect())
        .filter(({ top, bottom, height }) => top < edge && bottom > edge && height < MAX_ROW_HEIGHT_PX)
      frame.toggleAttribute('data-more', hasMore)
      frame.style.setProperty(
        '--clipped-height',
        `${hasMore ? Math.max(0, ...clipped.map(({ top }) => edge - top)) : 0}px`,
      )
    }
    const observer = new ResizeObserver(update)
    for (const element of [current, ...current.children]) observer.observe(element)
    current.addEventListener('scroll', update, { passive: true })
    return () => {
      observer.disconnect()
      current.removeEventListener('scroll', update)
    }
  }, [ref])
}
