import { useLayoutEffect, useState, type RefObject } from 'react'
import { isSameJsonValue } from '#engine/lib/json-equality.ts'

/** An element's inner size and its font size, in px. */
export type AreaSize = Readonly<Record<'width' | 'height' | 'smallPx', number>>

export function useAreaSize(
  area: RefObject<HTMLElement | null>,
  initial: AreaSize = { width: 0, height: 0, smallPx: 13 },
) {
  const [size, setSize] = useState(initial)
  useLayoutEffect(() => {
    const element = area.current
    if (!element) return undefined
    const measure = () => {
      const smallPx = Number.parseFloat(getComputedStyle(element).fontSize)
      const measured = { width: element.clientWidth, height: element.clientHeight, smallPx }
      // The observer also reports the initial size, which needs no second render.
      setSize((known) => (isSameJsonValue(known, measured) ? known : measured))
    }
    const observer = new ResizeObserver(measure)
    observer.observe(element)
    measure()
    return () => observer.disconnect()
  }, [area])
  return size
}
