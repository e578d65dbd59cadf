import type { NodeId } from '../../../core/engine/protocol.ts'
import { standing, type Layout } from './layout.ts'
import { regionNames } from './region-names.ts'
import type { Placeable } from './regions.ts'
import { namesOutside, ringOf } from './ring.ts'
import type { Box } from './sizes.ts'

/** Where everything stands when there are very many: on one ring, with names where there is room for them. */
export function ringLayoutOf(nodes: readonly Placeable[], apart: readonly (readonly NodeId[])[], box: Box): Layout {
  const ring = ringOf(nodes, apart, box)
  const rooms = namesOutside(ring)
  const regions = regionNames(nodes, standing(nodes, ring.places), rooms, box, ring.sizes)
  return { box, ...ring, rooms, regions, grounds: [], faults: [] }
}
