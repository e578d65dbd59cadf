import type { ReplicaEntry, MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { formatChainUpdate, type ChainMessage, type ChainNodeState, type ChainUpdate } from './definitions.ts'

export function viewChainNode({ leaf, context }: NodeState<ChainNodeState>): NodeRoleDisplay {
  const { membership, isCurrent } = context.disk
  const epoch = membership.epoch
  switch (leaf.path) {
    case 'master':
      return { kind: 'other', epoch, label: `chain of ${membership.chain.length}` }
    case 'server.alone':
      return { kind: 'leader', epoch, label: 'HEAD and TAIL' }
    case 'server.head':
      return { kind: 'leader', epoch, label: 'HEAD' }
    case 'server.tail':
      return { kind: 'follower', epoch, label: isCurrent ? 'TAIL' : 'joining' }
    case 'server.middle':
      return { kind: 'follower', epoch, label: 'middle' }
    case 'server.outside':
      return { kind: 'other', epoch, label: 'not in chain' }
    default:
      return { kind: 'follower', label: 'starting' }
  }
}

/** Returns the visuals of a node: the chain for the master, the update log for a server. */
export function getChainVisuals({ leaf, context }: NodeState<ChainNodeState>): readonly ProtocolVisual[] {
  const { membership, hist, ackedIndex } = context.disk
  if (leaf.path === 'master') {
    const description = 'The chain, from head to tail'
    return [{ is: 'tie', key: 'chain', as: 'chain', nodeIds: membership.chain, description }]
  }
  const items = hist.map((update) => toItem(update, update.index <= ackedIndex))
  return [createCollectionRowVisual('log', 'Log', items)]
}

const toItem = (update: ChainUpdate, isStored: boolean): CollectionVisualItem => ({
  at: update.index,
  text: formatChainUpdate(update),
  state: isStored ? 'sure' : 'open',
  description: `Update ${update.index}: ${formatChainUpdate(update)}; ${isStored ? 'acknowledged by the tail' : 'not acknowledged by the tail'}.`,
  op: update.id,
})

export function getChainReplicaEntries({ context }: NodeState<ChainNodeState>): readonly ReplicaEntry[] {
  const { hist, ackedIndex } = context.disk
  return hist.map(({ index, id, key, value }) => ({
    key,
    value,
    op: id,
    state: index <= ackedIndex ? 'committed' : 'stored',
  }))
}

export function labelChainMessage(message: ChainMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'append': {
      const [first, second] = message.updates
      if (first === undefined) return { text: 'no updates', routine: true }
      return {
        text: second === undefined ? formatChainUpdate(first) : `${message.updates.length} updates`,
        routine: false,
        carries: message.updates.map(({ id }) => id),
      }
    }
    case 'stored':
      return { text: `ack ${message.index}`, routine: false }
    case 'beat':
      return { text: 'heartbeat', routine: true }
    case 'lineup':
      return { text: message.isLeased ? 'lease' : `config ${message.epoch}`, routine: true }
    default:
      return undefined
  }
}
