import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import { formatSignedOrder, type ByzantineGeneralState, type GeneralsOrderMessage } from './definitions.ts'
import { formatRelayPath } from './oral-message-tree.ts'

const BATTLE_DECISION_LABELS = { attack: 'ATTACKS', retreat: 'RETREATS' } as const

export function viewByzantineGeneral({ context, byzantine }: NodeState<ByzantineGeneralState>): NodeRoleDisplay {
  const { self, commander, decision, hasCrashed } = context
  const kind = self === commander ? 'leader' : 'follower'
  if (byzantine) return { kind, label: 'traitor' }
  if (decision) return { kind, label: BATTLE_DECISION_LABELS[decision] }
  return { kind, label: hasCrashed ? 'absent' : kind === 'leader' ? 'commander' : 'undecided' }
}

/** Shows the set V of SM(m), or the order that a lieutenant received from the commander in OM(m). */
export function getByzantineGeneralVisuals({
  context,
  byzantine,
}: NodeState<ByzantineGeneralState>): readonly ProtocolVisual[] {
  const { self, commander, isSigned, signedOrders, tree } = context
  if (byzantine || self === commander) return []
  const orders = isSigned ? signedOrders : tree.value && !tree.isMissing ? [{ value: tree.value }] : []
  const items = orders.map(({ value }) => ({ text: isSigned ? value : `got ${value}` }))
  return [createCollectionRowVisual('orders', isSigned ? 'Signed orders, V' : 'Order from the commander', items)]
}

export function labelGeneralsOrderMessage(message: GeneralsOrderMessage): MessageLabel {
  // A message that was altered in flight may have any fields.
  const order = { value: message.value, path: [message.path].flat() }
  const text = message.isSigned ? formatSignedOrder(order) : `${order.value} (${formatRelayPath(order.path)})`
  return { text, routine: false, bundleName: 'ORDER' }
}
