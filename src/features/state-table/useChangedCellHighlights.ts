import { useLayoutEffect, useRef, type RefObject } from 'react'

const MARK_MS = 1100

/**
 * Keeps `data-changed` on the values in `table` for a moment after they change. A CSS animation would do the same, but
 * the browser recomputes the style of each animated cell in every frame. `extent` identifies the rendered part of the
 * table: cells that appear because it changed are not marked.
 */
export function useChangedCellHighlights(table: RefObject<HTMLElement | null>, extent: string): void {
  const lastExtent = useRef('')
  useLayoutEffect(() => {
    const getMarked = () => table.current?.querySelectorAll<HTMLElement>('[data-changed]') ?? []
    const now = performance.now()
    for (const { dataset } of getMarked()) {
      const isNew = dataset['changed'] === ''
      if (isNew ? extent !== lastExtent.current : now - Number(dataset['changed']) > MARK_MS) delete dataset['changed']
      else if (isNew) dataset['changed'] = String(now)
    }
    lastExtent.current = extent
    // While the table keeps changing, old marks go with an update, which repaints it anyway.
    const timer = setTimeout(() => getMarked().forEach(({ dataset }) => delete dataset['changed']), MARK_MS)
    return () => clearTimeout(timer)
  })
}

/** Returns a ref for a cell's element, which `useChangedCellHighlights` marks whenever `value` is new. */
export function useHighlightOnChange(value: string): RefObject<HTMLElement | null> {
  const element = useRef<HTMLElement>(null)
  const shown = useRef<string>(undefined)
  useLayoutEffect(() => {
    if (shown.current !== value) element.current?.setAttribute('data-changed', '')
    shown.current = value
  }, [value])
  return element
}
