import type { Point } from '../../../view-model/scene/layout/geometry.ts'
import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { LinkPath } from '../../../view-model/scene/link-geometry.ts'
import type { PacketModel } from '../../../view-model/scene/packet-model.ts'
import type { LabeledPacket } from '../../../view-model/scene/packet-labels.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { pause } from './glyphs.ts'
import { partOf, type Motion } from './motion.ts'
import { standsFor } from '../input/hit-test.ts'
import { pressedText } from './aria-labels.ts'

/** Messages under way, drawn by a pool of elements that are used again and again. */
export class Packets {
  private readonly layer: SvgNode
  private readonly inUse = new Map<string, PacketDrawing>()
  private readonly spare: PacketDrawing[] = []
  private readonly motion: () => Motion
  private frame = 0
  /** What a hand has thrown off its line. */
  thrown: ({ readonly key: string } & Throw) | undefined
  /** Called for what had the keyboard's focus when its message ended. */
  onEnd: (look: PacketModel) => void = () => {}

  /** `motion` makes a new one. */
  constructor(layer: SvgNode, motion: () => Motion) {
    this.layer = layer
    this.motion = motion
  }

  /** `isFalling`: was it lost on its way just now? */
  draw(
    packets: readonly LabeledPacket[],
    sizes: StageSizes,
    numbered: boolean,
    isFalling: (key: string) => boolean,
  ): void {
    this.frame++
    for (const packet of packets) {
      let drawing = this.inUse.get(packet.model.key)
      if (!drawing) {
        drawing = this.takeSpare(packet.model) ?? new PacketDrawing(this.layer, this.motion())
        this.inUse.set(packet.model.key, drawing)
      }
      drawing.frame = this.frame
      drawing.draw(packet, sizes, numbered)
    }
    if (this.inUse.size > packets.length) this.putBack(isFalling)
  }

  /** One that was dressed alike needs fewer changes. */
  private takeSpare({ routine, tone }: PacketModel): PacketDrawing | undefined {
    const place = this.spare.findLastIndex(({ worn }) => worn?.routine === routine && worn.tone === tone)
    return place < 0 ? this.spare.pop() : this.spare.splice(place, 1)[0]
  }

  private putBack(isFalling: (key: string) => boolean): void {
    for (const [key, drawing] of this.inUse) {
      if (drawing.frame === this.frame) continue
      this.inUse.delete(key)
      if (drawing.element === document.activeElement && drawing.look) this.onEnd(drawing.look)
      const rest = () => {
        drawing.rest()
        this.spare.push(drawing)
      }
      if (isFalling(key)) drawing.fall(rest, this.thrown?.key === key ? this.thrown : undefined)
      else rest()
    }
  }

  get(key: string): PacketDrawing | undefined {
    return this.inUse.get(key)
  }

  /** By order of arrival. */
  elements(): readonly SVGElement[] {
    return [...this.inUse.values()]
      .sort((a, b) => (a.look?.order ?? 0) - (b.look?.order ?? 0))
      .map((drawing) => drawing.element)
  }
}

/** A finger's width: the target of a packet is never smaller. */
const TARGET = 44
/** Among very many a larger one would hide its neighbours. */
const DOT_TARGET = 24
const FALL_MS = 900
interface Throw {
  /** So far from its place. */
  readonly from: Point
  /** In pixels a millisecond. */
  readonly speed: Point
}
/** Off its line and upwards, unless a hand has thrown it. */
const THROWN: Throw = { from: { x: 0, y: 0 }, speed: { x: -0.12, y: -0.42 } }
const GRAVITY = 0.00135

export class PacketDrawing {
  frame = 0
  look: PacketModel | undefined
  /** What it stood for last. */
  worn: PacketModel | undefined
  place = { x: 0, y: 0 }
  private led: Point = { x: 0, y: 0 }
  private readonly group: SvgNode<'g'>
  private readonly tail: SvgNode<'line'>
  private readonly hit: SvgNode<'rect'>
  private readonly body: SvgNode<'rect'>
  private readonly text: SvgNode<'text'>
  private readonly hold: SvgNode<'path'>
  private readonly number: SvgNode<'text'>
  private sizes: StageSizes | undefined
  shape = { width: 0, height: 0 }
  private readonly motion: Motion

  constructor(layer: SvgNode, motion: Motion) {
    this.motion = motion
    this.group = layer.add('g', 'thing packet').setAll({ role: 'button', tabindex: -1 })
    this.tail = this.group.add('line', 'tail')
    this.hit = this.group.add('rect', 'hit')
    this.body = this.group.add('rect', 'body')
    this.text = this.group.add('text', 'pill')
    this.hold = this.group.later('path', 'hold').set('d', pause)
    this.number = this.group.later('text', 'number')
  }

