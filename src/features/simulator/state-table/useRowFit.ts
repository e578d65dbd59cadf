import { useEffect, type RefObject } from 'react'

const SCALES = [1, 0.9, 0.8, 0.7, 0.6]

/** Shrinks a panel's text through `--fit` until all rows of its first table are in view. An audience cannot scroll. */
export function useRowFit(panel: RefObject<HTMLElement | null>, isEnabled: boolean): void {
  useEffect(() => {
    const element = panel.current
    if (!element || !isEnabled) return undefined
    let fitted = ''
    const fit = () => {
      const table = element.querySelector('.state-table')
      // A playing table changes often, but rarely its number of rows.
      const situation = `${element.clientHeight} ${table?.querySelector('table')?.rows.length}`
      if (situation === fitted) return
      fitted = situation
      for (const scale of SCALES) {
        element.style.setProperty('--fit', String(scale))
        if (!table || table.getBoundingClientRect().bottom <= element.getBoundingClientRect().bottom) return
      }
    }
    const sizes = new ResizeObserver(fit)
    const contents = new MutationObserver(() => requestAnimationFrame(fit))
    sizes.observe(element)
    contents.observe(element, { childList: true, subtree: true })
    return () => {
      sizes.disconnect()
      contents.disconnect()
    }
  }, [panel, isEnabled])
}
