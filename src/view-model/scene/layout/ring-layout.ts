import type { NodeId } from '../../../core/engine/protocol.ts'
import { toPlacedNodes, type StageLayout } from './stage-layout.ts'
import { placeRegionLabels } from './region-labels.ts'
import type { LayoutNode } from './stage-columns.ts'
import { getRingNameSlots, placeOnRing } from './ring-placement.ts'
import type { StageBox } from './stage-sizes.ts'

/** Lays out a large cluster on a single ring, with names where they fit. */
export function layOutLargeCluster(
  nodes: readonly LayoutNode[],
  plannedSides: readonly (readonly NodeId[])[],
  box: StageBox,
): StageLayout {
  const ring = placeOnRing(nodes, plannedSides, box)
  const slots = getRingNameSlots(ring)
  const regionLabels = placeRegionLabels(nodes, toPlacedNodes(nodes, ring.positions), slots, box, ring.sizes)
  return { box, ...ring, slots, regionLabels, areas: [], cracks: [] }
}
