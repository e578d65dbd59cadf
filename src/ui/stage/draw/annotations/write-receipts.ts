import { line } from 'd3-shape'
import type { Point, Rect } from '#view-model/scene/layout/geometry.ts'
import type { StageElementSizes } from '#view-model/scene/layout/stage-sizes.ts'
import type { AtRiskWritesCard } from '#view-model/scene/clients/write-cards.ts'
import { placeWriteReceipts, type ReceiptRectsByClient } from '#view-model/scene/clients/write-card-placement.ts'
import type { OccupiedStageArea } from '#view-model/scene/layout/occupied-areas.ts'
import type { StageLayout } from '#view-model/scene/layout/stage-layout.ts'
import { getReceiptCardBounds } from '#view-model/scene/layout/annotations/write-card-slots.ts'
import type { StageScene } from '#view-model/scene/stage-scene.ts'
import { CachedSvgElement } from '../svg/cached-element.ts'
import { roundToTenth, formatSvgPoint } from '#view-model/drawing/rounding.ts'
import { textWidth } from '../svg/text-width.ts'
import { FAULT_ANIMATION_MS } from '#runtime/player/slow-motion.ts'
import { easedProgress, type Animator } from '../animations/animator.ts'
import { getConnectorPath } from './card-connector.ts'
import { fitInTwoLines } from '#view-model/scene/text/text-wrapping.ts'

/** The zigzag along which a lost write's card rips: x positions from top to bottom, as fractions of its width. */
const TEAR_POINTS = [0.83, 0.77, 0.84, 0.78, 0.83]

/** Returns the SVG path of one piece of a torn card, between a straight edge at `x` and the torn `edge`. */
const paperPath = (x: number, edge: readonly Point[], height: number): string =>
  `${line()([[x, 0], ...edge.map((point): [number, number] => [point.x, point.y]), [x, height]])}Z`

const formatCount = (count: number): string => `× ${count}`
const countBadgeWidth = (count: number, small: number): number =>
  count > 1 ? textWidth(formatCount(count), small) + small : 0

export class WriteReceiptLayer {
  private readonly layer: CachedSvgElement
  /** The cached layout. Recomputed when the receipts or the layout change, and while nodes are moving. */
  private last:
    | (Pick<StageScene, 'receipts'> & { layout: StageLayout; isSettled: boolean; rects: ReceiptRectsByClient })
    | undefined
  private readonly cards = new Map<string, ReceiptCard>()
  private readonly createAnimator: () => Animator

  constructor(layer: CachedSvgElement, createAnimator: () => Animator) {
    this.layer = layer
    this.createAnimator = createAnimator
  }

  draw(
    { receipts, nodes }: StageScene,
    occupied: readonly OccupiedStageArea[],
    layout: StageLayout,
  ): readonly OccupiedStageArea[] {
    const { sizes } = layout
    if (receipts !== this.last?.receipts || layout !== this.last.layout || !this.last.isSettled) {
      const models = nodes.map(({ model }) => model)
      const isSettled = nodes.every(({ model, y }) => layout.positions.get(model.id)?.y === y)
      this.last = { receipts, layout, isSettled, rects: placeWriteReceipts(receipts, models, occupied, layout) }
    }
    const { rects } = this.last
    for (const receipt of receipts) {
      if (this.cards.has(receipt.client)) continue
      this.cards.set(receipt.client, new ReceiptCard(this.layer, this.createAnimator()))
    }
    for (const [client, card] of this.cards) {
      const receipt = receipts.find((other) => other.client === client)
      card.draw(receipt, rects.get(client), layout.positions.get(client), sizes)
    }
    return [...rects].flatMap(([nodeId, rect]) => [
      { ...rect, kind: 'receipt', nodeId },
      getReceiptCardBounds(rect, sizes),
    ])
  }
}

/** A card beside a client that shows an acknowledged write. It rips in two if the write is lost. */
class ReceiptCard {
  // Screen readers get the same information from the caption and the inspector.
  private readonly group = new CachedSvgElement('g', 'receipt').set('aria-hidden', 'true')
  private readonly connector = this.group.add('path', 'connector')
  private readonly tornPiece = this.group.add('path', 'paper')
  private readonly paper = this.group.add('path', 'paper')
  private readonly requestLines = [this.group.add('text', 'request'), this.group.add('text', 'request')]
  private readonly ackLine = this.group.add('text', 'ack')
  private readonly countBackground = this.group.addLazy('rect', 'count-bg')
  private readonly count = this.group.addLazy('text', 'count')
  private readonly animator: Animator
  private wasIntact = false
  private lastInputs: readonly unknown[] = []
  private tearPivot = { x: 0, y: 0 }

