import type { NodeId } from '../../core/engine/protocol.ts'
import { getNodeRect } from './layout/node-extents.ts'
import type { Rect } from './layout/geometry.ts'
import { isRectFree, type Occupancy } from './layout/occupancy.ts'
import { toPlacedNodes, type StageLayout } from './layout/stage-layout.ts'
import {
  NARROW_RECEIPT,
  findMiniReceiptSlot,
  getReceiptExtent,
  RECEIPT_SIZES,
  findReceiptSlot,
  MINI_RECEIPT,
} from './layout/receipt-slots.ts'
import type { NodeModel } from './node-model.ts'
import type { Receipt } from './receipts.ts'

export type ReceiptRects = ReadonlyMap<NodeId, Rect>

/**
 * Places each receipt in the slot that the layout reserved, or else in the largest size that fits nearby. Outside a
 * ring layout, every receipt gets a position. `occupied` holds the nodes, their storage and their captions.
 */
export function placeReceipts(
  receipts: readonly Receipt[],
  models: readonly NodeModel[],
  occupied: readonly Occupancy[],
  { slots, positions, sizes, box }: StageLayout,
): ReceiptRects {
  const placed = new Map<NodeId, Rect>()
  const nodes = toPlacedNodes(models, positions)
  const taken = [...occupied]
  const isFree = (slot: Rect | undefined) => slot !== undefined && isRectFree(getReceiptExtent(slot, sizes), taken, box)
  const place = (client: NodeId, slot: Rect): void => {
    placed.set(client, slot)
    taken.push(getReceiptExtent(slot, sizes))
  }
  for (const { client } of receipts) {
    const reserved = slots.get(client)?.receipt
    if (reserved && isFree(reserved)) place(client, reserved)
  }
  for (const { client } of sizes.crowded ? [] : receipts) {
    const node = nodes.find(({ id }) => id === client)
    if (!node || placed.has(client)) continue
    const others = [...taken, ...nodes.map((other) => getNodeRect(other, sizes))]
    const beside = [...RECEIPT_SIZES, NARROW_RECEIPT, MINI_RECEIPT].map((size) =>
      findReceiptSlot(node, size, nodes, others, box, sizes),
    )
    place(client, beside.find(isFree) ?? findMiniReceiptSlot(node, isFree, sizes))
  }
  return placed
}
