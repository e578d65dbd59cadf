import type { MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import { getDefaultClientRoleDisplay, type DefaultClientState } from '../../../core/protocol-kit/default-client.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { GfsReadSummary } from './record-counting-client.ts'
import { isPrimaryChunkserver } from './rules.ts'
import type { RecordAppendMessage, ChunkserverState } from './definitions.ts'

export const viewGfsNode = ({ context }: NodeState<ChunkserverState>): NodeRoleDisplay =>
  isPrimaryChunkserver(context) ? { kind: 'leader', label: 'PRIMARY' } : { kind: 'follower', label: 'secondary' }

export const getGfsVisuals = ({ context: { disk } }: NodeState<ChunkserverState>): readonly ProtocolVisual[] => [
  createCollectionRowVisual(
    'log',
    'File',
    disk.file.map((entry, i): CollectionVisualItem => {
      const at = i + 1
      if (entry === null)
        return { at, text: '–', state: 'empty', description: `No record has arrived for offset ${at}.` }
      const text = String(entry.value)
      return { at, text, description: `Record ${text} at offset ${at}.`, op: entry.id }
    }),
  ),
]

export function viewGfsReaderClient(node: NodeState): NodeRoleDisplay {
  const summary = (node.context as DefaultClientState).memory as GfsReadSummary | null
  if (summary === null) return getDefaultClientRoleDisplay(node)
  return {
    ...getDefaultClientRoleDisplay(node),
    badge: `count: ${summary.recordCount}`,
    isBadgeError: summary.invalidCount > 0,
  }
}

export function labelGfsMessage(message: RecordAppendMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'put':
      return { text: `${message.place}: ${String(message.entry.value)}`, routine: false, carries: [message.entry.id] }
    case 'stored':
      return { text: `${message.place}: stored`, routine: false }
    case 'request':
      if (message.op !== 'append') return undefined
      return { text: `append ${String(message.value)}`, routine: false, carries: [message.id] }
    default:
      return undefined
  }
}
