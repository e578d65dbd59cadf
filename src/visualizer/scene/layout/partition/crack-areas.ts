import { memoizeWeak } from '#engine/lib/memoize.ts'
import { rectsOverlap } from '../geometry.ts'
import { getStageBounds } from '../nodes/extents.ts'
import { getAreasAlong, type OccupiedStageArea } from '../occupied-areas.ts'
import type { StageLayout } from '../stage-layout.ts'

const HALF_WIDTH_PX = 4

/** A label or a card that crosses one of these areas seems to belong to both sides. */
export const getCrackAreas = memoizeWeak((layout: StageLayout): readonly OccupiedStageArea[] =>
  layout.cracks
    .flatMap((crack) => getAreasAlong(crack, HALF_WIDTH_PX))
    .filter((area) => rectsOverlap(area, getStageBounds(layout.box))),
)
