import type { MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import { defaultClientView } from '../../../core/protocol-kit/client.ts'
import type { ClientContext } from '../../../core/protocol-kit/client.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { ReadSummary } from './reader-client.ts'
import { isPrimary } from './rules.ts'
import type { RecordAppendMessage, Chunkserver } from './definitions.ts'

export const view = ({ context }: NodeState<Chunkserver>): View =>
  isPrimary(context) ? { kind: 'leader', label: 'PRIMARY' } : { kind: 'follower', label: 'copy' }

export const visuals = ({ context: { disk } }: NodeState<Chunkserver>): readonly Visual[] => [
  createRow(
    'log',
    'File',
    disk.file.map((entry, i): Item => {
      const at = i + 1
      if (entry === null) return { at, text: '–', state: 'empty', description: `Nothing has come for place ${at}.` }
      const text = String(entry.value)
      return { at, text, description: `${text}, at place ${at}.`, op: entry.id }
    }),
  ),
]

export function readerView(node: NodeState): View {
  const summary = (node.context as ClientContext).memory as ReadSummary | null
  if (summary === null) return defaultClientView(node)
  return { ...defaultClientView(node), badge: `counts ${summary.recordCount}`, isBadgeError: summary.invalidCount > 0 }
}

export function label(message: RecordAppendMessage | ClientMessage): MessageLabel | undefined {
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
