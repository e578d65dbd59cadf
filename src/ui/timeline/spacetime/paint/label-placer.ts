import { textWidth } from '../../../stage/draw/svg/text-width.ts'
import { rectToPolygon, type DiagramTextStyle, type DiagramDrawingBackend } from './drawing-backend.ts'
import { rectsOverlap, type Point, type Rect } from '../../../../view-model/scene/layout/geometry.ts'

interface Label {
  readonly text: string
  readonly at: Point
  readonly style: DiagramTextStyle
  readonly opacity: number
}

/** Places labels so that they do not overlap. Earlier labels take priority. */
export class LabelPlacer {
  private readonly labels: Label[] = []
  private readonly taken: Rect[] = []

  private readonly bounds: Rect

  constructor(bounds: Rect) {
    this.bounds = bounds
  }

  /** Places a label at the first position that is within bounds and overlaps no other label. Returns false if none is. */
  place(text: string, candidates: readonly Point[], style: DiagramTextStyle, opacity = 1): boolean {
    const width = textWidth(text, style.fontSize)
    const { left, right, top, bottom } = this.bounds
    const isFree = (rect: Rect) =>
      rect.left >= left &&
      rect.right <= right &&
      rect.top >= top &&
      rect.bottom <= bottom &&
      this.taken.every((other) => !rectsOverlap(other, rect))
    const at = candidates.find((point) => isFree(getLabelRect(point, width, style.fontSize)))
    if (!at) return false
    this.taken.push(getLabelRect(at, width, style.fontSize))
    this.labels.push({ text, at, style, opacity })
    return true
  }

  /** Draws the labels that reach into the area being repainted, which starts at `dirtyX`. */
  draw(pen: DiagramDrawingBackend, dirtyX: number): void {
    for (const { text, at, style, opacity } of this.labels) {
      if (at.x + textWidth(text, style.fontSize) + PADDING_PX < dirtyX) continue
      pen.setOpacity(opacity)
      if (style.box) {
        const rect = getLabelRect(at, textWidth(text, style.fontSize), style.fontSize)
        pen.polygons([rectToPolygon({ ...rect, top: rect.top - 2, bottom: rect.bottom + 1 })], style.box)
      }
      pen.text(text, at, style)
    }
    pen.setOpacity(1)
  }
}

const PADDING_PX = 4

const getLabelRect = ({ x, y }: Point, width: number, fontSize: number): Rect => ({
  left: x - PADDING_PX,
  right: x + width + PADDING_PX,
  top: y - fontSize * 0.8,
  bottom: y + fontSize * 0.25,
})
