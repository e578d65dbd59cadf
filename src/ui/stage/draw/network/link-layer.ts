import type { NodeId } from '../../../../core/engine/protocol.ts'
import type { CaptionFocus } from '../../../../core/engine/scenario/schema.ts'
import { lerpPoint, type Point } from '../../../../view-model/scene/layout/geometry.ts'
import type { OccupiedStageArea } from '../../../../view-model/scene/layout/occupied-areas.ts'
import { getTextSlotRect } from '../../../../view-model/scene/layout/nodes/reserved-space.ts'
import type { StageLayout } from '../../../../view-model/scene/layout/stage-layout.ts'
import { findLinkLabelSlot, getFaultIconPosition } from '../../../../view-model/scene/layout/annotations/link-labels.ts'
import { unorderedNodePairKey, type LinkViewModel } from '../../../../view-model/scene/network/link-model.ts'
import { isOutsideSpotlight } from '../../../../view-model/scene/stage-scene.ts'
import type { NodePositions } from '../../../../view-model/scene/network/flight-path.ts'
import { roundToTenth, CachedSvgElement } from '../svg/cached-element.ts'
import { KeyedJoin } from '../svg/keyed-join.ts'
import { scissorsGlyph, getArrowheadPath } from '../svg/glyphs.ts'
import { setElementStageTarget } from '../../input/element-targets.ts'
import { getAriaLabel } from '../aria-labels.ts'

export class LinkLayer {
  private readonly renderers: KeyedJoin<LinkViewModel, LinkRenderer>
  private links: readonly LinkViewModel[] | undefined
  private positions: NodePositions | undefined
  private focus: CaptionFocus | undefined

  /** `layer` holds the link lines. `iconLayer` holds their fault icons and labels, above any partition line. */
  constructor(layer: CachedSvgElement, iconLayer: CachedSvgElement) {
    this.renderers = new KeyedJoin(layer, {
      key: ({ key }) => key,
      enter: (link) => new LinkRenderer(iconLayer, link),
      exit: (renderer) => renderer.remove(),
    })
  }

  /** Draws the links, with their fault labels outside the `occupied` areas. Returns the areas of the labels. */
  draw(
    links: readonly LinkViewModel[],
    positions: NodePositions,
    layout: StageLayout,
    focus?: CaptionFocus,
    occupied: readonly OccupiedStageArea[] = [],
  ): readonly OccupiedStageArea[] {
    if (links !== this.links || positions !== this.positions || focus !== this.focus) {
      this.focus = focus
      this.links = links
      this.positions = positions
      this.renderers.join(links, (renderer, link) => {
        const [a, b] = [positions.get(link.a), positions.get(link.b)]
        if (a && b) renderer.draw(link, a, b, layout, isOutsideSpotlight(focus, link.a, link.b))
      })
    }
    const labelRects: OccupiedStageArea[] = []
    for (const renderer of this.renderers.views.values()) {
      const rect = renderer.drawLabel(layout, renderer.model.faultLabel === '' ? [] : [...occupied, ...labelRects])
      if (rect) labelRects.push(rect)
    }
    return labelRects
  }

  get(from: NodeId, to: NodeId): LinkRenderer | undefined {
    return this.renderers.views.get(unorderedNodePairKey(from, to))
  }

  all(): readonly LinkRenderer[] {
    return [...this.renderers.views.values()].filter(({ model }) => !model.idle)
  }
}

export class LinkRenderer {
  model: LinkViewModel
  a: Point = { x: 0, y: 0 }
  b: Point = { x: 0, y: 0 }
  private readonly group: CachedSvgElement<'g'>
  private readonly innerLine: CachedSvgElement<'line'>
  private readonly lines: readonly CachedSvgElement<'line'>[]
  private readonly arrowheads: CachedSvgElement<'path'>
  private readonly icon: CachedSvgElement<'g'>
  private readonly label: CachedSvgElement<'text'>

  constructor(iconLayer: CachedSvgElement, link: LinkViewModel) {
    this.model = link
    this.group = new CachedSvgElement('g', 'target link').setAll({ role: 'button', tabindex: -1 })
    this.innerLine = this.group.addLazy('line', 'inner-line')
    this.lines = [this.group.add('line', 'hit'), this.group.add('line', 'wire'), this.innerLine]
    this.arrowheads = this.group.addLazy('path', 'arrowhead')
    this.icon = iconLayer.addLazy('g', 'scissors')
    this.icon.add('circle', 'gap').set('r', 12)
    this.icon.add('path', 'blades').set('d', scissorsGlyph)
    this.label = iconLayer.addLazy('text', 'tag')
    setElementStageTarget(this.group.node, { kind: 'link', from: link.a, to: link.b })
  }

  get element(): SVGElement {
    return this.group.node
  }

  get isIntact(): boolean {
    return this.model.state === 'whole'
  }

  setHighlighted(isHighlighted: boolean): void {
    this.group.set('data-highlighted', String(isHighlighted))
  }

  remove(): void {
    for (const part of [this.group, this.icon, this.label]) part.node.remove()
  }

  draw(link: LinkViewModel, a: Point, b: Point, layout: StageLayout, isDimmed: boolean): void {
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
      'data-ring': String(link.arrowsTo.length > 0),
      'data-dimmed': String(isDimmed),
    })
    for (const line of this.lines) line.setRounded({ x1: a.x, y1: a.y, x2: b.x, y2: b.y })
    this.innerLine.show(link.lineStyle === 'narrow')
    const fraction = getFaultIconPosition(link, a, b, layout)
    const middle = lerpPoint(a, b, fraction)
    const { unit, radius } = layout.sizes
    const toArrowhead = (id: NodeId) =>
      getArrowheadPath(id === link.b ? a : b, id === link.b ? b : a, Math.max(16 * unit, 8), radius + 4 * unit)
    this.arrowheads.show(link.arrowsTo.length > 0).set('d', link.arrowsTo.map(toArrowhead).join(' '))
    const angle = (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI + 90
    const hasIcon = link.state !== 'whole' && link.state !== 'severed'
    this.icon.show(hasIcon).set('data-state', link.state)
    this.icon.moveTo(middle.x, middle.y, ` rotate(${roundToTenth(angle)}) scale(${unit})`)
  }

  drawLabel(layout: StageLayout, occupied: readonly OccupiedStageArea[]): OccupiedStageArea | undefined {
    const slot = findLinkLabelSlot(this.model, this.a, this.b, layout, occupied)
    this.label.show(slot !== undefined)
    if (!slot) return undefined
    this.label.setTextAt(this.model.faultLabel, slot.x, slot.y + layout.sizes.small * 0.35)
    this.label.set('text-anchor', slot.anchor)
    return getTextSlotRect(slot, layout.sizes)
  }
}
