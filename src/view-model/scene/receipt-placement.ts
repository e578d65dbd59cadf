import type { NodeId } from '../../core/engine/protocol.ts'
import { bodyOf } from './layout/node-extents.ts'
import type { Rect } from './layout/geometry.ts'
import { isClear, type Occupancy } from './layout/occupancy.ts'
import { standing, type Layout } from './layout/layout.ts'
import { NARROW, nearestSlip, reachOf, RECEIPTS, roomForReceipt, SLIP } from './layout/receipt-slots.ts'
import type { NodeModel } from './nodes.ts'
import type { Receipt } from './receipts.ts'

export type Held = ReadonlyMap<NodeId, Rect>

/**
 * Where clients hold their receipts: where the layout keeps room for one, else where at this moment nothing lies, as large as it can be there.
 * Nobody's loss goes unseen. `ink`: the nodes, what lies on them and what is written about them.
 */
export function heldIn(
  receipts: readonly Receipt[],
  looks: readonly NodeModel[],
  ink: readonly Occupancy[],
  { rooms, places, sizes, box }: Layout,
): Held {
  const held = new Map<NodeId, Rect>()
  const nodes = standing(looks, places)
  const taken = [...ink]
  const isFree = (room: Rect | undefined) => room !== undefined && isClear(reachOf(room, sizes), taken, box)
  const hold = (client: NodeId, room: Rect): void => {
    held.set(client, room)
    taken.push(reachOf(room, sizes))
  }
  for (const { client } of receipts) {
    const kept = rooms.get(client)?.receipt
    if (kept && isFree(kept)) hold(client, kept)
  }
  for (const { client } of sizes.crowded ? [] : receipts) {
    const node = nodes.find(({ id }) => id === client)
    if (!node || held.has(client)) continue
    const others = [...taken, ...nodes.map((each) => bodyOf(each, sizes))]
    const beside = [...RECEIPTS, NARROW, SLIP].map((size) => roomForReceipt(node, size, nodes, others, box, sizes))
    hold(client, beside.find(isFree) ?? nearestSlip(node, isFree, sizes))
  }
  return held
}
