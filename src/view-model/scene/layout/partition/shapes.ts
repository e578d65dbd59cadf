import type { NodeId } from '#core/engine/protocol.ts'
import { getZigzagAmplitude, buildZigzag, projectOntoLine, type PartitionZigzagLine } from './zigzag.ts'
import { getIslandRadius, getNeutralOutline } from './neutral.ts'
import { getNodeRect } from '../nodes/extents.ts'
import { distance, lerpPoint, rectAround, type Point, type Rect } from '../geometry.ts'
import type { PlacedNode } from '../nodes/reserved-space.ts'
import { findSeparatingLine, type LineBetweenNodeGroups } from './separating-line.ts'
import type { StageViewport, StageElementSizes } from '../stage-sizes.ts'

/** The shapes that show a network partition: a background area for each side, and zigzag lines between them. */
export interface PartitionShapes {
  readonly areas: readonly PartitionSideArea[]
  readonly cracks: readonly PartitionZigzagLine[]
}

export interface PartitionSideArea {
  /** Index of the side, or `undefined` for a node that can reach all sides. */
  readonly side: number | undefined
  readonly outline: readonly Point[]
  /** True for a node that is alone on its side, if no straight line separates it. Its outline is then the crack. */
  readonly isIsolated?: boolean
}

const NO_PARTITION: PartitionShapes = { areas: [], cracks: [] }

/** Pixels by which a partition's background areas extend past the stage, to lie under the surrounding UI too. */
export const STAGE_OVERSCAN_PX = 400

/** Computes the shapes that show a network partition. If no straight line separates the sides, circles each node. */
export function buildPartitionShapes(
  nodes: readonly PlacedNode[],
  sides: readonly (readonly NodeId[])[],
  box: StageViewport,
  sizes: StageElementSizes,
): PartitionShapes {
  const groups = sides.map((side) => nodes.filter(({ id }) => side.includes(id))).filter((group) => group.length > 0)
  if (groups.length < 2) return NO_PARTITION
  const islands = (members: readonly PlacedNode[], side: number): readonly PartitionSideArea[] =>
    members.map((node) => {
      const isIsolated = members.length === 1
      return { side, outline: getIslandOutline(node, sizes, isIsolated), isIsolated }
    })
  const others = nodes.filter((node) => !groups.some((group) => group.includes(node)))

  // A line that touches a node is the last resort.
  const extended = withNeutralNodes(groups, others)
  const findWith = (mustClearNodes: boolean) =>
    findBorders(extended, sizes, mustClearNodes) ?? findBorders(groups, sizes, mustClearNodes)
  const borders = findWith(true) ?? findWith(false)
  if (!borders) return { areas: groups.flatMap((group, side) => islands(group, side)), cracks: [] }

  const stage = rectAround(
    { x: box.width / 2, y: box.height / 2 },
    box.width / 2 + STAGE_OVERSCAN_PX,
    box.height / 2 + 20,
  )
  const polygons = groups.map((_, side) => getSidePolygon(side, borders, stage))
  return {
    areas: polygons.map((polygon, side) => ({ side, outline: polygon.flatMap((edge) => getEdgePoints(edge, sizes)) })),
    cracks: borders.flatMap((border) => buildBorderCrack(border, polygons.flat(), sizes)),
  }
}

/** Adds an area for each node that is on no side, so that it is not drawn as part of one. */
export function withNeutralAreas(
  { areas, cracks }: PartitionShapes,
  nodes: readonly PlacedNode[],
  sides: readonly (readonly NodeId[])[],
  sizes: StageElementSizes,
): PartitionShapes {
  if (areas.length === 0) return NO_PARTITION

  const sided = nodes.filter(({ id }) => sides.some((side) => side.includes(id)))
  const neutral = nodes
    .filter((node) => !sided.includes(node))
    .map((node) => ({ side: undefined, outline: getNeutralOutline(node, sided, cracks, sizes) }))
  return { areas: [...areas, ...neutral], cracks }
}

/** Adds each node that is on no side of a partition to its nearest server's side, for drawing the border. */
const withNeutralNodes = (
  groups: readonly (readonly PlacedNode[])[],
  others: readonly PlacedNode[],
): readonly (readonly PlacedNode[])[] => {
  const servers = groups.flat().filter(({ client }) => !client)
  const nearestTo = (node: PlacedNode) => servers.toSorted((a, b) => distance(a, node) - distance(b, node))[0] ?? node
  return groups.map((group) => [...group, ...others.filter((node) => group.includes(nearestTo(node)))])
}

interface Border extends LineBetweenNodeGroups {
  readonly a: number
  readonly b: number
}

