import type { MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import { defaultClientView } from '../../../core/protocol-kit/client.ts'
import type { ClientContext } from '../../../core/protocol-kit/client.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { Reading } from './reader.ts'
import { isPrimary } from './rules.ts'
import type { AppendMessage, Server } from './definitions.ts'

export const view = ({ context }: NodeState<Server>): View =>
  isPrimary(context) ? { kind: 'leader', label: 'PRIMARY' } : { kind: 'follower', label: 'copy' }

export const marks = ({ context: { disk } }: NodeState<Server>): readonly Visual[] => [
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

export function viewOfClient(node: NodeState): View {
  const reading = (node.context as ClientContext).memory as Reading | null
  if (reading === null) return defaultClientView(node)
  return { ...defaultClientView(node), badge: `counts ${reading.counted}`, isBadgeError: reading.wrong > 0 }
}

export function label(sent: AppendMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'put':
      return { text: `${sent.place}: ${String(sent.entry.value)}`, routine: false, carries: [sent.entry.id] }
    case 'stored':
      return { text: `${sent.place}: stored`, routine: false }
    case 'request':
      if (sent.op !== 'append') return undefined
      return { text: `append ${String(sent.value)}`, routine: false, carries: [sent.id] }
    default:
      return undefined
  }
}
