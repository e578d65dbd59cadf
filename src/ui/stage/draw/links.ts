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
import { SvgNode, rounded } from './svg-node.ts'
import { scissors } from './glyphs.ts'
import { standsFor } from '../input/hit-test.ts'
import { pressedText } from './aria-labels.ts'

/** The lines between nodes. */
export class Links {
  private readonly layer: SvgNode
  private readonly signs: SvgNode
  private readonly drawn = new Map<string, LinkDrawing>()
  private links: readonly LinkModel[] | undefined
  private places: NodePositions | undefined
  private eye: CueFocus | undefined

  /** `signs` lies over the cracks. */
  constructor(layer: SvgNode, signs: SvgNode) {
    this.layer = layer
    this.signs = signs
  }

  /** What was done to them is written where `ink` leaves room; returns where. */
  draw(
    links: readonly LinkModel[],
    places: NodePositions,
    layout: StageLayout,
    eye?: CueFocus,
    ink: readonly Occupancy[] = [],
  ): readonly Occupancy[] {
    if (links !== this.links || places !== this.places || eye !== this.eye) this.lay(links, places, layout, eye)
    const written: Occupancy[] = []
    for (const drawing of this.drawn.values()) {
      const words = drawing.write(layout, drawing.look.faultLabel === '' ? [] : [...ink, ...written])
      if (words) written.push(words)
    }
    return written
  }

  private lay(links: readonly LinkModel[], places: NodePositions, layout: StageLayout, eye?: CueFocus): void {
    this.eye = eye
    this.links = links
    this.places = places
    for (const link of links) {
      const [a, b] = [places.get(link.a), places.get(link.b)]
      if (!a || !b) continue
      let drawing = this.drawn.get(link.key)
      if (!drawing) {
        drawing = new LinkDrawing(this.layer, this.signs, link)
        this.drawn.set(link.key, drawing)
      }
      drawing.draw(link, a, b, layout, isOutOfFocus(eye, link.a, link.b))
    }
    if (links.length === this.drawn.size) return
    const present = new Set(links.map((link) => link.key))
    for (const [key, drawing] of this.drawn) {
      if (present.has(key)) continue
      drawing.remove()
      this.drawn.delete(key)
    }
  }

  get(from: NodeId, to: NodeId): LinkDrawing | undefined {
    return this.drawn.get(pairKey(from, to))
  }

  /** In the order in which they were drawn. */
  all(): readonly LinkDrawing[] {
    return [...this.drawn.values()].filter(({ look }) => !look.idle)
  }
}

export class LinkDrawing {
  look: LinkModel
  a: Point = { x: 0, y: 0 }
  b: Point = { x: 0, y: 0 }
  private readonly group: SvgNode<'g'>
  private readonly core: SvgNode<'line'>
  private readonly lines: readonly SvgNode<'line'>[]
  private readonly sign: SvgNode<'g'>
  private readonly words: SvgNode<'text'>

  constructor(layer: SvgNode, signs: SvgNode, link: LinkModel) {
    this.look = link
    this.group = layer.add('g', 'thing link').setAll({ role: 'button', tabindex: -1 })
    const core = this.group.later('line', 'core')
    this.core = core
    this.lines = [this.group.add('line', 'hit'), this.group.add('line', 'wire'), core]
    this.sign = signs.later('g', 'scissors')
    this.sign.add('circle', 'gap').set('r', 12)
    this.sign.add('path', 'blades').set('d', scissors)
    this.words = signs.later('text', 'words')
    standsFor(this.group.node, { kind: 'link', from: link.a, to: link.b })
  }

  get element(): SVGElement {
    return this.group.node
  }

  /** Would a stroke cut something here? */
  get isWhole(): boolean {
    return this.look.state === 'whole'
  }

  mark(chosen: boolean): void {
    this.group.set('data-chosen', String(chosen))
  }

  remove(): void {
    for (const part of [this.group, this.sign, this.words]) part.node.remove()
  }

  draw(link: LinkModel, a: Point, b: Point, layout: StageLayout, isAside: boolean): void {
    this.look = link
    this.group.show(!link.idle)
    this.a = a
    this.b = b
    this.group.setAll({
      'aria-label': pressedText(this.group, 'link', link.title),
      'data-state': link.state,
      'data-line': link.lineStyle,
      'data-client': String(link.client),
      'data-faint': String(link.isFaint),
      'data-back': String(isAside),
    })
    for (const line of this.lines) {
      line.setAll({ x1: rounded(a.x), y1: rounded(a.y), x2: rounded(b.x), y2: rounded(b.y) })
    }
    this.core.show(link.lineStyle === 'narrow')
    const share = getLinkIconFraction(link, a, b, layout)
    const middle = lerpPoint(a, b, share)
    const { unit } = layout.sizes
    const turn = (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI + 90
    const hasSign = link.state !== 'whole' && link.state !== 'severed'
    this.sign
      .show(hasSign)
      .set('data-state', link.state)
      .set('transform', `translate(${rounded(middle.x)},${rounded(middle.y)}) rotate(${rounded(turn)}) scale(${unit})`)
  }

  write(layout: StageLayout, ink: readonly Occupancy[]): Occupancy | undefined {
    const room = findLinkLabelSlot(this.look, this.a, this.b, layout, ink)
    this.words.show(room !== undefined)
    if (!room) return undefined
    this.words
      .setAll({
        x: rounded(room.x),
        y: rounded(room.y + layout.sizes.small * 0.35),
        'text-anchor': room.anchor,
      })
      .setText(this.look.faultLabel)
    return getTextSlotRect(room, layout.sizes)
  }
}
