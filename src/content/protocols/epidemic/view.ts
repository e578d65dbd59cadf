import type { MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { EpidemicMessage, EpidemicSiteState } from './definitions.ts'

export function viewEpidemicNode({ context: { disk, hot } }: NodeState<EpidemicSiteState>): NodeRoleDisplay {
  if (disk.known.length === 0) return { kind: 'other', label: 'susceptible', timer: 'cycle' }
  const label = hot.length > 0 ? `infective (${hot.length})` : `removed (${disk.known.length})`
  return { kind: 'other', label, tint: hot.length > 0 ? 'active' : 'done', timer: 'cycle' }
}

export function getEpidemicVisuals({
  context: { disk, hot },
}: NodeState<EpidemicSiteState>): readonly ProtocolVisual[] {
  const toItem = (name: string): CollectionVisualItem => {
    const isHot = hot.some((rumour) => rumour.name === name)
    const status = isHot ? 'and is spreading it (infective)' : 'but no longer spreads it (removed)'
    const description = `This site knows the rumor ${name} ${status}.`
    return { at: name, text: name, ...(isHot && { state: 'open' }), description }
  }
  return [createCollectionRowVisual('known', 'Known rumors', disk.known.map(toItem))]
}

export function labelEpidemicMessage(message: EpidemicMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'share':
      return {
        text: message.names.length > 2 ? `${message.names.length} rumors` : message.names.join(', '),
        routine: false,
      }
    case 'pull':
      return { text: 'pull', routine: true }
    case 'feedback':
      return { text: message.needed.length > 0 ? 'new' : 'already known', routine: true }
    default:
      return undefined
  }
}
