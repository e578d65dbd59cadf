import { useEffect, useRef, useState, type FocusEvent, type KeyboardEvent, type MouseEvent } from 'react'

/** A position in the grid. Column -1 is the row header. */
interface Cell {
  readonly row: number
  readonly column: number
}

/**
 * Adds arrow-key navigation with a single tab stop to a table. The active cell is stored by row and column name,
 * because indexes shift during playback and scrolling.
 */
export function useGridNavigation(
  rows: readonly string[],
  columns: readonly string[],
  onActivate: (cell: Cell) => void,
  /** Called after a key moves the focus, which may have scrolled the pane. */
  onMove: () => void,
) {
  const body = useRef<HTMLTableSectionElement>(null)
  const hasFocus = useRef(false)
  const [{ row, column }, setActiveNames] = useState<{ row?: string; column?: string | undefined }>({})
  const position = { row: rows.indexOf(row ?? ''), column: column === undefined ? -1 : columns.indexOf(column) }
  const exists = position.row >= 0 && (column === undefined || position.column >= 0)
  const active = exists ? position : undefined

  const focus = ({ row: rowIndex, column: columnIndex }: Cell) => {
    const cells = body.current?.rows[rowIndex]?.cells
    cells?.[columnIndex + 1]?.focus()
  }
  useEffect(() => {
    // If the focused cell was removed, move the focus to the current tab stop.
    if (hasFocus.current && !body.current?.contains(document.activeElement))
      body.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus({ preventScroll: true })
  })

  const onFocus = ({ target }: FocusEvent) => {
    const cell = getCellPosition(target)
    hasFocus.current = true
    if (cell) setActiveNames({ row: rows[cell.row] ?? '', column: columns[cell.column] })
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const cell = getCellPosition(event.target)
    if (!cell || event.shiftKey || event.ctrlKey || event.altKey || event.metaKey) return
    if (event.key === 'Enter' || event.key === ' ') onActivate(cell)
    else {
      const next = getNeighbor(cell, event.key, columns.length)
      if (!next) return
      focus(next)
      onMove()
    }
    event.preventDefault()
  }
  const onClick = ({ target, detail }: MouseEvent) => {
    const cell = getCellPosition(target)
    if (!cell) return
    setActiveNames({ row: rows[cell.row] ?? '', column: columns[cell.column] })
    onActivate(cell)
    // After a pointer click, release the focus so that the arrow keys control playback again.
    if (detail > 0 && document.activeElement instanceof HTMLElement) document.activeElement.blur()
  }
  return {
    body,
    active,
    handlers: { onFocus, onKeyDown, onClick, onBlur: () => void (hasFocus.current = false) },
  }
}

function getCellPosition(target: EventTarget): Cell | undefined {
  const cell = (target as Element).closest<HTMLTableCellElement>('tbody > tr > *')
  const row = cell?.parentElement as HTMLTableRowElement | null | undefined
  return cell && row ? { row: row.sectionRowIndex, column: cell.cellIndex - 1 } : undefined
}

/** The [row, column] offset for each key. */
const keySteps: Readonly<Record<string, readonly [number, number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  Home: [0, -Infinity],
  End: [0, Infinity],
}

function getNeighbor({ row, column }: Cell, key: string, columnCount: number): Cell | undefined {
  const step = keySteps[key]
  return step && { row: row + step[0], column: Math.max(-1, Math.min(columnCount - 1, column + step[1])) }
}
