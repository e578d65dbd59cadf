import type { Visual } from '../../../core/engine/visuals.ts'
import type { CueFocus } from '../../../core/engine/scenario.ts'
import type { Rect } from '../../../view-model/scene/layout/geometry.ts'
import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import { LINE_HEIGHT } from '../../../view-model/scene/layout/label-slots.ts'
import type { OverlayCollectionModel, OverlayText } from '../../../view-model/scene/overlay-layout.ts'
import { layOutOverlay } from '../../../view-model/scene/overlay-layout.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { textWidth } from './text-measure.ts'
import { laid, CollectionRenderer } from './collection.ts'
import { wrapped } from './wrap.ts'

/** What lies on no node: places beside them, and the one number that they are about. */
export class Picture {
  private readonly figure: SvgNode<'g'>
  private readonly words: Writing
  private readonly layer: SvgNode
  private readonly places = new Map<string, PlaceDrawing>()
  private marks: readonly Visual[] | undefined
  private area: Rect | undefined
  private eye: CueFocus | undefined

  constructor(layer: SvgNode) {
    this.layer = layer
    this.figure = layer.add('g', 'figure').set('role', 'img')
    this.words = new Writing(this.figure)
  }

  draw(marks: readonly Visual[], area: Rect | undefined, sizes: StageSizes, eye: CueFocus | undefined): void {
    if (marks === this.marks && area === this.area && eye === this.eye) return
    this.eye = eye
    this.marks = marks
    this.area = area
    const look = area && layOutOverlay(marks, area, sizes)
    const isAside = (key: string) => String(eye !== undefined && !eye.marks?.includes(key))
    this.figure.show(look !== undefined).set('aria-label', look?.description ?? '')
    this.figure.set('data-back', isAside(marks.find(({ is }) => is === 'figure')?.key ?? ''))
    this.words.write(look?.texts ?? [])
    for (const place of look?.collections ?? []) {
      let drawing = this.places.get(place.key)
      if (!drawing) this.places.set(place.key, (drawing = new PlaceDrawing(this.layer)))
      drawing.draw(place, sizes)
      drawing.group.set('data-back', isAside(place.key))
    }
    for (const [key, drawing] of this.places) if (!look?.collections.some((place) => place.key === key)) drawing.hide()
  }
}

class PlaceDrawing {
  readonly group: SvgNode<'g'>
  private readonly shapes: { group: SvgNode<'g'>; box: SvgNode<'path'>; text: SvgNode<'text'> }[] = []
  private readonly rows: CollectionRenderer[] = []
  private readonly words: Writing

  constructor(layer: SvgNode) {
    this.group = layer.add('g', 'free-place').set('role', 'img')
    this.words = new Writing(this.group)
  }

  hide(): void {
    this.group.show(false)
  }

  draw({ key, x, y, description: says, shapes, lines, texts: words }: OverlayCollectionModel, sizes: StageSizes): void {
    const { small, cellHeight } = sizes
    this.group.show(true).moveTo(x, y).set('aria-label', says)
    while (this.shapes.length < shapes.length) {
      const group = this.group.add('g', 'shape')
      this.shapes.push({ group, box: group.add('path', 'box'), text: group.later('text', 'shape-name') })
    }
    for (const [i, { group, box, text }] of this.shapes.entries()) {
      const shape = shapes[i]
      group.show(shape !== undefined)
      text.show(shape?.at !== undefined)
      if (!shape) continue
      group.set('data-state', shape.state)
      box.set('d', shape.d)
      const [left, top] = shape.at ?? [0, 0]
      text.setAll({ x: rounded(left), y: rounded(top + small * 0.35), 'font-size': small }).setText(shape.text)
    }
    while (this.rows.length < lines.length) this.rows.push(new CollectionRenderer(this.group))
    for (const [i, row] of this.rows.entries()) {
      const bundles = lines[i]
      const room = {
        x: 0,
        y: i * (cellHeight + 6),
        towards: 'below',
        width: Infinity,
        depth: cellHeight,
      } as const
      if (bundles) row.draw(laid({ key, as: 'row', name: says, groups: bundles }, room, 1, sizes), sizes)
      else row.hide()
    }
    this.words.write(words)
  }
}

/** Texts that take as many lines as they need. */
class Writing {
  private readonly layer: SvgNode
  private readonly lines: SvgNode<'text'>[] = []

  constructor(layer: SvgNode) {
    this.layer = layer
  }

  write(words: readonly OverlayText[]): void {
    const lines = words.flatMap((one) => {
      const { text, width, size } = one
      return wrapped(text, (line) => textWidth(line, size) < width, 3).map((line, i) => ({ one, line, i }))
    })
    while (this.lines.length < lines.length) this.lines.push(this.layer.add('text', 'picture-words'))
    for (const [place, text] of this.lines.entries()) {
      const found = lines[place]
      text.show(found !== undefined)
      if (!found) continue
      const { as, x, y, size, anchor } = found.one
      text.setAll({
        x: rounded(x),
        y: rounded(y + size * (0.35 + LINE_HEIGHT * found.i)),
        'font-size': rounded(size),
      })
      text.set('text-anchor', anchor).set('data-as', as).setText(found.line)
    }
  }
}
