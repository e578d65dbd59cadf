import { rectAround, type Point, type Rect } from '../geometry.ts'
import { getClientNameFontSize, type StageViewport, type StageElementSizes } from '../stage-sizes.ts'

export const STAGE_MARGIN_PX = 3

export const getStageBounds = ({ width, height }: StageViewport): Rect => ({
  left: STAGE_MARGIN_PX,
  top: STAGE_MARGIN_PX,
  right: width - STAGE_MARGIN_PX,
  bottom: height - STAGE_MARGIN_PX,
})

/** Space above a server's circle for the crown icon that marks a leader, in multiples of `sizes.unit`. */
export const CROWN_HEIGHT = 37
/** Space around a server's circle for the timer arc and the selection ring, in multiples of `sizes.unit`. */
export const NODE_RIM_WIDTH = 9

/** The width of the highlight's rings and arrows. */
export const getMarkStrokeWidth = ({ unit, small }: StageElementSizes): number => Math.max(7 * unit, small * 0.32)

const RING_GAP_PX = 2.5

/** Returns how far the highlight's ring extends beyond its node. */
export const getRingExtent = (sizes: StageElementSizes): number => RING_GAP_PX + getMarkStrokeWidth(sizes)

export function getClientNameRect({ x, y }: Point, sizes: StageElementSizes): Rect {
  const { client, unit } = sizes
  const px = getClientNameFontSize(sizes)
  const half = Math.max(client + 14 * unit, 1.6 * px)
  const top = y + client + 7 * unit
  return { left: x - half, top, right: x + half, bottom: top + px * 1.2 }
}

/** Returns the bounding box of a server including its leader icon, or of a client including its name. */
export function getNodeRect(
  { x, y, client: isClient }: Point & { readonly client: boolean },
  sizes: StageElementSizes,
): Rect {
  const { radius, client, unit } = sizes
  const half = (isClient ? client : radius) + NODE_RIM_WIDTH * unit
  const { left, top, right, bottom } = rectAround({ x, y }, half, half)
  return isClient
    ? { left, top, right, bottom: bottom + getClientNameFontSize(sizes) * 1.3 }
    : { left, top: y - radius - CROWN_HEIGHT * unit, right, bottom }
}
