import type { NodeId } from '../../../core/engine/protocol.ts'
import { arrangeNodes, type ClientPlacementEdge } from './arrange-nodes.ts'
import { CROWN_HEIGHT, NODE_RIM_WIDTH } from './node-extents.ts'
import type { Point, Rect } from './geometry.ts'
import type { NodeLayoutInput, PartitionSideColumn } from './partition-side-columns.ts'
import { separateDiscs } from './separate-discs.ts'
import { LINE_HEIGHT } from './label-slots.ts'
import {
  getClientNameFontSize,
  getStageElementSizes,
  type StageViewport,
  type StageElementSizes,
} from './stage-sizes.ts'

export interface NodePlacement {
  readonly sizes: StageElementSizes
  readonly positions: ReadonlyMap<NodeId, Point>
}

/** Computes the node positions and sizes for a given server radius. */
export function placeNodes(
  nodes: readonly NodeLayoutInput[],
  columns: readonly PartitionSideColumn[],
  box: StageViewport,
  radius: number,
): NodePlacement {
  const sizes = getStageElementSizes(radius, box)
  return { sizes, positions: resolveOverlaps(nodes, getInitialPositions(columns, box, sizes), box, sizes) }
}

/** Returns each node's position from the scenario, or else from the arrangement of its column. */
function getInitialPositions(
  columns: readonly PartitionSideColumn[],
  box: StageViewport,
  sizes: StageElementSizes,
): ReadonlyMap<NodeId, Point> {
  const positions = new Map<NodeId, Point>()
  for (const [i, column] of columns.entries()) {
    const { servers, clients } = arrangeColumn(column, i, columns.length, box, sizes)
    const queues = { servers: [...servers], clients: [...clients] }
    for (const node of column.nodes) {
      const position = (node.client ? queues.clients : queues.servers).shift()
      if (position) positions.set(node.id, node.at ? toPixels(node.at, box) : position)
    }
  }
  return positions
}

const toPixels = ([x, y]: readonly [number, number], { width, height }: StageViewport): Point => ({
  x: x * width,
  y: y * height,
})

function arrangeColumn(
  column: PartitionSideColumn,
  index: number,
  count: number,
  box: StageViewport,
  sizes: StageElementSizes,
) {
  const clients = column.nodes.filter((node) => node.client).length
  const crackGap = 32 * sizes.unit
  const area: Rect = {
    left: column.left + (index > 0 ? crackGap : 0),
    right: column.right - (index < count - 1 ? crackGap : 0),
    top: 0,
    bottom: box.height,
  }
  const edge: ClientPlacementEdge = count === 1 ? 'both' : index === 0 ? 'left' : index === count - 1 ? 'right' : 'both'
  return arrangeNodes(area, column.nodes.length - clients, clients, edge, sizes)
}

/** Minimum padding at the left and right of the stage, as a fraction of its width. */
const SIDE_PADDING = 0.02

export function getNodeCenterBounds(client: boolean, { width, height }: StageViewport, sizes: StageElementSizes): Rect {
  const { unit, cellHeight, small } = sizes
  const half = (client ? sizes.client : sizes.radius) + NODE_RIM_WIDTH * unit
  const beside = half + Math.max(4 * unit, width * SIDE_PADDING)
  return {
    left: beside,
    right: width - beside,
    top: client ? half : sizes.radius + CROWN_HEIGHT * unit,
    bottom: height - half - (client ? getClientNameFontSize(sizes) * 1.3 : cellHeight + 6) - small * LINE_HEIGHT - 4,
  }
}

function resolveOverlaps(
  nodes: readonly NodeLayoutInput[],
  positions: ReadonlyMap<NodeId, Point>,
  box: StageViewport,
  sizes: StageElementSizes,
): ReadonlyMap<NodeId, Point> {
  const discs = nodes.map(({ id, client }) => ({
    ...(positions.get(id) ?? { x: box.width / 2, y: box.height / 2 }),
    // A client needs extra space for the name below it.
    radius: client ? sizes.client + getClientNameFontSize(sizes) : sizes.radius,
    bounds: getNodeCenterBounds(client, box, sizes),
  }))
  const settled = separateDiscs(discs, 14 * sizes.unit)
  return new Map(nodes.map((node, i) => [node.id, settled[i] ?? { x: 0, y: 0 }]))
}
