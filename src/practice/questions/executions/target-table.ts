import { drawBoxTable } from '#practice/cases/paxos/draw.ts'
import type { Figure, FigureLayoutMode } from '#practice/figure/figure.ts'

const MARGIN = 4

/** Draws a table whose last column is the target. */
export function drawTargetTable(
  header: readonly string[],
  rows: readonly (readonly string[])[],
  layout: FigureLayoutMode,
): Figure {
  const { shapes, right, bottom } = drawBoxTable(header, rows, [MARGIN, MARGIN], layout, (_row, column) => ({
    isBold: column === header.length - 1,
  }))
  return { shapes, width: right + MARGIN, height: bottom + MARGIN }
}
