import type { Plan } from '../../../core/engine/plan.ts'
import { getMedianServerDelay } from '../../../view-model/scene/median-delay.ts'
import { large as largeAxis, usual as usualAxis, type RowSizes } from '../pane/axis.ts'

export const usual: RowSizes = { ...usualAxis, pitch: [20, 46] }
export const large: RowSizes = { ...largeAxis, pitch: [30, 56] }

/** A hop must be so wide to be seen as slanted. */
const HOP_PX = 12

/** How often the whole is wider than the view, at the least, for hops to be seen: a power of two, as in the history. */
export function legibleZoom(plan: Plan, width: number): number {
  const hopPx = (getMedianServerDelay(plan) * width) / plan.endsAt
  return hopPx > 0 && hopPx < HOP_PX ? 2 ** Math.ceil(Math.log2(HOP_PX / hopPx)) : 1
}
