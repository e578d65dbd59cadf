import { capitalize } from '#engine/lib/format-text.ts'
import type { Figure, FigureShape } from '#practice/figure/figure.ts'
import { drawParagraphs, type PracticeFigureNote } from '#practice/figure/paragraphs.ts'
import type { WorksheetAnswer, WorksheetEdit, WorksheetViewState } from './case-kind.ts'
import { NotationError, splitNotationLines, type NotationSource } from './notation.ts'

/** Helpers of the two kinds that ask for an order of operations: `history` and `schedule`. */

export const maxWithLowerBound = (values: readonly number[], atLeast: number): number =>
  values.reduce((largest, value) => Math.max(largest, value), atLeast)

/** Numbers equal labels, so that an operation keeps its target id when it moves past other operations. */
export function numberRepeatedLabels(labels: readonly string[]): string[] {
  const seen = new Map<string, number>()
  return labels.map((label) => {
    const nth = (seen.get(label) ?? 0) + 1
    seen.set(label, nth)
    return `${label} ${nth}`
  })
}

/** Answers whether a case has a property, such as "conflict-serializable". `null` is undecided. */
export function toVerdictAnswer(property: string, holds: boolean | null, getReason: () => string): WorksheetAnswer {
  if (holds === null)
    return {
      statement: `Undecided whether it is ${property}`,
      verdict: 'undecided',
      reason: 'The search gave up, because the input is too large.',
    }
  const statement = holds ? capitalize(property) : `Not ${property}`
  return { statement, verdict: holds ? 'yes' : 'no', reason: getReason() }
}

export const describeStepLimit = (steps: number): string =>
  `The search gave up. Its limit is ${String(steps).replaceAll(/\B(?=(?:\d{3})+$)/g, ',')} steps.`

const toSortKey = (value: string): number => (/^-?\d+$/.test(value) ? Number(value) : Infinity)

/** Sorts whole numbers by size, and other values after them. */
export const compareValues = (a: string, b: string): number =>
  toSortKey(a) - toSortKey(b) || Number(a > b) - Number(a < b)

export const MAX_DRAWN_ALTERNATIVES = 6

/** Returns `1, 2 or 3`, or `1, 2 or 5 more` if there are more than `max`. */
export function joinAlternatives(items: readonly string[], max = 30): string {
  const shown = items.length > max ? [...items.slice(0, max), `${items.length - max} more`] : items
  return shown.length > 1 ? `${shown.slice(0, -1).join(', ')} or ${shown.at(-1)}` : shown.join()
}

/** Adds paragraphs below a figure. */
export function addFigureNotes(figure: Figure, notes: readonly PracticeFigureNote[]): Figure {
  const { shapes, right, bottom } = drawParagraphs(notes, [4, figure.height], figure.width - 4)
  return {
    ...figure,
    width: Math.max(figure.width, right + 4),
    height: bottom + 4,
    shapes: [...figure.shapes, ...shapes],
  }
}

export const VERDICT_LINE_HEIGHT_PT = 13

export const drawVerdictLines = (
  verdicts: readonly (readonly [property: string, holds: boolean | null])[],
  left: number,
  top: number,
): FigureShape[] =>
  verdicts.map(([property, holds], i) => ({
    type: 'text',
    at: [left, top + (i + 0.5) * VERDICT_LINE_HEIGHT_PT],
    anchor: 'start',
    text: `${property}: ${holds === null ? 'undecided' : holds ? 'yes' : 'no'}`,
  }))

/** Returns the edit if its text parses, and otherwise refuses it with the parser's message. */
export function validateWorksheetEdit(
  parse: (source: NotationSource) => unknown,
  text: string,
  view: WorksheetViewState,
): WorksheetEdit {
  try {
    parse(splitNotationLines(text))
    return { text, view }
  } catch (error) {
    if (error instanceof NotationError) return { message: `That change is not possible. ${error.message}` }
    throw error
  }
}
