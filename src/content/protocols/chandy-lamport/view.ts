import type { MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import { createRowVisual, type ProtocolVisual, type CollectionItem } from '../../../core/engine/protocol-visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { BankNodeState, ChandyLamportMessage } from './definitions.ts'

export const view = ({ context }: NodeState<BankNodeState>): NodeRoleDisplay => ({
  kind: 'other',
  label: `has ${context.disk.balance}`,
})

/** Returns the visual of the bank's latest local snapshot. */
export function visuals({ context: { disk } }: NodeState<BankNodeState>): readonly ProtocolVisual[] {
  const snapshot = disk.localSnapshots.at(-1)
  const recorded: readonly CollectionItem[] = snapshot
    ? [
        {
          at: 'had',
          text: `${snapshot.recordedBalance}`,
          description: `It had ${snapshot.recordedBalance} when it was counted.`,
        },
      ]
    : []
  const inFlight: readonly CollectionItem[] = snapshot?.channelState
    ? [
        {
          at: 'on the way',
          text: `+ ${snapshot.channelState}`,
          description: `${snapshot.channelState} was on its way here when the banks were counted.`,
        },
      ]
    : []
  return [createRowVisual('counted', 'Counted', [...recorded, ...inFlight])]
}

export function label(message: ChandyLamportMessage | ClientMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'payment':
      return { text: `${message.amount}`, routine: false }
    case 'marker':
      return { text: 'count', routine: false }
    case 'missing':
      return { text: 'send again', routine: true }
    case 'report':
      return { text: `counted ${message.sum}`, routine: false }
    default:
      return undefined
  }
}
