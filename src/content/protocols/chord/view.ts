import type { MessageLabel, NodeId, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual } from '../../../core/engine/visuals.ts'
import { defaultClientView } from '../../../core/protocol-kit/client.ts'
import type { ClientContext } from '../../../core/protocol-kit/client.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import { clockwiseDistance, getPeerRingPoint } from './identifier-ring.ts'
import { hasLostAllSuccessors } from './rules/lookup.ts'
import type { ChordMessage, ChordPeer } from './definitions.ts'

export const view = (node: NodeState<ChordPeer>): View =>
  isClient(node)
    ? defaultClientView(node)
    : {
        kind: 'other',
        label: hasLostAllSuccessors(node.context)
          ? 'stuck'
          : `point ${getPeerRingPoint(node.context.members, node.id)}`,
      }

/** Shows a peer's successors and fingers with their ring distances, or the path of a client's last lookup. */
export function visuals(node: NodeState<ChordPeer>): readonly Visual[] {
  if (isClient(node)) return lookupPathVisuals(node)
  const { self, members, successors, fingers } = node.context
  const known = [...new Set([...successors, ...fingers])].filter((id) => id !== self)
  return [
    createRow(
      'knows',
      'Knows',
      known.map((id) => {
        const distance = clockwiseDistance(getPeerRingPoint(members, self), getPeerRingPoint(members, id))
        return { at: `+${distance}`, text: id, description: `${self} knows ${id}, ${distance} points further on.` }
      }),
    ),
  ]
}

const isClient = (node: NodeState): boolean => node.role === 'client'

function lookupPathVisuals({ context }: NodeState): readonly Visual[] {
  const nodeIds = (context as ClientContext).memory as readonly NodeId[]
  if (nodeIds.length < 2) return []
  return [{ is: 'tie', key: 'way', as: 'chain', nodeIds, description: 'The way of the search' }]
}

export function label(message: ChordMessage | ClientMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'find':
      return { text: `who has ${message.search.point}?`, routine: typeof message.search.of === 'number' }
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
