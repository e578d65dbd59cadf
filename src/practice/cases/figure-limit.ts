import { MAX_FIGURE_SIZE, measureFigureSize, OMITTED_FIGURE, type Figure } from '#practice/figure/figure.ts'
import type { WorksheetCaseKind, WorksheetDisplayOptions, WorksheetSolution } from './case-kind.ts'

const MAX_SOLUTION_CHARS = 3_000_000

/** Returns whether the page can receive, explain and draw a solution at once. Some grow with the square of their case. */
export const isSolutionWithinLimit = (solution: WorksheetSolution): boolean =>
  JSON.stringify(solution).length <= MAX_SOLUTION_CHARS

/** Draws a case for the page. If the figure is too large to render at once, it leaves out the answers, or everything. */
export function drawWithinLimit(
  { kind, parsed }: { readonly kind: WorksheetCaseKind; readonly parsed: unknown },
  solution: WorksheetSolution | undefined,
  display: WorksheetDisplayOptions,
): Figure {
  const figure = kind.draw(parsed, solution, display)
  if (measureFigureSize(figure) <= MAX_FIGURE_SIZE) return figure
  const plain = solution && drawWithinLimit({ kind, parsed }, undefined, display)
  if (!plain || plain === OMITTED_FIGURE) return OMITTED_FIGURE
  return { ...plain, notice: `The answers are too large to draw in the figure. ${plain.notice ?? ''}`.trim() }
}
