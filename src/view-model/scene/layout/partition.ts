import type { NodeId } from '../../../core/engine/protocol.ts'
import { depthOf, faultAlong, wayAlong, type CrackPath } from './crack.ts'
import { bodyOf } from './node-extents.ts'
import { distance, rectAround, type Point, type Rect } from './geometry.ts'
import type { Standing } from './slots.ts'
import { separatorOf, type Separator } from './separate.ts'
import type { Box, Sizes } from './sizes.ts'

/** What a partition does to the stage, on which nobody moves: ground for each side, and cracks between them. */
export interface PartitionLayout {
  readonly grounds: readonly Ground[]
  readonly cracks: readonly CrackPath[]
}

export interface Ground {
  /** Undefined: whoever stands there reaches all sides. */
  readonly side: number | undefined
  readonly outline: readonly Point[]
}

const whole: PartitionLayout = { grounds: [], cracks: [] }

/** The ground goes on under what stands over the edge of the stage. */
export const BEYOND = 400

/** Where no straight line is between two sides, each node has a piece of ground of its own, and the stage no crack. */
export function splitOf(
  nodes: readonly Standing[],
  sides: readonly (readonly NodeId[])[],
  box: Box,
  sizes: Sizes,
): PartitionLayout {
  const groups = sides.map((side) => nodes.filter(({ id }) => side.includes(id))).filter((group) => group.length > 0)
  if (groups.length < 2) return whole
  const islands = (some: readonly Standing[], side?: number): readonly Ground[] =>
    some.map((node) => ({ side, outline: around(node, sizes) }))
  const others = nodes.filter((node) => !groups.some((group) => group.includes(node)))
  const neutral = islands(others)
  const borders = bordersOf(withNeighbours(groups, others), sizes) ?? bordersOf(groups, sizes)
  if (!borders) return { grounds: [...groups.flatMap((group, side) => islands(group, side)), ...neutral], cracks: [] }
  const stage = rectAround({ x: box.width / 2, y: box.height / 2 }, box.width / 2 + BEYOND, box.height / 2 + 20)
  const pieces = groups.map((_, side) => pieceOf(side, borders, stage))
  return {
    grounds: [
      ...pieces.map((piece, side) => ({ side, outline: piece.flatMap((edge) => jagged(edge, sizes)) })),
      ...neutral,
    ],
    cracks: borders.flatMap((border) => crackAlong(border, pieces.flat(), sizes)),
  }
}

/** Whoever reaches all sides stays on that of the nearest server, where the crack does not cross the link between the two. */
const withNeighbours = (
  groups: readonly (readonly Standing[])[],
  others: readonly Standing[],
): readonly (readonly Standing[])[] => {
  const servers = groups.flat().filter(({ client }) => !client)
  const nearestTo = (node: Standing) => servers.toSorted((a, b) => distance(a, node) - distance(b, node))[0] ?? node
  return groups.map((group) => [...group, ...others.filter((node) => group.includes(nearestTo(node)))])
}

/** From the side `a` to the side `b`. */
interface Border extends Separator {
  readonly a: number
  readonly b: number
}

function bordersOf(groups: readonly (readonly Standing[])[], sizes: Sizes): readonly Border[] | undefined {
  const depth = depthOf(sizes.unit) + 2
  const spots = groups.map((group) => group.map((node) => rectAround(node, depth, depth)))
  // Between what belongs to the nodes too, if there is room.
  const bodies = groups.map((group) => group.map((node) => withStore(node, sizes)))
  const borders: Border[] = []
  for (let a = 0; a < groups.length; a++) {
    for (let b = a + 1; b < groups.length; b++) {
      const between = (rects: readonly (readonly Rect[])[]) => separatorOf(rects[a] ?? [], rects[b] ?? [])
      const separator = between(bodies) ?? between(spots)
      if (!separator) return undefined
      borders.push({ ...separator, a, b })
    }
  }
  return borders
}

function withStore(node: Standing, sizes: Sizes): Rect {
  const body = bodyOf(node, sizes)
  return node.client ? body : { ...body, bottom: body.bottom + sizes.cellHeight }
}

/** An edge of a piece of ground, from its point to the next one's; `border`: what it lies on. */
interface Edge {
  readonly from: Point
  readonly to: Point
  readonly border: Border | undefined
}

/** What is left of the stage for a side: convex, clockwise. */
function pieceOf(side: number, borders: readonly Border[], { left, right, top, bottom }: Rect): readonly Edge[] {
  const corners = [
    { x: left, y: top },
    { x: right, y: top },
    { x: right, y: bottom },
    { x: left, y: bottom },
  ]
  let edges: readonly Edge[] = corners.map((from, i) => ({
    from,
    to: corners[(i + 1) % corners.length] ?? from,
    border: undefined,
  }))
  for (const border of borders) {
    if (border.a === side) edges = clipped(edges, border, 1)
    else if (border.b === side) edges = clipped(edges, border, -1)
  }
  return edges
}

/** Without what lies beyond the border. */
function clipped(edges: readonly Edge[], border: Border, sign: 1 | -1): readonly Edge[] {
  const { normal, at } = border
  const beyond = ({ x, y }: Point): number => sign * (x * normal.x + y * normal.y - at)
  const left: Edge[] = []
  for (const edge of edges) {
    const [p, q] = [beyond(edge.from), beyond(edge.to)]
    if (p > 0 && q > 0) continue
    const share = p / (p - q)
    const cut = {
      x: edge.from.x + (edge.to.x - edge.from.x) * share,
      y: edge.from.y + (edge.to.y - edge.from.y) * share,
    }
    left.push({ ...edge, from: p > 0 ? cut : edge.from, to: q > 0 ? cut : edge.to })
  }
  // Where the outline is open the border closes it.
  return left.flatMap((edge, i): readonly Edge[] => {
    const next = left[(i + 1) % left.length] ?? edge
    const isOpen = Math.hypot(next.from.x - edge.to.x, next.from.y - edge.to.y) > 0.01
    return isOpen ? [edge, { from: edge.to, to: next.from, border }] : [edge]
  })
}

/** Its points without the last one, which is the next edge's first. */
function jagged({ from, to, border }: Edge, { unit }: Sizes): readonly Point[] {
  if (!border) return [from]
  const [start, end] = [wayAlong(border, from), wayAlong(border, to)]
  const points = faultAlong(border, Math.min(start, end), Math.max(start, end), unit)
  return start < end ? points : points.toReversed()
}

function crackAlong(border: Border, edges: readonly Edge[], { unit }: Sizes): readonly CrackPath[] {
  const ways = edges
    .filter((edge) => edge.border === border)
    .flatMap(({ from, to }) => [wayAlong(border, from), wayAlong(border, to)])
  if (ways.length === 0) return []
  const fault = faultAlong(border, Math.min(...ways), Math.max(...ways), unit)
  // It opens from the top.
  return [(fault[0]?.y ?? 0) <= (fault.at(-1)?.y ?? 0) ? fault : fault.toReversed()]
}

const CORNERS = 24

function around({ x, y, client }: Standing, sizes: Sizes): readonly Point[] {
  const reach = (client ? sizes.client * 1.2 : sizes.radius) + 14 * sizes.unit
  return Array.from({ length: CORNERS }, (_, i) => {
    const turn = (2 * Math.PI * i) / CORNERS
    return { x: x + reach * Math.cos(turn), y: y + reach * Math.sin(turn) }
  })
}
