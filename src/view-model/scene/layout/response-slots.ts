import type { NodeId } from '../../../core/engine/protocol.ts'
import { isCracked } from './crack.ts'
import { bodyOf } from './node-extents.ts'
import { distance, touches, type Point, type Rect } from './geometry.ts'
import { isClear, middleOf, type Occupancy } from './occupancy.ts'
import type { Layout } from './layout.ts'
import { placesAround } from './receipt-slots.ts'
import type { Standing } from './slots.ts'

/** One way to write an answer: its width and height in px, and how much worse it is than the best way, in links that are covered. */
export interface Card extends Point {
  readonly cost: number
}

/** In links that it covers: each place further down the list, to lie across a crack, and to reach nearer to somebody else. */
const COST = { later: 0.06, crack: 2, astray: 3 }
/** Between it and whatever else there is, in px. */
const AIR = 3

/**
 * Where an answer stands beside its client, and as which of its `cards`: on nothing, on few of the `lines` along which messages fly, and
 * plainly nearer to its client than to any other. Undefined: there is no room for any.
 */
export function roomForAnswer<Shape extends Card>(
  client: NodeId,
  cards: readonly Shape[],
  nodes: readonly Standing[],
  { ink, lines }: { readonly ink: readonly Occupancy[]; readonly lines: readonly (readonly [Point, Point])[] },
  { box, sizes, faults }: Pick<Layout, 'box' | 'sizes' | 'faults'>,
): { readonly card: Shape; readonly room: Rect } | undefined {
  const node = nodes.find(({ id }) => id === client)
  if (!node) return undefined
  const others = nodes.filter((each) => each.client && each !== node)
  const taken = [...ink, ...others.map((each) => bodyOf(each, sizes))]
  const costOf = (room: Rect): number => {
    const y = middleOf(room).y
    const ends = [room.left, room.right].map((x) => ({ x, y }))
    const isAstray = others.some((other) => ends.some((end) => distance(other, end) < distance(node, end)))
    const covered = lines.filter(([from, to]) => touches(room, from, to)).length
    return covered + (isAstray ? COST.astray : 0) + (isCracked(room, faults) ? COST.crack : 0)
  }
  let best: { readonly card: Shape; readonly room: Rect; readonly cost: number } | undefined
  for (const card of cards) {
    for (const [place, room] of placesAround(node, card.x, card.y, sizes).entries()) {
      const least = card.cost + place * COST.later
      if (best && best.cost <= least) break
      const { left, top, right, bottom } = room
      const airy = { left: left - AIR, top: top - AIR, right: right + AIR, bottom: bottom + AIR }
      if (!isClear(airy, taken, box)) continue
      const cost = least + costOf(room)
      if (!best || cost < best.cost) best = { card, room, cost }
    }
  }
  return best
}
