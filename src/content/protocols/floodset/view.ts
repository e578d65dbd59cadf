import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { formatFloodSetValues, type FloodSetMessage, type FloodSetState } from './definitions.ts'

export function viewFloodSetNode({ context, byzantine }: NodeState<FloodSetState>): NodeRoleDisplay {
  const { decision, round, input, hasCrashed } = context
  if (hasCrashed) return { kind: 'other', label: 'stopped' }
  if (byzantine) return { kind: 'other', label: 'faulty', timer: 'round' }
  const shared = { kind: 'other', detail: `input ${input}`, isDetailEssential: true } as const
  if (decision !== null) return { ...shared, label: `decided ${decision}`, tint: 'done' }
  return { ...shared, label: round === 0 ? 'waiting' : `round ${round}`, timer: 'round' }
}

export const getFloodSetVisuals = ({ context }: NodeState<FloodSetState>): readonly ProtocolVisual[] => [
  createCollectionRowVisual(
    'known',
    'Known values',
    context.hasCrashed ? [] : [{ text: `W = ${formatFloodSetValues(context.known)}` }],
  ),
]

export const labelFloodSetMessage = (message: FloodSetMessage | ClientServerMessage): MessageLabel | undefined =>
  message.type === 'values' ? { text: formatFloodSetValues(message.values), routine: false } : undefined
