import type { NodeId } from '#core/engine/protocol.ts'
import { placeRingDetails } from '#view-model/scene/layout/ring/node-details.ts'
import { distanceToRect, rectsOverlap, type Rect } from '#view-model/scene/layout/geometry.ts'
import type { StageLayout } from '#view-model/scene/layout/stage-layout.ts'
import type { ReservedSpace } from '#view-model/scene/layout/nodes/reserved-space.ts'
import type { NodeViewModel } from '#view-model/scene/nodes/node-model.ts'
import { layOutNodeText, type NodeTextLayout } from '#view-model/scene/layout/nodes/text.ts'
import { textWidth } from '../svg/text-width.ts'

const MAX_CELLS = 2
/** Fixed width for a clock label such as `124.26 s +50 ms`, whose text changes constantly. */
const CLOCK_WIDTH_EM = 8

/**
 * In a large cluster, chooses which nodes get room for their labels and data, and where. Hovered nodes come first, then
 * leaders, then nodes that are down or paused, until the space runs out.
 */
export function allocateRingLabelSpace(
  models: readonly NodeViewModel[],
  hovered: readonly NodeId[],
  layout: StageLayout,
): ReadonlyMap<NodeId, ReservedSpace> {
  const { box, sizes, positions, ringSlots } = layout
  const details = new Map<NodeId, ReservedSpace>()
  if (!ringSlots) return details
  const discs = [...positions.values()]
  const taken: Rect[] = []
  const rankOf = ({ id, kind, up }: NodeViewModel): number =>
    hovered.includes(id) ? 2 + hovered.length - hovered.indexOf(id) : kind === 'leader' ? 2 : up === 'up' ? 0 : 1
  const ranked = models.map((model) => ({ model, rank: rankOf(model) })).filter(({ rank }) => rank > 0)
  for (const { model, rank } of ranked.toSorted((a, b) => b.rank - a.rank)) {
    const position = positions.get(model.id)
    const slot = ringSlots.get(model.id)
    if (!position || !slot) continue
    const inside = model.client ? {} : layOutNodeText(model, sizes, textWidth)
    const lines = [getNodeOverflowLabel(model, inside), model.faultLabel].filter((line) => line !== '')
    const widths = lines.map((line) => textWidth(line, sizes.small) * 1.05)
    if (model.clock) widths.push(sizes.small * CLOCK_WIDTH_EM)
    const request = {
      lines: widths.length,
      width: Math.max(0, ...widths),
      cells: rank > 1 ? Math.min(model.store[0]?.groups.length ?? 0, MAX_CELLS) : 0,
    }
    // Try positions farther inward, to avoid covering neighbouring nodes.
    const candidates = [0, 1, 2, 3, 4, 5, 6].map((steps) =>
      placeRingDetails(position, slot, { ...request, padding: steps * sizes.small }, box, sizes),
    )
    const isClear = ({ rect }: { readonly rect: Rect }): boolean =>
      !discs.some((disc) => distanceToRect(rect, disc) < sizes.radius)
    const detail = candidates.find(isClear) ?? candidates[0]
    if (!detail || taken.some((other) => rectsOverlap(other, detail.rect))) continue
    taken.push(detail.rect)
    details.set(model.id, detail)
  }
  return details
}

/** Returns the parts of a node's name and role that are not `inside` its shape. */
export const getNodeOverflowLabel = ({ name, label, client }: NodeViewModel, inside: NodeTextLayout): string =>
  [inside.name ? '' : name, client || inside.label ? '' : label].filter((line) => line !== '').join(' · ')
