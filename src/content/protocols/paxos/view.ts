import type { MessageLabel, NodeState, Value, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { PaxosMessage, PaxosProposal, PaxosServer } from './definitions.ts'

export function viewPaxosNode({ leaf, context: { proposal, chosen, disk } }: NodeState<PaxosServer>): NodeRoleDisplay {
  const common = { timer: 'retry', ...(disk.promised > 0 && { detail: `promised ${disk.promised}` }) }
  switch (leaf.path) {
    case 'preparing':
      return { ...common, kind: 'candidate', label: `preparing #${proposal?.n ?? 0}` }
    case 'proposing':
      return { ...common, kind: 'candidate', label: `proposing ${String(proposal?.value ?? '')}` }
    case 'learned':
      return { ...common, kind: 'other', label: `${String(chosen?.value ?? '')} is chosen` }
    default:
      return { ...common, kind: 'other', label: 'acceptor' }
  }
}

export const getPaxosVisuals = ({
  context: { self, disk, chosen },
}: NodeState<PaxosServer>): readonly ProtocolVisual[] => [
  createCollectionRowVisual('accepted', 'Accepted', disk.accepted ? [toAcceptedItem(disk.accepted, chosen)] : []),
  createCollectionRowVisual('promised', 'Promised', disk.promised > 0 ? [toPromisedItem(self, disk.promised)] : []),
]

const toPromisedItem = (self: string, n: number): CollectionVisualItem => ({
  text: `#${n}`,
  description: `${self} has promised not to accept proposals below ${n}.`,
})

const toAcceptedItem = (accepted: PaxosProposal, chosen: { readonly value: Value } | null): CollectionVisualItem => ({
  text: `${String(accepted.value)} · #${accepted.n}`,
  state: chosen?.value === accepted.value ? 'sure' : 'open',
  description: `Accepted proposal ${accepted.n} with the value ${String(accepted.value)}.`,
})

export function labelPaxosMessage(message: PaxosMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'request':
      return { text: `propose ${String(message.value ?? message.key ?? 'a value')}`, routine: false }
    case 'prepare':
      return { text: `Prepare(${message.n})`, routine: false }
    case 'promise':
      return {
        text: message.accepted
          ? `Promise(${message.n}, accepted ${message.accepted.n}: ${String(message.accepted.value)})`
          : `Promise(${message.n})`,
        routine: false,
      }
    case 'accept':
      return { text: `Accept(${message.proposal.n}, ${String(message.proposal.value)})`, routine: false }
    case 'accepted':
      return { text: `Accepted(${message.n})`, routine: false }
    case 'refuse':
      return { text: `Nack(${message.n}, promised ${message.promised})`, routine: false }
    case 'chosen':
      return { text: `Chosen(${String(message.value)})`, routine: false }
    default:
      return undefined
  }
}
