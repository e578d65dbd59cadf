import type { NodeId } from '../../../core/engine/protocol.ts'
import { toPlacedNodes, type StageLayout } from './stage-layout.ts'
import { placeRegionLabels } from './region-labels.ts'
import type { NodeLayoutInput } from './partition-side-columns.ts'
import { reserveRingNameSpace, placeNodesOnRingLayout } from './ring-placement.ts'
import type { StageViewport } from './stage-sizes.ts'

/** Lays out a large cluster on a single ring, with names where they fit. */
export function layOutLargeClusterOnRing(
  nodes: readonly NodeLayoutInput[],
  plannedSides: readonly (readonly NodeId[])[],
  box: StageViewport,
): StageLayout {
  const ring = placeNodesOnRingLayout(nodes, plannedSides, box)
  const slots = reserveRingNameSpace(ring)
  const regionLabels = placeRegionLabels(nodes, toPlacedNodes(nodes, ring.positions), slots, box, ring.sizes)
  return { box, ...ring, slots, regionLabels, areas: [], cracks: [] }
}
