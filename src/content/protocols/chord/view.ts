import type { MessageLabel, NodeId, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import { getDefaultClientRoleDisplay, type DefaultClientState } from '../../../core/protocol-kit/default-client.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { clockwiseDistance } from './identifier-ring.ts'
import { getKnownChordPeers } from './init-routing-table.ts'
import { getChordIdOfPeer, getLiveSuccessor, getOwnChordId, hasLostAllSuccessors } from './rules/lookup.ts'
import type { ChordMessage, ChordNodeState } from './definitions.ts'

export const viewChordNode = (node: NodeState<ChordNodeState>): NodeRoleDisplay =>
  isClient(node)
    ? getDefaultClientRoleDisplay(node)
    : {
        kind: 'other',
        label: hasLostAllSuccessors(node.context) ? 'stuck' : `ID ${getOwnChordId(node.context)}`,
        ...getSuccessorDetail(node),
      }

function getSuccessorDetail({ context, up }: NodeState<ChordNodeState>): Pick<NodeRoleDisplay, 'detail'> {
  const successor = getLiveSuccessor(context)
  return successor === undefined || up === 'down' ? {} : { detail: `succ ${getChordIdOfPeer(context, successor)}` }
}

/** Shows a peer's successors and fingers with their ring distances, or the path of a client's last lookup. */
export function getChordVisuals(node: NodeState<ChordNodeState>): readonly ProtocolVisual[] {
  if (isClient(node)) return lookupPathVisuals(node)
  const { self, ring } = node.context
  const items = getKnownChordPeers(node.context).map((id) => {
    const distance = clockwiseDistance(ring, getOwnChordId(node.context), getChordIdOfPeer(node.context, id))
    const description = `${self}’s routing table includes ${id}, at a clockwise distance of ${distance}.`
    return { at: `+${distance}`, text: id, description }
  })
  return [createCollectionRowVisual('knows', 'Routing table', items)]
}

const isClient = (node: NodeState): boolean => node.role === 'client'

function lookupPathVisuals({ context }: NodeState): readonly ProtocolVisual[] {
  const nodeIds = (context as DefaultClientState).memory as readonly NodeId[]
  if (nodeIds.length < 2) return []
  return [{ is: 'tie', key: 'way', as: 'chain', nodeIds, description: 'Lookup path' }]
}

export function labelChordMessage(message: ChordMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'find':
      return { text: `lookup(${message.search.point})`, routine: typeof message.search.of === 'number' }
    case 'found':
      return { text: 'found', routine: true }
    case 'got':
      return { text: 'ack', routine: true }
    case 'check':
      return { text: 'stabilize', routine: true }
    case 'about':
      return { text: 'successors', routine: true }
    default:
      return undefined
  }
}
