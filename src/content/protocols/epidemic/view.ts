import type { MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import { createRowVisual, type ProtocolVisual, type CollectionItem } from '../../../core/engine/protocol-visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { EpidemicMessage, EpidemicSiteState } from './definitions.ts'

export function view({ context: { disk, hot } }: NodeState<EpidemicSiteState>): NodeRoleDisplay {
  if (disk.known.length === 0) return { kind: 'other', label: 'knows nothing' }
  return { kind: 'other', label: hot.length > 0 ? `shares ${hot.length}` : `knows ${disk.known.length}` }
}

export function visuals({ context: { disk, hot } }: NodeState<EpidemicSiteState>): readonly ProtocolVisual[] {
  const toItem = (name: string): CollectionItem =>
    hot.some((rumour) => rumour.name === name)
      ? { at: name, text: name, state: 'open', description: `It knows of ${name}, and is sharing it.` }
      : { at: name, text: name, description: `It knows of ${name}, and keeps it to itself.` }
  return [createRowVisual('known', 'Has heard of', disk.known.map(toItem))]
}

export function label(message: EpidemicMessage | ClientMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'share':
      return {
        text: message.names.length > 2 ? `${message.names.length} rumours` : message.names.join(', '),
        routine: false,
      }
    case 'pull':
      return { text: 'any news?', routine: true }
    case 'feedback':
      return { text: message.needed.length > 0 ? 'news to me' : 'I knew', routine: true }
    default:
      return undefined
  }
}
