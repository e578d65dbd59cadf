import type { NodeId } from '#core/engine/protocol.ts'
import type { DrawnPartitionLine } from '#core/engine/faults/interventions.ts'
import { getZigzagAmplitude, getZigzagOffset } from './zigzag.ts'
import { NODE_RIM_WIDTH } from '../nodes/extents.ts'
import type { Point } from '../geometry.ts'
import type { PlacedNode } from '../nodes/reserved-space.ts'
import type { StageViewport, StageElementSizes } from '../stage-sizes.ts'
import { STAGE_OVERSCAN_PX, type PartitionShapes } from './shapes.ts'

/** A hand-drawn line as a function: `across` maps y to x if the line is vertical, and x to y otherwise. */
interface StrokeFunction {
  readonly isVertical: boolean
  readonly across: (pos: number) => number
}

/** Number of points kept from a stroke. More would only record hand jitter. */
const SAMPLE_COUNT = 7

/** Reduces a hand-drawn line in pixels to a few points in percent of the stage size. */
export function simplifyStroke(stroke: readonly Point[], box: StageViewport): DrawnPartitionLine {
  const { isVertical, across } = fitStroke(stroke, box)
  const length = isVertical ? box.height : box.width
  const breadth = isVertical ? box.width : box.height
  return Array.from({ length: SAMPLE_COUNT }, (_, i): DrawnPartitionLine[number] => {
    const pos = (length * i) / (SAMPLE_COUNT - 1)
    const percents = [toPercent(across(pos) / breadth), toPercent(pos / length)] as const
    return isVertical ? [percents[0], percents[1]] : [percents[1], percents[0]]
  })
}

const toPercent = (fraction: number): number => Math.round(Math.min(1, Math.max(0, fraction)) * 100)

const toPixels = (along: DrawnPartitionLine, { width, height }: StageViewport): readonly Point[] =>
  along.map(([x, y]) => ({ x: (x / 100) * width, y: (y / 100) * height }))

function fitStroke(points: readonly Point[], { width, height }: StageViewport): StrokeFunction {
  const first = points[0] ?? { x: 0, y: 0 }
  const last = points.at(-1) ?? first
  const isVertical = Math.abs(last.y - first.y) * width >= Math.abs(last.x - first.x) * height
  const rotated = points.map(({ x, y }) => (isVertical ? { pos: y, offset: x } : { pos: x, offset: y }))
  const steps = rotated.toSorted((a, b) => a.pos - b.pos)
  return {
    isVertical,
    across(pos) {
      const next = steps.findIndex((step) => step.pos >= pos)
      const before = steps[next - 1]
      const after = steps[next] ?? steps.at(-1)
      if (!after) return 0
      if (!before || after.pos === before.pos) return after.offset
      return before.offset + ((after.offset - before.offset) * (pos - before.pos)) / (after.pos - before.pos)
    },
  }
}

/** Splits nodes into those left of or above a drawn line, and those on its other side. */
export function splitNodesByLine(
  along: DrawnPartitionLine,
  positions: Iterable<readonly [NodeId, Point]>,
  box: StageViewport,
): readonly [readonly NodeId[], readonly NodeId[]] {
  const { isVertical, across } = fitStroke(toPixels(along, box), box)
  const sides: [NodeId[], NodeId[]] = [[], []]
  for (const [id, { x, y }] of positions) sides[(isVertical ? x < across(y) : y < across(x)) ? 0 : 1].push(id)
  return sides
}

/**
 * Lays out a partition along a user-drawn line. Returns `undefined` if the line does not separate `sides`, for example
 * because the nodes are placed differently on this stage.
 */
export function layOutDrawnPartition(
  along: DrawnPartitionLine,
  nodes: readonly PlacedNode[],
  sides: readonly (readonly NodeId[])[],
  box: StageViewport,
  sizes: StageElementSizes,
): PartitionShapes | undefined {
  const positions = nodes.map((node) => [node.id, node] as const)
  const [before, after] = splitNodesByLine(along, positions, box)
  const order = [findCommonSide(before, sides), findCommonSide(after, sides)]
  if (sides.length !== 2 || order.includes(undefined) || order[0] === order[1]) return undefined

  const stroke = fitStroke(toPixels(along, box), box)
  const crack = buildCrack(stroke, nodes, before, { box, sizes })
  const first = crack[0]
  const last = crack.at(-1)
  if (!first || !last) return undefined

  const { isVertical } = stroke
  const corner = ({ x, y }: Point, edge: number): Point => (isVertical ? { x: edge, y } : { x, y: edge })
  const far = (isVertical ? box.width : box.height) + STAGE_OVERSCAN_PX
  return {
    areas: [-STAGE_OVERSCAN_PX, far].map((edge, i) => ({
      side: order[i],
      outline: [...crack, corner(last, edge), corner(first, edge)],
    })),
    cracks: [crack],
  }
}

/** Builds a zigzag along the stroke. It bends around each node, and keeps the nodes in `before` left of it or above it. */
function buildCrack(
  { isVertical, across }: StrokeFunction,
  nodes: readonly PlacedNode[],
  before: readonly NodeId[],
  { box, sizes }: { readonly box: StageViewport; readonly sizes: StageElementSizes },
): readonly Point[] {
  const { unit } = sizes
  const toothWidth = Math.max(38 * unit, 24)
  const amplitude = getZigzagAmplitude(unit) * 0.75

  const avoidNodes = (pos: number): number => {
    let offset = across(pos)
    for (const { id, client, x, y } of nodes) {
      const [nodeOffset, nodePos] = isVertical ? [x, y] : [y, x]
      const clearance = (client ? sizes.client : sizes.radius) + amplitude + NODE_RIM_WIDTH * unit
      const halfChord = Math.sqrt(Math.max(0, clearance ** 2 - (pos - nodePos) ** 2))
      if (halfChord === 0) continue

      offset = before.includes(id) ? Math.max(offset, nodeOffset + halfChord) : Math.min(offset, nodeOffset - halfChord)
    }
    return offset
  }

  const [from, to] = isVertical ? [0, box.height] : [-STAGE_OVERSCAN_PX, box.width + STAGE_OVERSCAN_PX]
  const crack: Point[] = []
  for (let i = Math.floor(from / toothWidth) - 1; i * toothWidth <= to + toothWidth; i++) {
    const pos = i * toothWidth
    const offset = avoidNodes(pos) + getZigzagOffset(i) * amplitude
    crack.push(isVertical ? { x: offset, y: pos } : { x: pos, y: offset })
  }
  return crack
}

/** Returns the index of the only side that contains any of `ids`, or `undefined` if none or several do. */
function findCommonSide(ids: readonly NodeId[], sides: readonly (readonly NodeId[])[]): number | undefined {
  const found = sides.flatMap((side, i) => (side.some((id) => ids.includes(id)) ? [i] : []))
  return found.length === 1 ? found[0] : undefined
}
