import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { formatBroadcastTimestamp, formatBroadcastVector, formatTotalOrderTimestamp } from './definitions.ts'
import type { BroadcastMessage, BroadcastNodeState, HoldBackEntry } from './definitions.ts'

/** The longest vector that fits below a node. */
const MAX_VECTOR_ON_NODE = 5

/** Returns the name and value of the variable that the delivery order depends on. */
export function getBroadcastOrderVariable(
  node: BroadcastNodeState,
): readonly [name: string, value: string] | undefined {
  switch (node.order) {
    case 'none':
      return undefined
    case 'fifo':
    case 'causal':
      return ['V', formatBroadcastVector(node.vector)]
    case 'sequencer':
      return ['next', String(node.disk.delivered.length + 1)]
    case 'lamport':
      return ['clock', String(node.counter)]
    case 'isis':
      return ['highest', String(node.counter)]
  }
}

export function viewBroadcastNode({ context: node }: NodeState<BroadcastNodeState>): NodeRoleDisplay {
  const [name, value = ''] = getBroadcastOrderVariable(node) ?? []
  const variable = name === 'V' ? node.members.length <= MAX_VECTOR_ON_NODE && value : name && `${name} ${value}`
  const detail = node.sequencer === node.self ? 'sequencer' : variable
  const label = node.balance === null ? `${node.disk.delivered.length} delivered` : `balance ${node.balance}`
  return { kind: 'other', label, ...(detail && { detail }) }
}

/** Returns a queued message's number, vector, timestamp or priority, and for uniform broadcast its relays: `2/5`. */
export function formatHoldBackTag(node: BroadcastNodeState, entry: HoldBackEntry): string {
  const number = node.order === 'fifo' ? entry.seq : node.numbers[entry.id]
  const relays = node.reliability === 'uniform' ? `${entry.relayedBy.length}/${node.members.length}` : ''
  return `${number === undefined ? formatBroadcastTimestamp(entry) : `#${number}`} ${relays}`.trim()
}

export const describeHoldBackEntry = ({ text, origin, wait, isAgreed }: HoldBackEntry): string =>
  `“${text}” from ${origin} is received but not delivered.${isAgreed ? ' Its priority is agreed.' : ''}${wait ? ` It waits for ${wait.missing}.` : ''}`

export function getBroadcastVisuals({ context: node }: NodeState<BroadcastNodeState>): readonly ProtocolVisual[] {
  const delivered = node.disk.delivered.map(({ text, origin }, i) => ({
    at: i + 1,
    text,
    state: 'sure' as const,
    description: `“${text}” from ${origin} is delivered.`,
  }))
  const held = node.queue.map((entry) => ({
    text: `${entry.text} ${formatHoldBackTag(node, entry)}`.trim(),
    state: entry.isAgreed ? ('plain' as const) : ('open' as const),
    description: describeHoldBackEntry(entry),
  }))
  // The queue comes first, because the stage may have room for only one of the two.
  return [
    ...(held.length > 0 ? [{ is: 'place', key: 'hold-back', as: 'box', name: 'Held back', items: held } as const] : []),
    createCollectionRowVisual('delivered', 'Delivered', delivered),
  ]
}

export function labelBroadcastMessage(message: BroadcastMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'data':
      return { text: `${message.text} ${formatBroadcastTimestamp(message)}`.trim(), routine: false }
    case 'order':
      return { text: `ORDER ${message.number}`, routine: false }
    case 'ack':
    case 'propose':
    case 'agreed':
      return { text: `${message.type.toUpperCase()} ${formatTotalOrderTimestamp(message.stamp)}`, routine: false }
    default:
      return undefined
  }
}
