import { memoizeWeak } from '#lib/memoize.ts'
import { rectsOverlap } from '../geometry.ts'
import { getStageBounds } from '../nodes/extents.ts'
import { getAreasAlong, type OccupiedStageArea } from '../occupied-areas.ts'
import type { StageLayout } from '../stage-layout.ts'
import type { PartitionZigzagLine } from './zigzag.ts'

const HALF_WIDTH_PX = 4

/** Returns the cracks between the sides of a partition, and those around isolated nodes. */
export const listCracks = memoizeWeak(({ cracks, areas }: StageLayout): readonly PartitionZigzagLine[] => [
  ...cracks,
  ...areas.filter(({ isIsolated }) => isIsolated).map(({ outline }) => [...outline, ...outline.slice(0, 1)]),
])

/** A label or a card that crosses one of these areas seems to belong to both sides. */
export const getCrackAreas = memoizeWeak((layout: StageLayout): readonly OccupiedStageArea[] =>
  listCracks(layout)
    .flatMap((crack) => getAreasAlong(crack, HALF_WIDTH_PX))
    .filter((area) => rectsOverlap(area, getStageBounds(layout.box))),
)