  constructor(layer: CachedSvgElement, animator: Animator) {
    layer.append(this.group)
    this.animator = animator
  }

  draw(
    receipt: AtRiskWritesCard | undefined,
    rect: Rect | undefined,
    owner: Point | undefined,
    sizes: StageElementSizes,
  ): void {
    const { small } = sizes
    const inputs = [receipt, rect?.left, rect?.top, rect?.right, owner, small]
    if (inputs.every((input, i) => input === this.lastInputs[i])) return
    this.lastInputs = inputs
    this.group.show(receipt !== undefined && rect !== undefined)
    if (!receipt || !rect) {
      this.wasIntact = false
      return this.animator.stop()
    }
    const width = rect.right - rect.left
    const height = rect.bottom - rect.top
    this.group.moveTo(rect.left, rect.top)
    this.connector.set('d', owner ? getConnectorPath(owner, rect, sizes) : '')
    this.tearPivot = { x: width * 0.9, y: height / 2 }
    const tear = TEAR_POINTS.map((x, i) => ({ x: x * width, y: (height * i) / (TEAR_POINTS.length - 1) }))
    const side = (x: number) => [0, height].map((y) => ({ x, y }))
    this.paper.set('d', paperPath(0, receipt.isLost ? tear : side(width), height))
    this.tornPiece.show(receipt.isLost).set('d', paperPath(width, tear, height))
    const inner = width * (receipt.isLost ? Math.min(...TEAR_POINTS) : 1) - small * 0.8
    // A compact card has space only for the acknowledgement.
    const isCompact = height < small * 2
    this.drawText(isCompact ? { ...receipt, requestTexts: [], count: 1 } : receipt, inner, width, small)
    if (!receipt.isLost) {
      this.animator.stop()
      this.drawTear(0, small)
    } else if (this.wasIntact)
      this.animator.run(FAULT_ANIMATION_MS.tear, (elapsedMs) =>
        this.drawTear(easedProgress(elapsedMs, 0, FAULT_ANIMATION_MS.tear), small),
      )
    else if (!this.animator.isRunning) this.drawTear(1, small)
    this.wasIntact = !receipt.isLost
  }

  /** Draws the text without truncating it: it wraps to a second line, or a shorter wording is used. */
  private drawText(receipt: AtRiskWritesCard, inner: number, width: number, small: number): void {
    const { requestTexts, ackTexts, count } = receipt
    // With two lines, the first is level with the count badge and must leave space for it.
    const narrowWidth = Math.min(inner, width - countBadgeWidth(count, small) - small * 0.7)
    const fits = (content: string, lineCount: 1 | 2) =>
      textWidth(content, small, 'mono') <= (lineCount === 1 ? inner : narrowWidth)
    const candidates = requestTexts.map((text) => fitInTwoLines(text, fits))
    const lines =
      candidates.find((candidate) => candidate !== undefined) ??
      // Fall back to the first word: `order` for `order seats = 7`.
      (requestTexts[0] ?? '').split(' ', 1).filter((word) => word.length > 2 && fits(word, 2))
    const heights = [[1.2], [1.7, 2.95], [1.1, 2.2, 3.25]][lines.length] ?? []
    const put = (text: CachedSvgElement<'text'>, row: number, content: string) =>
      text.setTextAt(content, small * 0.6, small * (heights[row] ?? 0), small)
    for (const [i, text] of this.requestLines.entries()) put(text, i, lines[i] ?? '')
    put(this.ackLine, lines.length, ackTexts.find((content) => textWidth(content, small) <= inner) ?? '')
    this.drawCount(candidates[0] ? count : 1, width, small)
  }

  private drawCount(count: number, width: number, small: number): void {
    this.countBackground.show(count > 1)
    this.count.show(count > 1)
    if (count < 2) return
    const badgeWidth = countBadgeWidth(count, small)
    this.countBackground.setRounded({ x: width - badgeWidth, y: -small * 0.9, width: badgeWidth })
    this.countBackground.setRounded({ height: small * 1.7, rx: small * 0.85 })
    this.count.setTextAt(formatCount(count), width - badgeWidth / 2, small * 0.3, small)
  }

  private drawTear(fraction: number, small: number): void {
    const right = fraction * small * 0.85
    const down = fraction * small * 0.3
    this.tornPiece.moveTo(right, down, ` rotate(${roundToTenth(fraction * 6)},${formatSvgPoint(this.tearPivot)})`)
    this.group.set('data-torn', String(fraction > 0))
  }
}
