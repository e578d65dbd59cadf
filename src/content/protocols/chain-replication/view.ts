import type { ReplicaEntry, MessageLabel, NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import type { ClientMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { ChainMessage, Node, Update } from './definitions.ts'

// ---------------------------------------------------------------- nodes

export function view({ leaf, context }: NodeState<Node>): View {
  const { lineup, isCurrent } = context.disk
  const epoch = lineup.epoch
  switch (leaf.path) {
    case 'master':
      return { kind: 'other', epoch, label: `chain of ${lineup.chain.length}` }
    case 'server.alone':
      return { kind: 'leader', epoch, label: 'HEAD and TAIL' }
    case 'server.head':
      return { kind: 'leader', epoch, label: 'HEAD' }
    case 'server.tail':
      return { kind: 'follower', epoch, label: isCurrent ? 'TAIL' : 'joins' }
    case 'server.middle':
      return { kind: 'follower', epoch, label: 'middle' }
    case 'server.outside':
      return { kind: 'other', epoch, label: 'outside' }
    default:
      return { kind: 'follower', label: 'starts' }
  }
}

/** The master has the chain, servers have what came along it. */
export function marks({ leaf, context }: NodeState<Node>): readonly Visual[] {
  const { lineup, hist, stored } = context.disk
  if (leaf.path === 'master')
    return [
      {
        is: 'tie',
        key: 'chain',
        as: 'chain',
        nodeIds: lineup.chain,
        description: 'The chain, from its head to its tail',
      },
    ]
  return [
    createRow(
      'log',
      'Log',
      hist.map((update) => thing(update, update.index <= stored)),
    ),
  ]
}

const textOf = ({ key, value }: Update): string => `${key} = ${String(value)}`

const thing = (update: Update, isStored: boolean): Item => ({
  at: update.index,
  text: textOf(update),
  state: isStored ? 'sure' : 'open',
  description: `Update ${update.index}: ${textOf(update)}; ${isStored ? 'confirmed by the tail' : 'not confirmed by the tail'}.`,
  op: update.id,
})

export function replica({ context }: NodeState<Node>): readonly ReplicaEntry[] {
  const { hist, stored } = context.disk
  return hist.map(({ index, id, key, value }) => ({
    key,
    value,
    op: id,
    state: index <= stored ? 'committed' : 'stored',
  }))
}

// ---------------------------------------------------------------- messages

export function label(sent: ChainMessage | ClientMessage): MessageLabel | undefined {
  switch (sent.type) {
    case 'append': {
      const [first, second] = sent.updates
      if (first === undefined) return { text: 'nothing new', routine: true }
      return {
        text: second === undefined ? textOf(first) : `${sent.updates.length} updates`,
        routine: false,
        carries: sent.updates.map(({ id }) => id),
      }
    }
    case 'stored':
      return { text: `stored up to ${sent.index}`, routine: false }
    case 'beat':
      return { text: 'beat', routine: true }
    case 'lineup':
      return { text: sent.isLeased ? 'lease' : `chain ${sent.epoch}`, routine: true }
    default:
      return undefined
  }
}
