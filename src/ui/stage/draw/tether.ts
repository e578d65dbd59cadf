import { clamp, type Point, type Rect } from '../../../view-model/scene/layout/geometry.ts'
import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import { rounded } from './svg-node.ts'

/** The short line that says whose a card is: from the client's square to the nearest point of the card, seen from the card's corner. */
export function tetherOf(owner: Point, { left, right, top, bottom }: Rect, { client }: StageSizes): string {
  const to = { x: clamp(owner.x, left, right), y: clamp(owner.y, top, bottom) }
  // Under the square stands the name.
  if (top > owner.y + client && Math.abs(to.x - owner.x) < client) return ''
  const from = {
    x: clamp(to.x, owner.x - client, owner.x + client),
    y: clamp(to.y, owner.y - client, owner.y + client),
  }
  return `M${[from, to].map(({ x, y }) => `${rounded(x - left)},${rounded(y - top)}`).join(' L')}`
}
