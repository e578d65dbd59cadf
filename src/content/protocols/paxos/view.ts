import type { MessageLabel, NodeState, Value, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import { createRowVisual, type ProtocolVisual, type CollectionItem } from '../../../core/engine/protocol-visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { PaxosMessage, PaxosProposal, PaxosServer } from './definitions.ts'

const formatProposal = ({ n, value }: PaxosProposal): string => `${String(value)} · #${n}`

export function view({ leaf, context: { proposal, chosen } }: NodeState<PaxosServer>): NodeRoleDisplay {
  switch (leaf.path) {
    case 'preparing':
      return { kind: 'candidate', label: `asks, #${proposal?.n ?? 0}` }
    case 'proposing':
      return { kind: 'candidate', label: `proposes ${String(proposal?.value ?? '')}` }
    case 'learned':
      return { kind: 'other', label: `${String(chosen?.value ?? '')} is chosen` }
    default:
      return { kind: 'other', label: 'acceptor' }
  }
}

/** Returns the visuals of an acceptor's persistent state: its accepted proposal and its promised number. */
export const visuals = ({ context: { self, disk, chosen } }: NodeState<PaxosServer>): readonly ProtocolVisual[] => [
  createRowVisual('accepted', 'Accepted', disk.accepted ? [toAcceptedItem(disk.accepted, chosen)] : []),
  createRowVisual(
    'promised',
    'Heeds nothing below',
    disk.promised > 0
      ? [{ text: `#${disk.promised}`, description: `${self} heeds nothing below ${disk.promised}.` }]
      : [],
  ),
]

const toAcceptedItem = (accepted: PaxosProposal, chosen: { readonly value: Value } | null): CollectionItem => ({
  text: formatProposal(accepted),
  state: chosen?.value === accepted.value ? 'sure' : 'open',
  description: `Accepted: ${String(accepted.value)}, with number ${accepted.n}.`,
})

export function label(message: PaxosMessage | ClientMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'request':
      return { text: `${String(message.value ?? message.key ?? 'a value')}, please`, routine: false }
    case 'prepare':
      return { text: `heed #${message.n}?`, routine: false }
    case 'promise':
      return { text: message.accepted ? `yes; had ${formatProposal(message.accepted)}` : 'yes', routine: false }
    case 'accept':
      return { text: formatProposal(message.proposal), routine: false }
    case 'accepted':
      return { text: 'accepted', routine: false }
    case 'refuse':
      return { text: `no: #${message.promised}`, routine: false }
    case 'chosen':
      return { text: `${String(message.value)} is chosen`, routine: false }
    default:
      return undefined
  }
}
