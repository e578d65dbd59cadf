import { clamp, isRectWithin, rectsOverlap, segmentTouchesRect, type Point, type Rect } from '../layout/geometry.ts'
import type { TextWidthMeasurer } from '../layout/occupied-areas.ts'
import type { FigureCanvas, TextMark } from './figure.ts'
import { getTextRect } from './marks.ts'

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

/** Finds room for labels between the shapes and lines of a figure. A label that fits nowhere is left out. */
export class TextBlockPlacer {
  readonly texts: TextMark[] = []
  private readonly areas: Rect[] = []
  private readonly segments: (readonly [Point, Point])[] = []
  private readonly bounds: Rect
  private readonly textWidth: TextWidthMeasurer

  constructor(bounds: Rect, textWidth: TextWidthMeasurer) {
    this.bounds = bounds
    this.textWidth = textWidth
  }

  avoidArea(area: Rect): void {
    this.areas.push(area)
  }

  avoidLine(points: readonly Point[]): void {
    this.segments.push(...points.slice(1).map((point, i) => [points[i] ?? point, point] as const))
  }

  /** Places the first candidate that is free after it has been moved sideways into the bounds. */
  place(candidates: readonly (readonly TextMark[])[]): void {
    const lines = candidates.map((one) => this.moveIntoBounds(one)).find((one) => one.every(this.isFree)) ?? []
    this.texts.push(...lines)
    this.areas.push(...lines.map((line) => getTextRect(line, this.textWidth)))
  }

  private moveIntoBounds(lines: readonly TextMark[]): readonly TextMark[] {
    const rects = lines.map((line) => getTextRect(line, this.textWidth))
    const toRight = Math.max(0, ...rects.map(({ left }) => this.bounds.left + 1 - left))
    const toLeft = Math.max(0, ...rects.map(({ right }) => right + 1 - this.bounds.right))
    return lines.map((line) => ({ ...line, x: line.x + toRight - toLeft }))
  }

  private readonly isFree = (line: TextMark): boolean => {
    const rect = getTextRect(line, this.textWidth)
    const padded = { ...rect, left: rect.left - 3, right: rect.right + 3 }
    return (
      isRectWithin(rect, this.bounds) &&
      !this.areas.some((area) => rectsOverlap(area, padded)) &&
      !this.segments.some(([from, to]) => segmentTouchesRect(rect, from, to))
    )
  }
}
