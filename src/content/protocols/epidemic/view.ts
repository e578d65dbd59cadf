import type { MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { EpidemicMessage, Site } from './definitions.ts'

export function view({ context: { disk, hot } }: NodeState<Site>): View {
  if (disk.known.length === 0) return { kind: 'other', label: 'knows nothing' }
  return { kind: 'other', label: hot.length > 0 ? `shares ${hot.length}` : `knows ${disk.known.length}` }
}

export function marks({ context: { disk, hot } }: NodeState<Site>): readonly Visual[] {
  const thingOf = (name: string): Item =>
    hot.some((rumour) => rumour.name === name)
      ? { at: name, text: name, state: 'open', description: `It knows of ${name}, and is sharing it.` }
      : { at: name, text: name, description: `It knows of ${name}, and keeps it to itself.` }
  return [createRow('known', 'Has heard of', disk.known.map(thingOf))]
}

export function label(sent: EpidemicMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'share':
      return {
        text: sent.names.length > 2 ? `${sent.names.length} rumours` : sent.names.join(', '),
        routine: false,
      }
    case 'pull':
      return { text: 'any news?', routine: true }
    case 'feedback':
      return { text: sent.needed.length > 0 ? 'news to me' : 'I knew', routine: true }
    default:
      return undefined
  }
}
