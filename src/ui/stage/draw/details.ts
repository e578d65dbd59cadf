import type { NodeId } from '../../../core/engine/protocol.ts'
import { placeRingNodeDetails } from '../../../view-model/scene/layout/ring-node-details.ts'
import {
  distanceToRect,
  rectsOverlap,
  rectAround,
  type Point,
  type Rect,
} from '../../../view-model/scene/layout/geometry.ts'
import type { StageLayout } from '../../../view-model/scene/layout/stage-layout.ts'
import type { RingSlot } from '../../../view-model/scene/layout/ring-placement.ts'
import type { NodeSlots } from '../../../view-model/scene/layout/node-slots.ts'
import { hasNameInside, type StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { NodeModel } from '../../../view-model/scene/node-model.ts'
import { labelSize } from './bodies.ts'
import { HANDLE } from '../input/menu-button.ts'
import { textWidth } from './text-measure.ts'

const MOST_CELLS = 2
/** Of a clock, which never stands still, in lines: `124.26 s +50 ms`. */
const CLOCK = 8

/**
 * Which nodes of a ring say what they are, and where: those that are pointed at, then leaders and those that are down or paused, as
 * long as there is room.
 */
export function detailsOf(
  looks: readonly NodeModel[],
  pointed: readonly NodeId[],
  layout: StageLayout,
): ReadonlyMap<NodeId, NodeSlots> {
  const { box, sizes, positions: places, ringSlots: berths } = layout
  const details = new Map<NodeId, NodeSlots>()
  if (!berths) return details
  const discs = [...places.values()]
  const taken: Rect[] = []
  const [handled] = pointed
  const [spot, way] = handled === undefined ? [] : [places.get(handled), berths.get(handled)]
  if (spot && way) taken.push(rectAround(placeOfHandle(spot, way, sizes), HANDLE / 2, HANDLE / 2))
  const rankOf = ({ id, kind, up }: NodeModel): number =>
    pointed.includes(id) ? 2 + pointed.length - pointed.indexOf(id) : kind === 'leader' ? 2 : up === 'up' ? 0 : 1
  const ranked = looks.map((look) => ({ look, rank: rankOf(look) })).filter(({ rank }) => rank > 0)
  for (const { look, rank } of ranked.toSorted((a, b) => b.rank - a.rank)) {
    const [place, berth] = [places.get(look.id), berths.get(look.id)]
    if (!place || !berth) continue
    const words = [headline(look, sizes), look.faultLabel].filter((word) => word !== '')
    const widths = words.map((word) => textWidth(word, sizes.small) * 1.05)
    if (look.clock) widths.push(sizes.small * CLOCK)
    const wanted = {
      lines: widths.length,
      width: Math.max(0, ...widths),
      cells: rank > 1 ? Math.min(look.store[0]?.groups.length ?? 0, MOST_CELLS) : 0,
      padding: rank > 2 ? HANDLE : 0,
    }
    // It may have to go farther in, so as not to lie on those beside the node.
    const tries = [0, 1, 2, 3, 4, 5, 6].map((steps) =>
      placeRingNodeDetails(place, berth, { ...wanted, padding: wanted.padding + steps * sizes.small }, box, sizes),
    )
    const isClear = ({ rect }: { readonly rect: Rect }): boolean =>
      !discs.some((disc) => distanceToRect(rect, disc) < sizes.radius)
    const detail = tries.find(isClear) ?? tries[0]
    if (!detail) continue
    if (taken.some((other) => rectsOverlap(other, detail.rect))) continue
    taken.push(detail.rect)
    details.set(look.id, detail)
  }
  return details
}

/** On a ring the ⋯ of a node is on its inner side, where it hides no neighbour. */
export const placeOfHandle = (place: Point, { inward }: RingSlot, { radius }: StageSizes): Point => ({
  x: place.x + inward.x * (radius + HANDLE * 0.6),
  y: place.y + inward.y * (radius + HANDLE * 0.6),
})

/** What its disc does not say. */
export function headline({ name, label, client }: NodeModel, sizes: StageSizes): string {
  const isNamed = !client && hasNameInside(sizes)
  const isLabelled = client || labelSize(label, sizes) > 0
  return [isNamed ? '' : name, isLabelled ? '' : label].filter((word) => word !== '').join(' · ')
}
