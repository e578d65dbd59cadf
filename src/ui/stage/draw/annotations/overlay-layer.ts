import type { ProtocolVisual } from '../../../../core/engine/protocol/visuals.ts'
import type { CaptionFocus } from '../../../../core/engine/scenario/schema.ts'
import type { Rect } from '../../../../view-model/scene/layout/geometry.ts'
import type { StageElementSizes } from '../../../../view-model/scene/layout/stage-sizes.ts'
import { LABEL_LINE_HEIGHT_EM } from '../../../../view-model/scene/layout/label-slots.ts'
import {
  layOutProtocolOverlay,
  type ProtocolOverlayCollection,
  type ProtocolOverlayText,
} from '../../../../view-model/scene/protocol-overlay.ts'
import type { CachedSvgElement } from '../svg/cached-element.ts'
import { textWidth } from '../svg/text-width.ts'
import { layOutCells, NodeCollectionRenderer } from '../nodes/collection-renderer.ts'
import { wrapText } from '../../../../view-model/scene/text/text-wrapping.ts'

/** Draws the protocol state that belongs to no single node, such as a hash ring, and one headline number. */
export class ProtocolOverlayLayer {
  private readonly figure: CachedSvgElement<'g'>
  private readonly labels: WrappedText
  private readonly layer: CachedSvgElement
  private readonly collections = new Map<string, OverlayCollection>()
  private visuals: readonly ProtocolVisual[] | undefined
  private area: Rect | undefined
  private focus: CaptionFocus | undefined

  constructor(layer: CachedSvgElement) {
    this.layer = layer
    this.figure = layer.add('g', 'figure').set('role', 'img')
    this.labels = new WrappedText(this.figure)
  }

  draw(
    visuals: readonly ProtocolVisual[],
    area: Rect | undefined,
    sizes: StageElementSizes,
    focus: CaptionFocus | undefined,
  ): void {
    if (visuals === this.visuals && area === this.area && focus === this.focus) return
    this.focus = focus
    this.visuals = visuals
    this.area = area
    const model = area && layOutProtocolOverlay(visuals, area, sizes)
    const dimmedAttr = (key: string) => String(focus !== undefined && !focus.marks?.includes(key))
    this.figure.show(model !== undefined).set('aria-label', model?.description ?? '')
    this.figure.set('data-dimmed', dimmedAttr(visuals.find(({ is }) => is === 'figure')?.key ?? ''))
    this.labels.draw(model?.texts ?? [])
    for (const collection of model?.collections ?? []) {
      let renderer = this.collections.get(collection.key)
      if (!renderer) this.collections.set(collection.key, (renderer = new OverlayCollection(this.layer)))
      renderer.draw(collection, sizes)
      renderer.group.set('data-dimmed', dimmedAttr(collection.key))
    }
    for (const [key, renderer] of this.collections)
      if (!model?.collections.some((collection) => collection.key === key)) renderer.group.show(false)
  }
}

class OverlayCollection {
  readonly group: CachedSvgElement<'g'>
  private readonly shapes: Record<'group' | 'box' | 'text', CachedSvgElement>[] = []
  private readonly rows: NodeCollectionRenderer[] = []
  private readonly labels: WrappedText

  constructor(layer: CachedSvgElement) {
    this.group = layer.add('g', 'overlay-collection').set('role', 'img')
    this.labels = new WrappedText(this.group)
  }

  draw({ key, x, y, description, shapes, lines, texts }: ProtocolOverlayCollection, sizes: StageElementSizes): void {
    const { small, cellHeight } = sizes
    this.group.show(true).moveTo(x, y).set('aria-label', description)
    while (this.shapes.length < shapes.length) {
      const group = this.group.add('g', 'shape')
      this.shapes.push({ group, box: group.add('path', 'box'), text: group.addLazy('text', 'shape-name') })
    }
    for (const [i, { group, box, text }] of this.shapes.entries()) {
      const shape = shapes[i]
      group.show(shape !== undefined)
      text.show(shape?.at !== undefined)
      if (!shape) continue
      group.set('data-state', shape.state)
      box.set('d', shape.d)
      const [left, top] = shape.at ?? [0, 0]
      text.setTextAt(shape.text, left, top + small * 0.35, small)
    }
    while (this.rows.length < lines.length) this.rows.push(new NodeCollectionRenderer(this.group))
    for (const [i, row] of this.rows.entries()) {
      const groups = lines[i]
      const slot = { x: 0, y: i * (cellHeight + 6), towards: 'below', width: Infinity, depth: cellHeight } as const
      if (groups) row.draw(layOutCells({ key, as: 'row', name: description, groups }, slot, 1, sizes), sizes)
      else row.hide()
    }
    this.labels.draw(texts)
  }
}

class WrappedText {
  private readonly layer: CachedSvgElement
  private readonly lines: CachedSvgElement<'text'>[] = []

  constructor(layer: CachedSvgElement) {
    this.layer = layer
  }

  draw(labels: readonly ProtocolOverlayText[]): void {
    const lines = labels.flatMap((label) => {
      const { text, width, size } = label
      return wrapText(text, (line) => textWidth(line, size) < width, 4).map((line, i) => ({ label, line, i }))
    })
    while (this.lines.length < lines.length) this.lines.push(this.layer.add('text', 'overlay-text'))
    for (const [index, text] of this.lines.entries()) {
      const found = lines[index]
      text.show(found !== undefined)
      if (!found) continue
      const { as, x, y, size, anchor } = found.label
      text.setRounded({ x, y: y + size * (0.35 + LABEL_LINE_HEIGHT_EM * found.i), 'font-size': size })
      text.set('text-anchor', anchor).set('data-type', as).setText(found.line)
    }
  }
}
