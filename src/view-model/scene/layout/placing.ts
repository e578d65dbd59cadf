import type { NodeId } from '../../../core/engine/protocol.ts'
import { arrange, type Edge } from './arrange.ts'
import { CROWN, RIM } from './node-extents.ts'
import type { Point, Rect } from './geometry.ts'
import type { Placeable, Region } from './regions.ts'
import { relax } from './relax.ts'
import { LINE } from './label-slots.ts'
import { clientNameSize, sizesFor, type Box, type Sizes } from './sizes.ts'

export interface Placing {
  readonly sizes: Sizes
  readonly places: ReadonlyMap<NodeId, Point>
}

/** Where everybody stands if a server's disc has this radius. */
export function placing(nodes: readonly Placeable[], regions: readonly Region[], box: Box, radius: number): Placing {
  const sizes = sizesFor(radius, box)
  return { sizes, places: settle(nodes, placesIn(regions, box, sizes), box, sizes) }
}

/** Where the scenario has a node, else where the arrangement of its region does. */
function placesIn(regions: readonly Region[], box: Box, sizes: Sizes): ReadonlyMap<NodeId, Point> {
  const places = new Map<NodeId, Point>()
  for (const [i, region] of regions.entries()) {
    const { servers, clients } = arranged(region, i, regions.length, box, sizes)
    const queues = { servers: [...servers], clients: [...clients] }
    for (const node of region.nodes) {
      const place = (node.client ? queues.clients : queues.servers).shift()
      if (place) places.set(node.id, node.at ? scaled(node.at, box) : place)
    }
  }
  return places
}

const scaled = ([x, y]: readonly [number, number], { width, height }: Box): Point => ({
  x: x * width,
  y: y * height,
})

function arranged(region: Region, index: number, count: number, box: Box, sizes: Sizes) {
  const clients = region.nodes.filter((node) => node.client).length
  const crack = 32 * sizes.unit
  const area: Rect = {
    left: region.left + (index > 0 ? crack : 0),
    right: region.right - (index < count - 1 ? crack : 0),
    top: 0,
    bottom: box.height,
  }
  const edge: Edge = count === 1 ? 'both' : index === 0 ? 'left' : index === count - 1 ? 'right' : 'both'
  return arrange(area, region.nodes.length - clients, clients, edge, sizes)
}

/** Left and right of everybody, as a share of the stage. */
const AIR = 0.02

/** Where the middle of a node may be. */
export function boundsOf(client: boolean, { width, height }: Box, sizes: Sizes): Rect {
  const { unit, cellHeight, small } = sizes
  const half = (client ? sizes.client : sizes.radius) + RIM * unit
  const beside = half + Math.max(4 * unit, width * AIR)
  return {
    left: beside,
    right: width - beside,
    top: client ? half : sizes.radius + CROWN * unit,
    bottom: height - half - (client ? clientNameSize(sizes) * 1.3 : cellHeight + 6) - small * LINE - 4,
  }
}

function settle(
  nodes: readonly Placeable[],
  places: ReadonlyMap<NodeId, Point>,
  box: Box,
  sizes: Sizes,
): ReadonlyMap<NodeId, Point> {
  const discs = nodes.map(({ id, client }) => ({
    ...(places.get(id) ?? { x: box.width / 2, y: box.height / 2 }),
    // Its name stands below it.
    radius: client ? sizes.client + clientNameSize(sizes) : sizes.radius,
    bounds: boundsOf(client, box, sizes),
  }))
  const settled = relax(discs, 14 * sizes.unit)
  return new Map(nodes.map((node, i) => [node.id, settled[i] ?? { x: 0, y: 0 }]))
}
