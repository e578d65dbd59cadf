import { memoizeWeak } from '#engine/lib/memoize.ts'
import { getMaxNodeRadius, getStageElementSizes, type StageViewport } from '../layout/stage-sizes.ts'
import type { FigureCanvas } from './figure.ts'

/** The sizes are those of a graph with this many servers. */
const TYPICAL_SERVERS = 5

/** Returns the canvas of a figure that has no nodes. It is the same object for the same box. */
export const getSeparateCanvas = memoizeWeak(
  (box: StageViewport): Pick<FigureCanvas, 'box' | 'sizes' | 'positions'> => ({
    box,
    sizes: getStageElementSizes(getMaxNodeRadius(box, TYPICAL_SERVERS), box),
    positions: new Map(),
  }),
)
