import type { MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { ChandyLamportNodeState, ChandyLamportMessage } from './definitions.ts'

export const viewChandyLamportNode = ({ context, leaf }: NodeState<ChandyLamportNodeState>): NodeRoleDisplay => ({
  kind: 'other',
  label: `balance ${context.disk.balance}`,
  ...(leaf.path !== 'notRecorded' && { detail: leaf.path }),
})

/** Shows the bank's latest local snapshot. */
export function getChandyLamportVisuals({
  context: { disk },
}: NodeState<ChandyLamportNodeState>): readonly ProtocolVisual[] {
  const snapshot = disk.localSnapshots.at(-1)
  const items: CollectionVisualItem[] = []
  if (snapshot) {
    const { recordedBalance: balance, channelState: inFlight } = snapshot
    items.push({ at: 'balance', text: `${balance}`, description: `The bank recorded a balance of ${balance}.` })
    const description = `Payments totaling ${inFlight} were in flight to this bank when the snapshot was taken.`
    if (inFlight) items.push({ at: 'in flight', text: `+ ${inFlight}`, description })
  }
  return [createCollectionRowVisual('counted', 'Snapshot', items)]
}

export function labelChandyLamportMessage(
  message: ChandyLamportMessage | ClientServerMessage,
): MessageLabel | undefined {
  switch (message.type) {
    case 'payment':
      return { text: `${message.amount}`, routine: false }
    case 'marker':
      return { text: 'Marker', routine: false }
    case 'missing':
      return { text: 'resend', routine: true }
    case 'report':
      return { text: `Report ${message.sum}`, routine: false }
    default:
      return undefined
  }
}
