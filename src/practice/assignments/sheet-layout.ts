import type { Figure, FigureShape } from '#practice/figure/figure.ts'
import { getSingleValueAnswer } from '#practice/questions/answers.ts'
import type { AnswerField, QuestionType } from '#practice/questions/question-type.ts'

/** Returns the fields that have no box in the printed figure. */
export function listFieldsOutsideFigure(type: QuestionType, given: unknown): readonly AnswerField[] {
  const { shapes } = type.draw(given, {}, { layout: 'print', isChecked: false })
  return type.getFields(given).filter(({ id }) => !shapes.some((shape) => shape.type === 'input' && shape.field === id))
}

/** Draws a question for print, with the right answer marked and written into its boxes. */
export function drawSolvedFigure(type: QuestionType, given: unknown): Figure {
  const key = type.getKey(given)
  const figure = type.draw(given, key, { layout: 'print', isChecked: true })
  const values = figure.shapes.flatMap((shape): FigureShape | [] =>
    shape.type === 'input'
      ? { type: 'text', at: shape.center, text: getSingleValueAnswer(key, shape.field), isBold: true }
      : [],
  )
  return { ...figure, shapes: [...figure.shapes, ...values] }
}

/** Fills pages with the blocks, in order. A block that is higher than a page gets a page of its own. */
export function packPages<Block extends { readonly heightMm: number }>(
  blocks: readonly Block[],
  pageHeightMm: number,
): Block[][] {
  const pages: Block[][] = []
  let freeMm = -Infinity
  for (const block of blocks) {
    if (block.heightMm > freeMm) {
      pages.push([])
      freeMm = pageHeightMm
    }
    pages.at(-1)?.push(block)
    freeMm -= block.heightMm
  }
  return pages
}