function findBorders(
  groups: readonly (readonly PlacedNode[])[],
  sizes: StageElementSizes,
  mustClearNodes: boolean,
): readonly Border[] | undefined {
  const amplitude = getZigzagAmplitude(sizes.unit) + 2
  const getRadius = ({ client }: PlacedNode) => (client ? sizes.client : sizes.radius)
  const centers = groups.map((group) =>
    group.map((node) =>
      mustClearNodes
        ? { ...rectAround(node, 0, 0), padding: getRadius(node) + amplitude }
        : rectAround(node, amplitude, amplitude),
    ),
  )
  // Prefer a line that also clears the nodes' crowns, names and cells.
  const bodies = groups.map((group) => group.map((node) => getRectWithCells(node, sizes)))
  const borders: Border[] = []
  for (let a = 0; a < groups.length; a++) {
    for (let b = a + 1; b < groups.length; b++) {
      const separate = (rects: readonly (readonly Rect[])[]) => findSeparatingLine(rects[a] ?? [], rects[b] ?? [])
      const separator = separate(bodies) ?? separate(centers)
      if (!separator) return undefined
      borders.push({ ...separator, a, b })
    }
  }
  return borders
}

function getRectWithCells(node: PlacedNode, sizes: StageElementSizes): Rect {
  const body = getNodeRect(node, sizes)
  return node.client ? body : { ...body, bottom: body.bottom + sizes.cellHeight }
}

/** An edge of a side's polygon. `border` is the border that it lies on, if any. */
interface Edge {
  readonly from: Point
  readonly to: Point
  readonly border?: Border
}

/** Returns the part of the stage that belongs to a side, as a convex clockwise polygon. */
function getSidePolygon(side: number, borders: readonly Border[], { left, right, top, bottom }: Rect): readonly Edge[] {
  const corners = [
    { x: left, y: top },
    { x: right, y: top },
    { x: right, y: bottom },
    { x: left, y: bottom },
  ]
  let edges: readonly Edge[] = corners.map((from, i) => ({ from, to: corners[(i + 1) % corners.length] ?? from }))
  for (const border of borders) {
    if (border.a === side) edges = clipPolygon(edges, border, 1)
    else if (border.b === side) edges = clipPolygon(edges, border, -1)
  }
  return edges
}

/** Removes the part of a polygon that lies beyond `border`. */
function clipPolygon(edges: readonly Edge[], border: Border, sign: 1 | -1): readonly Edge[] {
  const { normal, offset } = border
  const signedDistance = ({ x, y }: Point): number => sign * (x * normal.x + y * normal.y - offset)
  const remaining: Edge[] = []
  for (const edge of edges) {
    const p = signedDistance(edge.from)
    const q = signedDistance(edge.to)
    if (p > 0 && q > 0) continue
    const cut = lerpPoint(edge.from, edge.to, p / (p - q))
    remaining.push({ ...edge, from: p > 0 ? cut : edge.from, to: q > 0 ? cut : edge.to })
  }
  // Close the gap in the outline with an edge along the border.
  return remaining.flatMap((edge, i): readonly Edge[] => {
    const next = remaining[(i + 1) % remaining.length] ?? edge
    const isOpen = distance(next.from, edge.to) > 0.01
    return isOpen ? [edge, { from: edge.to, to: next.from, border }] : [edge]
  })
}

/** Returns the points of a polygon edge: a zigzag if the edge lies on a partition border, otherwise its start point. */
function getEdgePoints({ from, to, border }: Edge, { unit }: StageElementSizes): readonly Point[] {
  if (!border) return [from]
  const start = projectOntoLine(border, from)
  const end = projectOntoLine(border, to)
  const points = buildZigzag(border, Math.min(start, end), Math.max(start, end), unit)
  return start < end ? points : points.toReversed()
}

function buildBorderCrack(
  border: Border,
  edges: readonly Edge[],
  { unit }: StageElementSizes,
): readonly PartitionZigzagLine[] {
  const positions = edges
    .filter((edge) => edge.border === border)
    .flatMap(({ from, to }) => [projectOntoLine(border, from), projectOntoLine(border, to)])
  if (positions.length === 0) return []
  const crack = buildZigzag(border, Math.min(...positions), Math.max(...positions), unit)
  // The crack is animated from the top down.
  return [(crack[0]?.y ?? 0) <= (crack.at(-1)?.y ?? 0) ? crack : crack.toReversed()]
}

const ISLAND_VERTICES = 24

function getIslandOutline(node: PlacedNode, sizes: StageElementSizes, isJagged: boolean): readonly Point[] {
  const { x, y } = node
  const innerRadius = getIslandRadius(node, sizes)
  return Array.from({ length: ISLAND_VERTICES }, (_, i) => {
    const radius = innerRadius + (isJagged && i % 2 === 0 ? 9 * sizes.unit : 0)
    const angle = (2 * Math.PI * i) / ISLAND_VERTICES
    return { x: x + radius * Math.cos(angle), y: y + radius * Math.sin(angle) }
  })
}
