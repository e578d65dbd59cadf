import { line } from 'd3-shape'
import type { Point, Rect } from '../../../view-model/scene/layout/geometry.ts'
import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { Receipt } from '../../../view-model/scene/receipts.ts'
import { placeReceipts, type ReceiptRects } from '../../../view-model/scene/receipt-placement.ts'
import type { Occupancy } from '../../../view-model/scene/layout/occupancy.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import { getReceiptExtent } from '../../../view-model/scene/layout/receipt-slots.ts'
import type { Scene } from '../../../view-model/scene/scene.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { textWidth } from './text-measure.ts'
import { ANIMATION_MS } from '../../../runtime/player/slow-motion.ts'
import { partOf, type Motion } from './motion.ts'
import { tetherOf } from './tether.ts'
import { inTwo } from './wrap.ts'

/** Where it tears, as shares of its width, from top to bottom. */
const TEAR = [0.83, 0.77, 0.84, 0.78, 0.83]

const timesOf = (count: number): string => `× ${count}`
const wideOf = (count: number, small: number): number => (count > 1 ? textWidth(timesOf(count), small) + small : 0)

/** What clients hold, beside them. */
export class Receipts {
  private readonly layer: SvgNode
  /** They stay until the next step of the run, or until nodes have come to rest. */
  private last: (Pick<Scene, 'receipts'> & { layout: StageLayout; isSettled: boolean; held: ReceiptRects }) | undefined
  private readonly cards = new Map<string, Card>()
  private readonly motion: () => Motion

  constructor(layer: SvgNode, motion: () => Motion) {
    this.layer = layer
    this.motion = motion
  }

  /** Where `ink` leaves room. Returns what they cover. */
  draw({ receipts, nodes }: Scene, ink: readonly Occupancy[], layout: StageLayout): readonly Occupancy[] {
    const { sizes } = layout
    if (receipts !== this.last?.receipts || layout !== this.last.layout || !this.last.isSettled) {
      const looks = nodes.map(({ model: look }) => look)
      const isSettled = nodes.every(({ model: look, y }) => layout.positions.get(look.id)?.y === y)
      this.last = { receipts, layout, isSettled, held: placeReceipts(receipts, looks, ink, layout) }
    }
    const { held } = this.last
    for (const receipt of receipts) {
      if (this.cards.has(receipt.client)) continue
      this.cards.set(receipt.client, new Card(this.layer, this.motion()))
    }
    for (const [client, card] of this.cards) {
      const receipt = receipts.find((each) => each.client === client)
      card.draw(receipt, held.get(client), layout.positions.get(client), sizes)
    }
    return [...held].flatMap(([of, room]) => [{ ...room, kind: 'receipt', nodeId: of }, getReceiptExtent(room, sizes)])
  }
}

/** A card that tears along the fault line, and stays torn. */
class Card {
  private readonly group: SvgNode<'g'>
  private readonly tether: SvgNode<'path'>
  private readonly rest: SvgNode<'path'>
  private readonly paper: SvgNode<'path'>
  private readonly what: readonly SvgNode<'text'>[]
  private readonly said: SvgNode<'text'>
  private readonly ground: SvgNode<'rect'>
  private readonly count: SvgNode<'text'>
  private readonly motion: Motion
  private wasWhole = false
  private drawn: readonly unknown[] = []
  /** Of what is torn off. */
  private middle = { x: 0, y: 0 }

  constructor(layer: SvgNode, motion: Motion) {
    // The sentence and the panel say the same, to everybody.
    this.group = layer.add('g', 'receipt').set('aria-hidden', 'true')
    this.tether = this.group.add('path', 'tether')
    this.rest = this.group.add('path', 'paper')
    this.paper = this.group.add('path', 'paper')
    this.what = [this.group.add('text', 'what'), this.group.add('text', 'what')]
    this.said = this.group.add('text', 'said')
    this.ground = this.group.later('rect', 'count-ground')
    this.count = this.group.later('text', 'count')
    this.motion = motion
  }

