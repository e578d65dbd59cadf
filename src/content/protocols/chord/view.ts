import type { MessageLabel, NodeId, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual } from '../../../core/engine/visuals.ts'
import { defaultClientView } from '../../../core/protocol-kit/client.ts'
import type { ClientContext } from '../../../core/protocol-kit/client.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { distance, pointOf } from './circle.ts'
import { isStuck } from './rules/searching.ts'
import type { ChordMessage, Peer } from './definitions.ts'

export const view = (node: NodeState<Peer>): View =>
  isClient(node)
    ? defaultClientView(node)
    : {
        kind: 'other',
        label: isStuck(node.context) ? 'stuck' : `point ${pointOf(node.context.members, node.id)}`,
      }

/** Whom it knows, and how far on they are. */
export function marks(node: NodeState<Peer>): readonly Visual[] {
  if (isClient(node)) return marksOfClient(node)
  const { self, members, successors, fingers } = node.context
  const known = [...new Set([...successors, ...fingers])].filter((id) => id !== self)
  return [
    createRow(
      'knows',
      'Knows',
      known.map((id) => {
        const far = distance(pointOf(members, self), pointOf(members, id))
        return { at: `+${far}`, text: id, description: `${self} knows ${id}, ${far} points further on.` }
      }),
    ),
  ]
}

const isClient = (node: NodeState): boolean => node.role === 'client'

/** The way of its last search. */
function marksOfClient({ context }: NodeState): readonly Visual[] {
  const ends = (context as ClientContext).memory as readonly NodeId[]
  if (ends.length < 2) return []
  return [{ is: 'tie', key: 'way', as: 'chain', nodeIds: ends, description: 'The way of the search' }]
}

export function label(sent: ChordMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'find':
      return { text: `who has ${sent.search.point}?`, routine: typeof sent.search.of === 'number' }
    case 'found':
      return { text: 'I have it', routine: true }
    case 'got':
      return { text: 'got it', routine: true }
    case 'check':
      return { text: 'all well?', routine: true }
    case 'about':
      return { text: 'all well', routine: true }
    default:
      return undefined
  }
}
