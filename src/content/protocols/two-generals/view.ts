import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getGeneralsMessageName, type TwoGeneralsMessage, type TwoGeneralsState } from './definitions.ts'

const ROLES: Readonly<Record<string, Omit<NodeRoleDisplay, 'kind'>>> = {
  undecided: { label: 'undecided', timer: 'dawn' },
  attacking: { label: 'attacks', tint: 'active' },
  notAttacking: { label: 'does not attack' },
}

export const viewTwoGeneralsNode = ({ leaf }: NodeState<TwoGeneralsState>): NodeRoleDisplay => ({
  kind: 'other',
  ...(ROLES[leaf.path] ?? { label: 'idle' }),
})

export const getTwoGeneralsVisuals = ({
  context: { due, received },
}: NodeState<TwoGeneralsState>): readonly ProtocolVisual[] => [
  createCollectionRowVisual(
    'received',
    'Messages received',
    due.filter((number) => number <= received).map((number) => ({ text: getGeneralsMessageName(number) })),
  ),
]

export const labelTwoGeneralsMessage = (message: TwoGeneralsMessage | ClientServerMessage): MessageLabel | undefined =>
  message.type === 'attack' || message.type === 'ack'
    ? { text: getGeneralsMessageName(message.number), routine: false }
    : undefined
