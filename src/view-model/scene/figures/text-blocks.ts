import { clamp, type Point } from '../layout/geometry.ts'
import type { TextWidthMeasurer } from '../layout/occupied-areas.ts'
import type { FigureCanvas, TextMark } from './figure.ts'

/** The distance between lines of text, as a multiple of the font size. */
const LINE_HEIGHT = 1.25
/** A text shrinks to this fraction of its size before it is cut off. */
const MIN_TEXT_SCALE = 0.75

export type TextLine = Omit<TextMark, 'x' | 'y'>

/** Returns the font size of a figure that has the stage to itself. It grows a little with the stage. */
export const getFigureFontPx = ({ box, sizes }: FigureCanvas): number =>
  sizes.label * clamp(Math.min(box.width / 860, box.height / 540) / box.scale, 1, 1.2)

export const getLinesHeight = (lines: readonly TextLine[]): number =>
  lines.reduce((height, { sizePx }) => height + sizePx * LINE_HEIGHT, 0)

/** Puts the lines below each other. `y` is the center of them all. */
export function stackLines(lines: readonly TextLine[], { x, y }: Point): readonly TextMark[] {
  const top = y - getLinesHeight(lines) / 2
  return lines.map((line, i) => ({
    ...line,
    x,
    y: top + getLinesHeight(lines.slice(0, i)) + getLinesHeight([line]) / 2,
  }))
}

/** Shrinks a line, and then cuts it off, until it is at most `width` wide. */
export function fitLine<Line extends TextLine>(line: Line, width: number, textWidth: TextWidthMeasurer): Line {
  const sizePx = line.sizePx * clamp(width / textWidth(line.text, line.sizePx), MIN_TEXT_SCALE, 1)
  let { text } = line
  if (textWidth(text, sizePx) <= width + 0.5) return { ...line, sizePx }
  text = text.slice(0, Math.max(0, width / 2))
  while (text !== '' && textWidth(`${text}…`, sizePx) > width) text = text.slice(0, -1)
  return { ...line, sizePx, text: text && `${text}…` }
}