  draw(receipt: Receipt | undefined, room: Rect | undefined, owner: Point | undefined, sizes: StageSizes): void {
    const { small } = sizes
    const given = [receipt, room?.left, room?.top, room?.right, owner, small]
    if (given.every((each, i) => each === this.drawn[i])) return
    this.drawn = given
    this.group.show(receipt !== undefined && room !== undefined)
    if (!receipt || !room) {
      this.wasWhole = false
      return this.motion.stop()
    }
    const [width, height] = [room.right - room.left, room.bottom - room.top]
    this.group.moveTo(room.left, room.top)
    this.tether.set('d', owner ? tetherOf(owner, room, sizes) : '')
    this.middle = { x: width * 0.9, y: height / 2 }
    const tear = TEAR.map((share, i): [number, number] => [share * width, (height * i) / (TEAR.length - 1)])
    const outline = line()
    const edge = receipt.isLost
      ? tear
      : ([
          [width, 0],
          [width, height],
        ] as [number, number][])
    this.paper.set('d', `${outline([[0, 0], ...edge, [0, height]])}Z`)
    this.rest.show(receipt.isLost).set('d', `${outline([[width, 0], ...tear, [width, height]])}Z`)
    const inner = width * (receipt.isLost ? Math.min(...TEAR) : 1) - small * 0.8
    // A slip has room for what was said, and no more.
    const isSlip = height < small * 2
    this.write(isSlip ? { ...receipt, requestTexts: [], count: 1 } : receipt, inner, width, small)
    if (!receipt.isLost) {
      this.motion.stop()
      this.apart(0, small)
    } else if (this.wasWhole)
      this.motion.run(ANIMATION_MS.tear, (ageMs) => this.apart(partOf(ageMs, 0, ANIMATION_MS.tear), small))
    else if (!this.motion.isRunning) this.apart(1, small)
    this.wasWhole = !receipt.isLost
  }

  /** Nothing is cut off: it goes on in a second line, or is said in fewer words. */
  private write(
    { requestTexts: what, ackTexts: said, count }: Receipt,
    inner: number,
    width: number,
    small: number,
  ): void {
    // The upper one of two lines runs beside the number.
    const beside = Math.min(inner, width - wideOf(count, small) - small * 0.7)
    const fits = (words: string, of: 1 | 2) => textWidth(words, small, 'mono') <= (of === 1 ? inner : beside)
    const ways = what.map((text) => inTwo(text, fits))
    const lines =
      ways.find((way) => way !== undefined) ??
      // `order`, of `order seats = 7`.
      (what[0] ?? '').split(' ', 1).filter((word) => word.length > 2 && fits(word, 2))
    const heights = [[1.2], [1.7, 2.95], [1.1, 2.2, 3.25]][lines.length] ?? []
    const put = (text: SvgNode<'text'>, place: number, words: string): void => {
      text.setAll({ x: rounded(small * 0.6), y: rounded(small * (heights[place] ?? 0)), 'font-size': small })
      text.setText(words)
    }
    for (const [i, text] of this.what.entries()) put(text, i, lines[i] ?? '')
    put(this.said, lines.length, said.find((words) => textWidth(words, small) <= inner) ?? '')
    this.counted(ways[0] ? count : 1, width, small)
  }

  private counted(count: number, width: number, small: number): void {
    this.ground.show(count > 1)
    this.count.show(count > 1)
    if (count < 2) return
    const wide = wideOf(count, small)
    this.ground.setAll({ x: rounded(width - wide), y: rounded(-small * 0.9), width: rounded(wide) })
    this.ground.setAll({ height: rounded(small * 1.7), rx: rounded(small * 0.85) })
    this.count
      .setAll({ x: rounded(width - wide / 2), y: rounded(small * 0.3), 'font-size': small })
      .setText(timesOf(count))
  }

  private apart(share: number, small: number): void {
    const { x, y } = this.middle
    const [right, down] = [share * small * 0.85, share * small * 0.3]
    this.rest.set(
      'transform',
      `translate(${rounded(right)},${rounded(down)}) rotate(${rounded(share * 6)},${rounded(x)},${rounded(y)})`,
    )
    this.group.set('data-torn', String(share > 0))
  }
}
