import {
  isRectWithin,
  rectsOverlap,
  segmentTouchesRect,
  type Point,
  type Rect,
} from '../../../../view-model/scene/layout/geometry.ts'
import { textWidth } from '../../../stage/draw/svg/text-width.ts'
import { lineSegment, type DiagramTextStyle, type DiagramDrawingBackend } from './drawing-backend.ts'

interface Label {
  readonly lines: readonly string[]
  readonly at: Point
  readonly width: number
  readonly style: DiagramTextStyle
  readonly opacity: number
}

export const LINE_HEIGHT = 1.2

/** Returns the width of a label's longest line. */
export const getLabelWidth = (text: string, fontSize: number): number =>
  Math.max(...text.split('\n').map((line) => textWidth(line, fontSize)))

/** Places labels so that they do not overlap, and cover few arrows. Earlier labels take priority. */
export class LabelPlacer {
  private readonly labels: Label[] = []
  private readonly taken: Rect[] = []
  private readonly bounds: Rect
  private readonly arrows: readonly (readonly Point[])[]

  constructor(bounds: Rect, arrows: readonly (readonly Point[])[]) {
    this.bounds = bounds
    this.arrows = arrows
  }

  /**
   * Places a label at the free position that covers the fewest arrows, or the first of those. A position is the start of
   * the first line's baseline. Returns false if none is free.
   */
  place(text: string, candidates: readonly Point[], style: DiagramTextStyle, opacity = 1): boolean {
    const { fontSize } = style
    const [lines, width] = [text.split('\n'), getLabelWidth(text, fontSize)]
    const [best] = candidates
      .map((at) => ({ at, rect: getLabelRect(at, width, fontSize, lines.length) }))
      .filter(({ rect }) => isRectWithin(rect, this.bounds) && !this.taken.some((other) => rectsOverlap(other, rect)))
      .map(({ at, rect }) => ({ at, rect, covered: this.countArrows(rect) }))
      .toSorted((a, b) => a.covered - b.covered)
    if (!best) return false
    this.taken.push(best.rect)
    this.labels.push({ lines, at: best.at, width, style, opacity })
    return true
  }

  /** Returns the positions at which a label would cover no arrow. */
  filterClear(text: string, candidates: readonly Point[], fontSize: number): readonly Point[] {
    const [lines, width] = [text.split('\n').length, getLabelWidth(text, fontSize)]
    return candidates.filter((at) => this.countArrows(getLabelRect(at, width, fontSize, lines)) === 0)
  }

  /** Keeps later labels out of an area. */
  reserve(rect: Rect): void {
    this.taken.push(rect)
  }

  /** Draws the labels that reach into the area being repainted, which starts at `dirtyX`. */
  draw(pen: DiagramDrawingBackend, dirtyX: number): void {
    const shown = this.labels.filter(({ at, width }) => at.x + width + 10 >= dirtyX)
    for (const { lines, at, width, style } of shown) {
      const { fontSize, box } = style
      // Thick lines with round ends make a pill, or together a box with round corners.
      const inset = fontSize * 0.28
      const middles = Array.from({ length: lines.length * 4 - 3 }, (_, quarter) => {
        const y = at.y + fontSize * ((quarter / 4) * LINE_HEIGHT - 0.32)
        return lineSegment(at.x + inset, y, at.x + Math.max(inset, width - inset), y)
      })
      if (box) pen.lines(middles, { color: box, widthPx: fontSize * 1.36 })
    }
    for (const { lines, at, width, style, opacity } of shown) {
      pen.setOpacity(opacity)
      for (const [row, line] of lines.entries()) {
        const x = at.x + (width - textWidth(line, style.fontSize)) / 2
        pen.text(line, { x, y: at.y + row * style.fontSize * LINE_HEIGHT }, style)
      }
    }
    pen.setOpacity(1)
  }

  private countArrows(rect: Rect): number {
    return this.arrows.filter((points) => points.some((end, i) => segmentTouchesRect(rect, points[i - 1] ?? end, end)))
      .length
  }
}

const PADDING_PX = 3

const getLabelRect = ({ x, y }: Point, width: number, fontSize: number, lines: number): Rect => ({
  left: x - PADDING_PX,
  right: x + width + PADDING_PX,
  top: y - fontSize * 0.8,
  bottom: y + fontSize * (0.25 + (lines - 1) * LINE_HEIGHT),
})
