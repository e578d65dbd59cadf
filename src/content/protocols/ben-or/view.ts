import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { formatBenOrMessage, getBenOrPhaseMessages, type BenOrMessage, type BenOrState } from './definitions.ts'

export function viewBenOrNode({ context, byzantine }: NodeState<BenOrState>): NodeRoleDisplay {
  const { decision, round, awaits, estimate, hasCrashed } = context
  if (byzantine) return { kind: 'other', label: 'faulty' }
  if (decision) return { kind: 'other', label: `decided ${decision.value}`, tint: 'done' }
  if (hasCrashed) return { kind: 'other', label: 'stopped' }
  const label = awaits ? `round ${round}` : 'idle'
  return { kind: 'other', label, detail: `x = ${estimate}`, isDetailEssential: true }
}

export function getBenOrVisuals({ context }: NodeState<BenOrState>): readonly ProtocolVisual[] {
  const noun = context.awaits === 'propose' ? 'proposal' : 'report'
  const text = getBenOrPhaseMessages(context).map(({ value }) => value)
  const items = text.length > 0 ? [{ text: `${noun}${text.length > 1 ? 's' : ''} ${text.join(' ')}` }] : []
  return [createCollectionRowVisual('counted', 'Messages counted in this phase', items)]
}

export const labelBenOrMessage = (message: BenOrMessage | ClientServerMessage): MessageLabel | undefined =>
  message.type === 'report' || message.type === 'propose'
    ? { text: formatBenOrMessage(message), routine: false }
    : undefined
