import { clamp, rectAround, type Point } from '../../../view-model/scene/layout/geometry.ts'
import type { Occupancy } from '../../../view-model/scene/layout/occupancy.ts'
import { getCellSlotRect, type CellSlot } from '../../../view-model/scene/layout/node-slots.ts'
import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { ItemGroup, CollectionModel } from '../../../view-model/scene/node-storage.ts'
import { SvgNode, rounded } from './svg-node.ts'
import { textWidth } from './text-measure.ts'
import { ThingBox, widthOf, widthWithin } from './item.ts'

interface Sized {
  readonly bundle: ItemGroup
  readonly width: number
}

/** From the middle of its left edge. */
interface Written extends Point {
  readonly text: string
  readonly width: number
}

/** One place, measured: where each of its things stands. */
export interface LaidPile extends Pick<CollectionModel, 'key' | 'as'> {
  readonly things: readonly (Sized & Point)[]
  /** What stands for those that find no room. */
  readonly more?: Written
  /** Of a box. */
  readonly frame?: Omit<Written, 'text'>
  readonly name?: Written
}

/** `room`: `y` is the middle of the first line. */
export const laid = (
  pile: Omit<CollectionModel, 'isTable'>,
  room: CellSlot,
  lines: number,
  sizes: StageSizes,
): LaidPile => (pile.as === 'queue' ? queue(pile, room, lines, sizes) : row(pile, room, sizes))

/** The newest that find room, in their order; a box says beside them what it is. */
function row(
  { key, as, name, groups: bundles }: Omit<CollectionModel, 'isTable'>,
  room: CellSlot,
  sizes: StageSizes,
): LaidPile {
  const { y, stretch } = room
  const most = stretch ? stretch.right - stretch.left : room.width
  const whole = choose(bundles, most, sizes)
  const brief = choose(
    bundles.map((bundle) => ({ ...bundle, text: bundle.shortText ?? bundle.text })),
    most,
    sizes,
  )
  const { shown, width } = brief.shown.length > whole.shown.length ? brief : whole
  const words = as === 'box' ? whichFits(name, sizes.small, most - width - sizes.cell) : ''
  const named = words === '' ? 0 : textWidth(words, sizes.small)
  const gap = words === '' ? 0 : sizes.cell * 0.7
  const all = width + gap + named
  const centred = getCellSlotRect({ ...room, width: all }, sizes).left
  const left = stretch ? clamp(centred, stretch.left, stretch.right - all) : centred
  const isCut = bundles.length > shown.length
  let x = left + (isCut ? dotsWidth(sizes) : 0)
  const things = shown.map((thing) => {
    const at = { ...thing, x, y }
    x += thing.width + sizes.gap
    return at
  })
  return {
    key,
    as,
    things,
    ...(isCut && { more: { text: '…', x: left, y, width: dotsWidth(sizes) } }),
    ...(as === 'box' && { frame: { x: left, y, width } }),
    ...(words !== '' && { name: { text: words, x: left + width + gap, y, width: named } }),
  }
}

/** Who is next stands at the node; who finds no room is counted. */
function queue(
  { key, as, groups: bundles }: Omit<CollectionModel, 'isTable'>,
  room: CellSlot,
  lines: number,
  sizes: StageSizes,
): LaidPile {
  const isCut = bundles.length > lines
  const shown = isCut ? bundles.slice(0, lines - 1) : bundles
  const width = Math.min(room.width, Math.max(...bundles.map((bundle) => widthOf(bundle, sizes))))
  const { left: x } = getCellSlotRect({ ...room, width }, sizes)
  const yOf = (line: number) => room.y + line * (sizes.cellHeight + 3)
  const text = `+ ${bundles.length - shown.length}`
  return {
    key,
    as,
    things: shown.map((bundle, i) => ({ bundle, width, x, y: yOf(i) })),
    ...(isCut && { more: { text, x, y: yOf(shown.length), width: textWidth(text, sizes.cell, 'mono') } }),
  }
}

/** What it covers. */
export function inkOf({ things, more, name }: LaidPile, { cellHeight }: StageSizes): readonly Occupancy[] {
  const rectOf = ({ x, y, width }: Omit<Written, 'text'>) =>
    rectAround({ x: x + width / 2, y }, width / 2 + 1, cellHeight / 2 + 1)
  return [
    ...things.map((thing): Occupancy => ({
      ...rectOf(thing),
      ...(thing.bundle.state === 'lost' && { kind: 'lost' }),
    })),
    ...[more, name].flatMap((words) => (words ? rectOf(words) : [])),
  ]
}

/** One place: things side by side, in a frame, or under each other. */
export class CollectionRenderer {
  readonly boxes: ThingBox[] = []
  key: string | undefined
  private readonly group: SvgNode<'g'>
  private readonly frame: SvgNode<'rect'>
  private readonly more: SvgNode<'text'>
  private readonly name: SvgNode<'text'>

  constructor(parent: SvgNode) {
    this.group = parent.add('g', 'pile')
    // At once, since what comes later lies on top of it.
    this.frame = this.group.add('rect', 'frame')
    this.more = this.group.later('text', 'more')
    this.name = this.group.later('text', 'pile-name')
  }

  hide(): void {
    this.key = undefined
    this.group.show(false)
    for (const box of this.boxes) box.hide()
  }

  draw({ key, as, things, more, frame, name }: LaidPile, sizes: StageSizes): void {
    const { cellHeight, cell } = sizes
    this.key = key
    this.group.show(true).set('data-as', as)
    this.frame.show(frame !== undefined)
    if (frame) {
      this.frame.setAll({ x: rounded(frame.x - FRAME), y: rounded(frame.y - cellHeight / 2 - FRAME), rx: 8 })
      this.frame.setAll({ width: rounded(frame.width + 2 * FRAME), height: rounded(cellHeight + 2 * FRAME) })
    }
    for (const [text, words] of [
      [this.more, more],
      [this.name, name],
    ] as const) {
      text.show(words !== undefined)
      if (words)
        text.setAll({ x: rounded(words.x), y: rounded(words.y + cell * 0.35), 'font-size': cell }).setText(words.text)
    }
    while (this.boxes.length < things.length) this.boxes.push(new ThingBox(this.group))
    for (const [i, box] of this.boxes.entries()) {
      const thing = things[i]
      if (thing) box.draw(thing.bundle, thing, thing.width, sizes)
      else box.hide()
    }
  }
}

/** `Rollback file, read by nobody`, or `Rollback file`; half a name says nothing. */
const whichFits = (name: string, px: number, width: number): string =>
  [name, name.split(',')[0] ?? ''].find((words) => textWidth(words, px) <= width) ?? ''

/** Around what lies in a box. */
const FRAME = 3

/** What stands for those that find no room. */
const dotsWidth = ({ cell }: StageSizes): number => cell * 1.1

/** From the newest back, as many as fit; at least one. */
function choose(
  bundles: readonly ItemGroup[],
  room: number,
  sizes: StageSizes,
): { readonly shown: readonly Sized[]; readonly width: number } {
  const shown: Sized[] = []
  let width = -sizes.gap
  for (const [i, bundle] of [...bundles.entries()].toReversed()) {
    const dots = i > 0 ? dotsWidth(sizes) : 0
    const needed = widthWithin(bundle, room - dots, sizes)
    if (shown.length > 0 && width + sizes.gap + needed + dots > room) break
    shown.unshift({ bundle, width: needed })
    width += sizes.gap + needed
  }
  return { shown, width: width + (shown.length < bundles.length ? dotsWidth(sizes) : 0) }
}
