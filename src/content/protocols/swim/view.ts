import type { MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type CollectionVisualItem,
  type ProtocolVisual,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { countLiveSwimMembers, type SwimNodeState, type SwimMembershipUpdate, type SwimMessage } from './definitions.ts'

export const viewSwimNode = ({ context }: NodeState<SwimNodeState>): NodeRoleDisplay => ({
  kind: 'other',
  label: `members: ${countLiveSwimMembers(context)}`,
  detail: `inc ${context.incarnation}`,
  timer: 'period',
})

export function getSwimVisuals({ context: { changedEntries } }: NodeState<SwimNodeState>): readonly ProtocolVisual[] {
  const items = Object.entries(changedEntries).flatMap(([id, { is }]): CollectionVisualItem[] => {
    if (is === 'alive') return []
    const claim = is === 'suspect' ? `suspects that ${id} has failed` : `has marked ${id} as dead`
    return [{ at: id, text: id, state: is === 'suspect' ? 'doubt' : 'out', description: `This node ${claim}.` }]
  })
  return [createCollectionRowVisual('dead', 'Suspected or dead', items)]
}

export function labelSwimMessage(message: SwimMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'ping':
      return labelWithUpdate('ping', message.news)
    case 'ack':
      return labelWithUpdate(message.asker === null ? 'ack' : `ack(${message.of})`, message.news)
    case 'pingReq':
      return labelWithUpdate(`ping-req(${message.target})`, message.news, false)
    default:
      return undefined
  }
}

/** Labels a message with `text` and the first membership update that it carries, such as `ping: n2 dead`. */
function labelWithUpdate(text: string, [first]: readonly SwimMembershipUpdate[], routine = !first): MessageLabel {
  return { text: first ? `${text}: ${first.about} ${first.is}` : text, routine }
}
