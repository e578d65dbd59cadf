import type { NodeId } from '../../../core/engine/protocol.ts'
import { isCracked, type CrackPath } from './crack.ts'
import { bodyOf, edgesOf, MARGIN } from './node-extents.ts'
import { overlap, type Point, type Rect } from './geometry.ts'
import { RECEIPTS, roomForReceipt } from './receipt-slots.ts'
import type { Box, Sizes } from './sizes.ts'
import { LINE, noWords, type WordRoom } from './label-slots.ts'

/** The middle of a row's edge that is nearest to its node; the row grows away from it, `below` to both sides. */
export interface CellRoom extends Point {
  readonly towards: 'left' | 'right' | 'below'
  /** No row is wider; 0: there is no room. */
  readonly width: number
  /** How far down from the upper edge of the first row nothing else stands. */
  readonly depth: number
  /** The same where the rooms that are kept for receipts do not count: a receipt yields to what is there. */
  readonly deepest?: number
  /** Near an edge of the stage, a row that is too wide to stand in the middle may go on inwards: from here to there. */
  readonly stretch?: Pick<Rect, 'left' | 'right'>
}

/** Where what is written about a node finds room: what it stores in a row, lines of text, and of a client what it was told. */
export interface NodeSlots {
  readonly cells: CellRoom
  readonly text: WordRoom
  readonly receipt?: Rect
}

export interface Standing extends Point {
  readonly id: NodeId
  readonly client: boolean
}

const MOST_LINES = 2
/** Of a row: `✓ 1–51`, in its type. */
const LEAST_WIDTH = 4.4
/** Nobody reads a wider one. */
const MOST_WIDTH = 22
const MOST_STRETCH = 26

/** No room at all: what it stores is in the panel. */
export const noRoom = ({ x, y }: Point): NodeSlots => ({
  cells: { x, y, towards: 'below', width: 0, depth: 0 },
  text: noWords({ x, y }),
})

/** Under each node, centred, and as wide as its neighbours leave it: first what it stores, then words. */
export function roomsFor(nodes: readonly Standing[], box: Box, sizes: Sizes): ReadonlyMap<NodeId, NodeSlots> {
  const rooms = new Map(nodes.map((node) => [node.id, roomUnder(node, nodes, box, sizes)]))
  const taken = nodes.flatMap((node) => [bodyOf(node, sizes), ...rectsOf(rooms.get(node.id), sizes)])
  for (const node of nodes) {
    const room = rooms.get(node.id)
    if (!room || !node.client) continue
    const words = room.text.lines > 0 ? rectOfWords(room.text, sizes) : undefined
    // What somebody has lost is worth more than what else is written about them.
    const others = taken.filter((rect) => rect.left !== words?.left || rect.top !== words.top)
    const receipt = [taken, others]
      .flatMap((there) => RECEIPTS.map((size) => ({ there, size })))
      .reduce<Rect | undefined>(
        (found, { there, size }) => found ?? roomForReceipt(node, size, nodes, there, box, sizes),
        undefined,
      )
    if (!receipt) continue
    taken.push(receipt)
    rooms.set(node.id, {
      ...room,
      text: words && overlap(receipt, words) ? noWords(node) : room.text,
      receipt,
    })
  }
  const receipts = new Set([...rooms.values()].map(({ receipt }) => receipt))
  return new Map(
    [...rooms].map(([id, room]) => {
      const own = rectsOf(room, sizes)
      const others = taken.filter((rect) => !own.some((each) => each.left === rect.left && each.top === rect.top))
      const depth = depthOf(room, others, box, sizes)
      const firm = others.filter((rect) => !receipts.has(rect))
      const deepest = depthOf(room, firm, box, sizes)
      return [id, { ...room, cells: { ...room.cells, depth, deepest, ...stretchOf(room.cells, others, box, sizes) } }]
    }),
  )
}

/** Up to the next thing that stands there, or to the middle of the stage where a row from the other edge would be met. */
function stretchOf(cells: CellRoom, others: readonly Rect[], box: Box, sizes: Sizes): Pick<CellRoom, 'stretch'> {
  const row = rectOfRow(cells, sizes)
  const edges = edgesOf(box)
  const [isLeft, isRight] = [row.left < edges.left + 1, row.right > edges.right - 1]
  if (cells.width === 0 || isLeft === isRight) return {}
  const level = others.filter(({ top, bottom }) => top < row.bottom && bottom > row.top)
  const isMet = level.some((rect) => (isLeft ? rect.right > edges.right - 1 : rect.left < edges.left + 1))
  const most = Math.min(MOST_STRETCH * sizes.small, box.width / (isMet ? 2 : 1) - 2 * MARGIN)
  const free = level.map((rect) => {
    const isInward = isLeft ? rect.right > row.right : rect.left < row.left
    return isInward ? (isLeft ? rect.left - row.left : row.right - rect.right) - MARGIN : most
  })
  const width = Math.min(most, ...free)
  if (width <= cells.width) return {}
  return {
    stretch: isLeft ? { left: row.left, right: row.left + width } : { left: row.right - width, right: row.right },
  }
}

