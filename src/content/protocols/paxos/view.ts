import type { MessageLabel, NodeState, Value, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { PaxosMessage, Proposal, Server } from './definitions.ts'

const text = ({ n, value }: Proposal): string => `${String(value)} · #${n}`

// ---------------------------------------------------------------- servers

export function view({ leaf, context: { proposal, chosen } }: NodeState<Server>): View {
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

/** What it must not forget: what it has accepted, and up to which number it has promised. */
export const marks = ({ context: { self, disk, chosen } }: NodeState<Server>): readonly Visual[] => [
  createRow('accepted', 'Accepted', disk.accepted ? [acceptedThing(disk.accepted, chosen)] : []),
  createRow(
    'promised',
    'Heeds nothing below',
    disk.promised > 0
      ? [{ text: `#${disk.promised}`, description: `${self} heeds nothing below ${disk.promised}.` }]
      : [],
  ),
]

const acceptedThing = (accepted: Proposal, chosen: { readonly value: Value } | null): Item => ({
  text: text(accepted),
  state: chosen?.value === accepted.value ? 'sure' : 'open',
  description: `Accepted: ${String(accepted.value)}, with number ${accepted.n}.`,
})

// ---------------------------------------------------------------- messages

export function label(sent: PaxosMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'request':
      return { text: `${String(sent.value ?? sent.key ?? 'a value')}, please`, routine: false }
    case 'prepare':
      return { text: `heed #${sent.n}?`, routine: false }
    case 'promise':
      return { text: sent.accepted ? `yes; had ${text(sent.accepted)}` : 'yes', routine: false }
    case 'accept':
      return { text: text(sent.proposal), routine: false }
    case 'accepted':
      return { text: 'accepted', routine: false }
    case 'refuse':
      return { text: `no: #${sent.promised}`, routine: false }
    case 'chosen':
      return { text: `${String(sent.value)} is chosen`, routine: false }
    default:
      return undefined
  }
}
