import { estimateTextWidthPt, MIN_FONT_SIZE_PT, type FigurePoint, type TextShape } from './figure.ts'

export type PracticeFigureNote = Pick<TextShape, 'text' | 'tone' | 'isBold'>

const LINE_HEIGHT_PT = MIN_FONT_SIZE_PT + 4
const INDENT_PT = 10
const SPACE_PT = estimateTextWidthPt(' ')

/** Sets paragraphs below each other, with hanging indents. `right` exceeds `maxRight` only for a very long word. */
export function drawParagraphs(paragraphs: readonly PracticeFigureNote[], [left, top]: FigurePoint, maxRight: number) {
  const shapes: TextShape[] = []
  let right = left
  for (const paragraph of paragraphs) {
    const lines: string[] = []
    let width = Infinity
    for (const word of paragraph.text.split(' ')) {
      const wordWidth = estimateTextWidthPt(word)
      width += SPACE_PT + wordWidth
      if (left + INDENT_PT + width <= maxRight) lines[lines.length - 1] += ` ${word}`
      else {
        lines.push(word)
        width = wordWidth
      }
    }
    lines.forEach((text, index) => {
      const x = index === 0 ? left : left + INDENT_PT
      right = Math.max(right, x + estimateTextWidthPt(text))
      shapes.push({
        ...paragraph,
        type: 'text',
        text,
        anchor: 'start',
        at: [x, top + (shapes.length + 0.5) * LINE_HEIGHT_PT],
      })
    })
  }
  return { shapes, right, bottom: top + shapes.length * LINE_HEIGHT_PT }
}
