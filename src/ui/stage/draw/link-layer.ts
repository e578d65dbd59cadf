import type { NodeId } from '../../../core/engine/protocol.ts'
import type { CueFocus } from '../../../core/engine/scenario.ts'
import { lerpPoint, type Point } from '../../../view-model/scene/layout/geometry.ts'
import type { Occupancy } from '../../../view-model/scene/layout/occupancy.ts'
import { getTextSlotRect } from '../../../view-model/scene/layout/node-slots.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import { findLinkLabelSlot, getLinkIconFraction } from '../../../view-model/scene/layout/link-labels.ts'
import { pairKey, type LinkModel } from '../../../view-model/scene/link-model.ts'
import { isOutOfFocus } from '../../../view-model/scene/scene.ts'
import type { NodePositions } from '../../../view-model/scene/link-geometry.ts'
import { SvgNode, roundToTenth } from './svg-node.ts'
import { scissorsGlyph } from './glyphs.ts'
import { setElementTarget } from '../input/hit-test.ts'
import { getAriaLabel } from './aria-labels.ts'

export class LinkLayer {
  private readonly layer: SvgNode
  private readonly iconLayer: SvgNode
  private readonly renderers = new Map<string, LinkRenderer>()
  private links: readonly LinkModel[] | undefined
  private positions: NodePositions | undefined
  private focus: CueFocus | undefined

  /** `iconLayer` holds the scissors and labels, and lies above the partition cracks. */
  constructor(layer: SvgNode, iconLayer: SvgNode) {
    this.layer = layer
    this.iconLayer = iconLayer
  }

  /** Draws the links, with their fault labels outside the `occupied` areas. Returns the areas of the labels. */
  draw(
    links: readonly LinkModel[],
    positions: NodePositions,
    layout: StageLayout,
    focus?: CueFocus,
    occupied: readonly Occupancy[] = [],
  ): readonly Occupancy[] {
    if (links !== this.links || positions !== this.positions || focus !== this.focus)
      this.drawLines(links, positions, layout, focus)
    const labelRects: Occupancy[] = []
    for (const renderer of this.renderers.values()) {
      const rect = renderer.drawLabel(layout, renderer.model.faultLabel === '' ? [] : [...occupied, ...labelRects])
      if (rect) labelRects.push(rect)
    }
    return labelRects
  }

  private drawLines(
    links: readonly LinkModel[],
    positions: NodePositions,
    layout: StageLayout,
    focus?: CueFocus,
  ): void {
    this.focus = focus
    this.links = links
    this.positions = positions
    for (const link of links) {
      const [a, b] = [positions.get(link.a), positions.get(link.b)]
      if (!a || !b) continue
      let renderer = this.renderers.get(link.key)
      if (!renderer) {
        renderer = new LinkRenderer(this.layer, this.iconLayer, link)
        this.renderers.set(link.key, renderer)
      }
      renderer.draw(link, a, b, layout, isOutOfFocus(focus, link.a, link.b))
    }
    if (links.length === this.renderers.size) return
    const present = new Set(links.map((link) => link.key))
    for (const [key, renderer] of this.renderers) {
      if (present.has(key)) continue
      renderer.remove()
      this.renderers.delete(key)
    }
  }

  get(from: NodeId, to: NodeId): LinkRenderer | undefined {
    return this.renderers.get(pairKey(from, to))
  }

  all(): readonly LinkRenderer[] {
    return [...this.renderers.values()].filter(({ model }) => !model.idle)
  }
}

export class LinkRenderer {
  model: LinkModel
  a: Point = { x: 0, y: 0 }
  b: Point = { x: 0, y: 0 }
  private readonly group: SvgNode<'g'>
  private readonly innerLine: SvgNode<'line'>
  private readonly lines: readonly SvgNode<'line'>[]
  private readonly icon: SvgNode<'g'>
  private readonly label: SvgNode<'text'>

  constructor(layer: SvgNode, iconLayer: SvgNode, link: LinkModel) {
    this.model = link
    this.group = layer.add('g', 'thing link').setAll({ role: 'button', tabindex: -1 })
    const innerLine = this.group.addLazy('line', 'core')
    this.innerLine = innerLine
    this.lines = [this.group.add('line', 'hit'), this.group.add('line', 'wire'), innerLine]
    this.icon = iconLayer.addLazy('g', 'scissors')
    this.icon.add('circle', 'gap').set('r', 12)
    this.icon.add('path', 'blades').set('d', scissorsGlyph)
    this.label = iconLayer.addLazy('text', 'words')
    setElementTarget(this.group.node, { kind: 'link', from: link.a, to: link.b })
  }

  get element(): SVGElement {
    return this.group.node
  }

  get isIntact(): boolean {
    return this.model.state === 'whole'
  }

  setHighlighted(isHighlighted: boolean): void {
    this.group.set('data-chosen', String(isHighlighted))
  }

  remove(): void {
    for (const part of [this.group, this.icon, this.label]) part.node.remove()
  }

  draw(link: LinkModel, a: Point, b: Point, layout: StageLayout, isDimmed: boolean): void {
    this.model = link
    this.group.show(!link.idle)
    this.a = a
    this.b = b
    this.group.setAll({
      'aria-label': getAriaLabel(this.group, 'link', link.title),
      'data-state': link.state,
      'data-line': link.lineStyle,
      'data-client': String(link.client),
      'data-faint': String(link.isFaint),
      'data-back': String(isDimmed),
    })
    for (const line of this.lines) {
      line.setAll({ x1: roundToTenth(a.x), y1: roundToTenth(a.y), x2: roundToTenth(b.x), y2: roundToTenth(b.y) })
    }
    this.innerLine.show(link.lineStyle === 'narrow')
    const fraction = getLinkIconFraction(link, a, b, layout)
    const middle = lerpPoint(a, b, fraction)
    const { unit } = layout.sizes
    const angle = (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI + 90
    const hasIcon = link.state !== 'whole' && link.state !== 'severed'
    this.icon
      .show(hasIcon)
      .set('data-state', link.state)
      .set(
        'transform',
        `translate(${roundToTenth(middle.x)},${roundToTenth(middle.y)}) rotate(${roundToTenth(angle)}) scale(${unit})`,
      )
  }

  drawLabel(layout: StageLayout, occupied: readonly Occupancy[]): Occupancy | undefined {
    const slot = findLinkLabelSlot(this.model, this.a, this.b, layout, occupied)
    this.label.show(slot !== undefined)
    if (!slot) return undefined
    this.label
      .setAll({
        x: roundToTenth(slot.x),
        y: roundToTenth(slot.y + layout.sizes.small * 0.35),
        'text-anchor': slot.anchor,
      })
      .setText(this.model.faultLabel)
    return getTextSlotRect(slot, layout.sizes)
  }
}
