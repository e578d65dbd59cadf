import type { Point } from '../../../view-model/scene/layout/geometry.ts'
import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { ItemGroup } from '../../../view-model/scene/node-storage.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { check } from './glyphs.ts'
import { textWidth, valueIn } from './text-measure.ts'

/** Where nothing is known to be safe, there is room for the sign all the same: a commit moves nothing. */
export const widthOf = ({ text, state, version: stamp }: ItemGroup, sizes: StageSizes): number =>
  stampWidth(stamp, sizes) +
  textWidth(text, sizes.cell, 'mono') +
  sizes.cell * 1.1 +
  (state === 'sure' || state === 'open' ? signWidth(sizes) : 0)

/** The same within so many px: what has to be said in fewer words takes no more room than these. */
export function widthWithin(bundle: ItemGroup, most: number, sizes: StageSizes): number {
  const whole = widthOf(bundle, sizes)
  if (whole <= most) return whole
  const { text } = bundle
  const around = whole - textWidth(text, sizes.cell, 'mono')
  const brief = valueIn(text, sizes.cell, most - around + sizes.cell * 0.5, 'mono')
  return brief.endsWith('…') ? most : Math.min(most, around + textWidth(brief, sizes.cell, 'mono'))
}

const stampWidth = (stamp: string | undefined, { cell }: StageSizes): number =>
  stamp === undefined ? 0 : textWidth(stamp, cell) + cell * 0.6

const signWidth = ({ cell }: StageSizes): number => cell * 0.85

/** One thing, or several that are told as one. */
export class ThingBox {
  bundle: ItemGroup | undefined
  /** The middle of its left edge. */
  at: Point = { x: 0, y: 0 }
  width = 0
  private readonly group: SvgNode<'g'>
  private readonly box: SvgNode<'rect'>
  private readonly text: SvgNode<'text'>
  private readonly tab: SvgNode<'rect'>
  private readonly stamp: SvgNode<'text'>
  private readonly sign: SvgNode<'path'>
  private readonly strike: SvgNode<'line'>

  constructor(parent: SvgNode) {
    this.group = parent.add('g', 'cell')
    this.box = this.group.add('rect', 'box')
    this.text = this.group.add('text', 'value')
    this.tab = this.group.later('rect', 'tab')
    this.stamp = this.group.later('text', 'stamp')
    this.strike = this.group.later('line', 'strike')
    this.sign = this.group.later('path', 'sign').set('d', check)
  }

  hide(): void {
    this.bundle = undefined
    this.group.show(false)
  }

  draw(bundle: ItemGroup, at: Point, whole: number, sizes: StageSizes): void {
    this.bundle = bundle
    this.at = at
    this.width = whole
    const { cell, cellHeight } = sizes
    const { text, state } = bundle
    this.group.show(true).set('data-state', state)
    this.moveTo(at)
    this.box.setAll({ y: -cellHeight / 2, width: rounded(whole), height: cellHeight, rx: 6 })
    const inset = state === 'sure' ? signWidth(sizes) : 0
    const inner = whole - inset - cell * 0.6
    // A stamp takes the room of a key, but not that of a value.
    const isStamped = !valueIn(text, cell, inner - stampWidth(bundle.version, sizes), 'mono').endsWith('…')
    const width = whole - this.date(isStamped ? bundle.version : undefined, whole, sizes)
    const shown = valueIn(text, cell, inner - (whole - width), 'mono')
    this.text.setAll({ x: rounded((width + inset) / 2), y: rounded(cell * 0.34), 'font-size': cell }).setText(shown)
    const isOut = state === 'out' || state === 'lost'
    this.strike.show(isOut)
    if (isOut) this.strike.setAll({ x1: cell * 0.4, x2: rounded(width - cell * 0.4), y1: 0, y2: 0 })
    this.sign.show(inset > 0)
    if (inset > 0) this.sign.set('transform', `translate(${rounded(inset)},0) scale(${rounded(cell / 13)})`)
  }

  /** At its right end; returns how wide that is. */
  private date(stamp: string | undefined, right: number, sizes: StageSizes): number {
    const { cell, cellHeight } = sizes
    const width = stampWidth(stamp, sizes)
    for (const part of [this.tab, this.stamp]) part.show(stamp !== undefined)
    if (stamp === undefined) return 0
    this.tab.setAll({ x: rounded(right - width), y: 2 - cellHeight / 2, rx: 4 })
    this.tab.setAll({ width: rounded(width - 2), height: cellHeight - 4 })
    this.stamp.setAll({ x: rounded(right - width / 2 - 1), y: rounded(cell * 0.34), 'font-size': cell }).setText(stamp)
    return width
  }

  moveTo({ x, y }: Point): void {
    this.group.moveTo(x, y)
  }

  ring(op: string | undefined): void {
    this.group.set('data-selected', String(op !== undefined && (this.bundle?.ops.includes(op) ?? false)))
  }
}