  get element(): SVGElement {
    return this.group.node
  }

  rest(): void {
    this.worn = this.look
    this.look = undefined
    this.group.show(false).setAll({ tabindex: -1, opacity: 1, 'aria-hidden': 'false' })
  }

  /** By a hand, so far from its place; undefined: it goes back there. */
  lead(by: Point | undefined): void {
    this.led = by ?? { x: 0, y: 0 }
    if (this.look) this.group.moveTo(this.place.x + this.led.x, this.place.y + this.led.y)
  }

  /** Off its line in a bow, and out of sight. */
  fall(then: () => void, { from, speed }: Throw = THROWN): void {
    const [x, y] = [this.place.x + from.x, this.place.y + from.y]
    // Nobody can drop it once more.
    this.group.set('aria-hidden', 'true')
    this.motion.run(
      FALL_MS,
      (ageMs) => {
        const [right, down] = [speed.x * ageMs, speed.y * ageMs + GRAVITY * ageMs ** 2]
        const turned = 0.13 * ageMs * (Math.sign(speed.x) || 1)
        const way = `translate(${rounded(x + right)},${rounded(y + down)}) rotate(${rounded(turned)})`
        this.group.setAll({ transform: way, opacity: rounded(1 - partOf(ageMs, FALL_MS / 2, FALL_MS)) })
      },
      then,
    )
  }

  draw(packet: LabeledPacket, sizes: StageSizes, numbered: boolean): void {
    const {
      model: look,
      path: way,
      x,
      y,
      text,
      labelOffset: beside,
      halfSize: half,
      isDimmed: isBack,
      isUnderLabel: isUnder = false,
    } = packet
    this.place = { x, y }
    this.group.moveTo(x + this.led.x, y + this.led.y).set('data-back', String(isBack))
    if (look !== this.look || sizes !== this.sizes || half.x * 2 !== this.shape.width) this.dress(packet, sizes)
    this.group.set('data-under', String(isUnder))
    this.trail(way, x, y)
    this.text.show(text !== '')
    if (text !== '') {
      const at = { x: rounded(beside?.x ?? 0), y: rounded((beside?.y ?? 0) + sizes.pill * 0.34) }
      this.text.setAll({ ...at, 'font-size': sizes.pill }).setText(text)
    }
    this.number.show(numbered)
    if (numbered) this.number.setText(String(look.order))
  }

  /** The tail lies behind it, on its link, and no longer than it has come. */
  private trail({ start }: LinkPath, x: number, y: number): void {
    const { look, sizes } = this
    const [dx, dy] = [start.x - x, start.y - y]
    const come = Math.hypot(dx, dy)
    if (!look || !sizes || come < 1) return
    const [ux, uy] = [dx / come, dy / come]
    const { width, height } = this.shape
    const reach = Math.min(width / 2 / Math.max(Math.abs(ux), 0.01), height / 2 / Math.max(Math.abs(uy), 0.01))
    const length = Math.min(come, reach + (look.routine ? 16 : 30) * sizes.unit)
    this.tail.setAll({ x2: Math.round(ux * length), y2: Math.round(uy * length) })
  }

  private dress({ model: look, halfSize: half, labelOffset: beside }: LabeledPacket, sizes: StageSizes): void {
    if (look.key !== this.look?.key) standsFor(this.group.node, { kind: 'message', messageId: look.messageId })
    this.look = look
    this.sizes = sizes
    const [width, height] = [half.x * 2, half.y * 2]
    this.shape = { width, height }
    const held = look.heldAt !== undefined
    this.group.show(true).setAll({
      'aria-label': pressedText(this.group, 'message', look.title),
      'data-tone': look.tone,
      'data-routine': String(look.routine),
      'data-dot': String(beside !== undefined),
      'data-held': String(held),
    })
    this.body.setAll({
      x: -width / 2,
      y: -height / 2,
      width,
      height,
      rx: look.carriesItems ? Math.min(6, height * 0.2) : height / 2,
    })
    const target = sizes.crowded ? DOT_TARGET : TARGET
    const reach = { width: Math.max(width, target), height: Math.max(height, target) }
    this.hit.setAll({ x: -reach.width / 2, y: -reach.height / 2, ...reach })
    this.hold.show(held).set('transform', `translate(${-width / 2 - 12 * sizes.unit},0) scale(${sizes.unit * 1.4})`)
    const y = beside ? height / 2 + sizes.small : -height / 2 + 4
    this.number.setAll({ x: width / 2 + 4, y, 'font-size': sizes.small })
  }
}