/** A row stretches no further than to a crack: beyond it, it would seem to be of the other side. */
export function onItsSide(room: NodeSlots, faults: readonly CrackPath[], sizes: Sizes): NodeSlots {
  const { stretch, ...cells } = room.cells
  const row = rectOfRow(cells, sizes)
  if (!stretch || !isCracked({ ...row, ...stretch }, faults)) return room
  const shorter = [0.8, 0.6, 0.4, 0.2]
    .map((share) => ({
      left: row.left + (stretch.left - row.left) * share,
      right: row.right + (stretch.right - row.right) * share,
    }))
    .find((each) => !isCracked({ ...row, ...each }, faults))
  return { ...room, cells: { ...cells, ...(shorter && { stretch: shorter }) } }
}

/** As far down as the next thing that stands there, or the edge of the stage. */
function depthOf({ cells, text }: NodeSlots, others: readonly Rect[], box: Box, sizes: Sizes): number {
  if (cells.width === 0) return 0
  const width = text.lines > 0 ? Math.min(cells.width, text.width) : cells.width
  const { left, right, top } = rectOfRow({ ...cells, width }, sizes)
  const below = others.filter((rect) => rect.left < right && rect.right > left && rect.bottom > top)
  return Math.min(edgesOf(box).bottom, ...below.map((rect) => rect.top - MARGIN)) - top
}

function roomUnder(node: Standing, nodes: readonly Standing[], box: Box, sizes: Sizes): NodeSlots {
  const { cellHeight, small } = sizes
  const { x } = node
  const top = footOf(node, sizes)
  const store = node.client ? 0 : cellHeight + 3
  const width = node.client ? 0 : widthOf(node, top, top + cellHeight, nodes, box, sizes)
  const first = top + (width > 0 ? store : 0)
  for (let lines = MOST_LINES; lines > 0; lines--) {
    const wide = widthOf(node, first, first + lines * small * LINE, nodes, box, sizes)
    if (wide === 0) continue
    const text: WordRoom = {
      x,
      y: first + (small * LINE) / 2,
      anchor: 'middle',
      lines,
      width: wide,
    }
    return { cells: { x, y: top + cellHeight / 2, towards: 'below', width, depth: 0 }, text }
  }
  return { cells: { x, y: top + cellHeight / 2, towards: 'below', width, depth: 0 }, text: noWords(node) }
}

/** Where what is written under a node begins. */
const footOf = (node: Standing, sizes: Sizes): number => bodyOf(node, sizes).bottom + 2 * sizes.unit

/** How wide something under a node may be, from one height to another; 0: too narrow, or outside. */
function widthOf(
  node: Standing,
  top: number,
  bottom: number,
  nodes: readonly Standing[],
  { width, height }: Box,
  sizes: Sizes,
): number {
  const { small, cellHeight } = sizes
  if (bottom > height - MARGIN) return 0
  const own = bodyOf(node, sizes)
  let half = Math.min(node.x, width - node.x, (MOST_WIDTH * small) / 2 + MARGIN) - MARGIN
  for (const other of nodes) {
    if (other === node) continue
    const away = Math.abs(other.x - node.x)
    const body = bodyOf(other, sizes)
    const foot = footOf(other, sizes)
    const reach = foot + (other.client ? 0 : cellHeight + 3) + MOST_LINES * small * LINE
    if (body.top < bottom && body.bottom > top) half = Math.min(half, away - (body.right - body.left) / 2 - 5)
    // What two write side by side is shared out fairly; one right above writes nothing beyond this node.
    const isBeside = other.y >= node.y || away > (own.right - own.left) / 2 + 5
    if (isBeside && foot < bottom && reach > top) half = Math.min(half, away / 2 - 4)
  }
  return half * 2 < LEAST_WIDTH * small ? 0 : half * 2
}

/** What is written there, were it full. */
export function rectsOf(room: NodeSlots | undefined, sizes: Sizes): readonly Rect[] {
  if (!room) return []
  const { cells, text, receipt } = room
  return [
    ...(cells.width > 0 ? [{ ...rectOfRow(cells, sizes), ...cells.stretch }] : []),
    ...(text.lines > 0 ? [rectOfWords(text, sizes)] : []),
    ...(receipt ? [receipt] : []),
  ]
}

export function rectOfRow({ x, y, towards, width }: CellRoom, { cellHeight }: Sizes): Rect {
  const left = towards === 'right' ? x : towards === 'left' ? x - width : x - width / 2
  return { left, right: left + width, top: y - cellHeight / 2, bottom: y + cellHeight / 2 }
}

export function rectOfWords({ x, y, anchor, lines, width }: WordRoom, { small }: Sizes): Rect {
  const left = anchor === 'start' ? x : anchor === 'end' ? x - width : x - width / 2
  const line = small * LINE
  return { left, right: left + width, top: y - line / 2, bottom: y + line * (lines - 0.5) }
}

/** The width of so many cells of three characters and a check, and of the dots before them. */
export const rowWidth = ({ cell, unit, gap }: Sizes, count: number): number =>
  cell * 1.1 + count * (cell * 1.95 + 26 * unit + gap) - gap
