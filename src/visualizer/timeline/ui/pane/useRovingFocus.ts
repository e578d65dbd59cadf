import { useEffect, useRef, useState, type FocusEvent, type KeyboardEvent } from 'react'

/** A keyboard-focusable item on a time axis. Its button has `id` in the `data-stop` attribute. */
export interface RovingFocusItem {
  readonly id: string
  readonly at: number
}

type Rows = readonly (readonly RovingFocusItem[])[]

/** Returns the item to focus when `key` is pressed on item `id`. Up and Down pick the item nearest in time. */
export function findNextFocusItem(rows: Rows, id: string, key: string): RovingFocusItem | undefined {
  const rowIndex = rows.findIndex((row) => row.some((stop) => stop.id === id))
  const row = rows[rowIndex] ?? []
  const index = row.findIndex((stop) => stop.id === id)
  const { at = 0 } = row[index] ?? {}
  const hasStops = (other: readonly RovingFocusItem[]) => other.length > 0
  const nearest = (other: readonly RovingFocusItem[] | undefined) =>
    other?.reduce((a, b) => (Math.abs(b.at - at) < Math.abs(a.at - at) ? b : a))
  switch (key) {
    case 'ArrowLeft':
      return row[index - 1]
    case 'ArrowRight':
      return row[index + 1]
    case 'Home':
      return row[0]
    case 'End':
      return row.at(-1)
    case 'ArrowUp':
      return nearest(rows.slice(0, rowIndex).findLast(hasStops))
    case 'ArrowDown':
      return nearest(rows.slice(rowIndex + 1).find(hasStops))
  }
  return undefined
}

const horizontalKeys = ['ArrowLeft', 'ArrowRight', 'Home', 'End']
const verticalKeys = ['ArrowUp', 'ArrowDown']

/**
 * Moves the focus between a chart's buttons with the arrow keys. Only the `active` item is in the tab order. `reveal`
 * must scroll an item into view; it gets the focus once its button has rendered.
 */
export function useRovingFocus<Container extends HTMLElement>(
  getRows: () => Rows,
  reveal: (stop: RovingFocusItem) => void,
) {
  const containerRef = useRef<Container>(null)
  const [active, activate] = useState<string>()
  const pendingFocus = useRef<string>(undefined)
  useEffect(() => {
    if (pendingFocus.current === undefined) return
    const button = containerRef.current?.querySelector<HTMLElement>(`[data-stop="${CSS.escape(pendingFocus.current)}"]`)
    if (!button) return
    pendingFocus.current = undefined
    button.focus({ preventScroll: true })
  })
  const onKeyDown = (event: KeyboardEvent) => {
    const id = (event.target as HTMLElement).dataset['stop']
    if (id === undefined || event.shiftKey || ![...horizontalKeys, ...verticalKeys].includes(event.key)) return
    const rows = getRows()
    // With a single row, let Up and Down scroll the page.
    if (rows.length === 1 && verticalKeys.includes(event.key)) return
    event.preventDefault()
    const next = findNextFocusItem(rows, id, event.key)
    if (!next) return
    pendingFocus.current = next.id
    activate(next.id)
    reveal(next)
  }
  /** Forgets the active item when the focus leaves the list, unless another item is about to get the focus. */
  const onBlur = ({ relatedTarget }: FocusEvent) => {
    const isInside = relatedTarget instanceof Node && containerRef.current?.contains(relatedTarget)
    if (!isInside && pendingFocus.current === undefined) activate(undefined)
  }
  return { containerRef, active, activate, onKeyDown, onBlur }
}
