import { useEffect, type RefObject } from 'react'

/** The parts that give way, from the least important kind to the most important. */
const OPTIONAL_PARTS = ['.state-legend', '.state-footnote', ':scope > :not(:first-child)']
const FONT_SCALES = [1, 0.9, 0.8, 0.7, 0.6]

/** Keeps a panel of tables from overflowing, because an audience cannot scroll. */
export function usePanelFit(panel: RefObject<HTMLElement | null>, isEnabled: boolean): void {
  useEffect(() => {
    const element = panel.current
    if (!element || !isEnabled) return undefined

    // A playing table changes often, but rarely its size.
    let fitted = ''
    let frame = 0
    const update = () => {
      if (describeSizes(element) === fitted) return
      fit(element)
      fitted = describeSizes(element)
    }
    const requestUpdate = () => {
      frame ||= requestAnimationFrame(() => {
        frame = 0
        update()
      })
    }

    const sizes = new ResizeObserver(update)
    const contents = new MutationObserver(requestUpdate)
    sizes.observe(element, { box: 'border-box' })
    contents.observe(element, { childList: true, characterData: true, subtree: true })
    return () => {
      sizes.disconnect()
      contents.disconnect()
      cancelAnimationFrame(frame)
      reset(element)
    }
  }, [panel, isEnabled])
}

function describeSizes(panel: HTMLElement): string {
  const tables = [...panel.querySelectorAll('table')].map((table) => [table.rows.length, table.offsetWidth])
  return [panel.offsetWidth, panel.offsetHeight, panel.scrollHeight, tables].join()
}

function reset(panel: HTMLElement): void {
  panel.style.removeProperty('--fit')
  for (const part of panel.querySelectorAll<HTMLElement>('[hidden]')) part.hidden = false
}

/** Hides as few parts as possible. The text shrinks only if the first table alone is too large. */
function fit(panel: HTMLElement): void {
  const isTooHigh = () => panel.scrollHeight > panel.clientHeight
  // A series scrolls to its newest columns instead.
  const scroller = panel.querySelector(':scope > :first-child:not([data-series]) > .state-scroller')
  const isTooWide = () => scroller !== null && scroller.scrollWidth > scroller.clientWidth + 1
  const parts = OPTIONAL_PARTS.flatMap((selector) => [...panel.querySelectorAll<HTMLElement>(selector)].toReversed())
  reset(panel)
  // The figure of the logs fits itself.
  if (panel.querySelector('.log-figure') || !(isTooHigh() || isTooWide())) return

  for (const part of parts) part.hidden = true
  for (const scale of FONT_SCALES) {
    panel.style.setProperty('--fit', String(scale))
    if (!isTooHigh() && !isTooWide()) break
  }

  for (const part of parts.toReversed()) {
    part.hidden = false
    part.hidden = isTooHigh()
  }
}
