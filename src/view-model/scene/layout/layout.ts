import type { NodeId } from '../../../core/engine/protocol.ts'
import type { PartitionPath } from '../../../core/engine/interventions.ts'
import { drawnSplit } from './drawn-cut.ts'
import type { CrackPath } from './crack.ts'
import { nameOf } from './node-extents.ts'
import { distance, overlap, rectAround, type Point } from './geometry.ts'
import { placing, type Placing } from './placing.ts'
import { regionsOf, type Placeable } from './regions.ts'
import { regionNames, type RegionName } from './region-names.ts'
import type { Berth } from './ring.ts'
import { onItsSide, roomsFor, type NodeSlots, type Standing } from './slots.ts'
import { largestRadius, type Box } from './sizes.ts'
import { splitOf, type Ground } from './partition.ts'

/** Where everything stands on a stage of one size. */
export interface Layout {
  readonly box: Box
  readonly sizes: Placing['sizes']
  readonly places: ReadonlyMap<NodeId, Point>
  readonly rooms: ReadonlyMap<NodeId, NodeSlots>
  readonly regions: readonly RegionName[]
  /** Of the sides of a partition. */
  readonly grounds: readonly Ground[]
  /** Between them. */
  readonly faults: readonly CrackPath[]
  /** Where there are so many nodes that they stand on a ring. */
  readonly berths: ReadonlyMap<NodeId, Berth> | undefined
}

const LEAST_RADIUS = 7
/** For the sake of what is written under them, discs shrink no further than to this share. */
const LEAST_SHARE = 0.66

/**
 * Few servers on a circle, clients beside or below, or all as the scenario has them; those who will be `apart` one day stand apart from the
 * beginning. The same input gives the same layout. Very many nodes have another: see `ring-layout.ts`.
 */
export function layoutOf(nodes: readonly Placeable[], apart: readonly (readonly NodeId[])[], box: Box): Layout {
  const regions = regionsOf(nodes, apart, box)
  const at = (radius: number): Placing => placing(nodes, regions, box, radius)
  const largest = largestRadius(box, nodes.filter(({ client }) => !client).length)
  const most = largestWhere((radius) => areApart(at(radius), nodes), LEAST_RADIUS, largest) ?? LEAST_RADIUS
  const free = largestWhere((radius) => areNamed(at(radius), nodes), most * LEAST_SHARE, most) ?? most
  const least = free * (box.leastShare ?? LEAST_SHARE)
  const roomy = largestWhere((radius) => areTold(at(radius), nodes, box), least, free)
  const { sizes, places } = at(roomy ?? free * LEAST_SHARE)
  const stand = standing(nodes, places)
  const rooms = roomsFor(stand, box, sizes)
  const names = regionNames(nodes, stand, rooms, box, sizes)
  return { box, sizes, places, rooms, regions: names, grounds: [], faults: [], berths: undefined }
}

/** The same stage with the sides of a partition on it: nobody moves. The crack runs `along` what was drawn, if that still parts them. */
export function parted(
  layout: Layout,
  nodes: readonly Placeable[],
  sides: readonly (readonly NodeId[])[],
  along?: PartitionPath,
): Layout {
  const { places, box, sizes } = layout
  const stand = standing(nodes, places)
  const { grounds, cracks } =
    (along && drawnSplit(along, stand, sides, box, sizes)) ?? splitOf(stand, sides, box, sizes)
  const rooms = [...layout.rooms].map(([id, room]) => [id, onItsSide(room, cracks, sizes)] as const)
  return { ...layout, rooms: new Map(rooms), grounds, faults: cracks }
}

export const standing = (nodes: readonly Placeable[], places: ReadonlyMap<NodeId, Point>): readonly Standing[] =>
  nodes.map(({ id, client }) => ({ id, client, ...(places.get(id) ?? { x: 0, y: 0 }) }))

function largestWhere(isGood: (radius: number) => boolean, least: number, most: number): number | undefined {
  if (isGood(most)) return most
  if (!isGood(least)) return undefined
  let [low, high] = [least, most]
  while (high - low > 0.5) {
    const middle = (low + high) / 2
    if (isGood(middle)) low = middle
    else high = middle
  }
  return low
}

/** Between two there is room for a message. */
function areApart({ sizes, places }: Placing, nodes: readonly Placeable[]): boolean {
  const reach = ({ client }: Placeable): number => (client ? sizes.client : sizes.radius)
  return nodes.every((a, i) =>
    nodes.slice(i + 1).every((b) => {
      const [p, q] = [places.get(a.id), places.get(b.id)]
      return !p || !q || distance(p, q) > (reach(a) + reach(b)) * 1.3
    }),
  )
}

/** Nobody stands on the name of a client. */
const areNamed = ({ sizes, places }: Placing, nodes: readonly Placeable[]): boolean =>
  nodes.every(({ id, client }) => {
    const place = places.get(id)
    if (!client || !place) return true
    const name = nameOf(place, sizes)
    return nodes.every((other) => {
      const there = places.get(other.id)
      const half = other.client ? sizes.client : sizes.radius
      return other.id === id || !there || !overlap(name, rectAround(there, half, half))
    })
  })

/** Under each server there is room for what it stores, and for a line. */
function areTold({ sizes, places }: Placing, nodes: readonly Placeable[], box: Box): boolean {
  const rooms = roomsFor(standing(nodes, places), box, sizes)
  return nodes.every(({ id, client }) => {
    const room = rooms.get(id)
    return (
      room !== undefined &&
      (client ? room.text.lines > 0 || room.receipt !== undefined : room.text.lines > 0 && room.cells.width > 0)
    )
  })
}
