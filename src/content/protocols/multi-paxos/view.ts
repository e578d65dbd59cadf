import { emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { MessageLabel, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual } from '../../../core/engine/protocol-visuals.ts'
import type { CollectionVisualItem, ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import { createLogReplicaAccessors } from '../../../core/protocol-kit/log-replica-accessors.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import type { MultiPaxosMessage } from './definitions.ts'
import { formatPaxosSlotValue, formatSlotsWithNoun, getPaxosSlot, listSlotNumbers, type PaxosSlotEntry } from './log.ts'
import { findGroupLockHolder } from './rules/leader-transaction-helpers.ts'
import { isMultiPaxosLeader, type MultiPaxosNode } from './server-state.ts'

/** The number of most recent slots that the stage and the tables show. */
export const MAX_SHOWN_PAXOS_SLOTS = 40

export const PAXOS_SLOT_STYLES = { accepted: 'open', chosen: 'plain', executed: 'sure' } as const

/** Returns the transaction that locks the group's accounts: in the leader's lock table, or according to the log. */
export function findTxnLockingGroup({ up, leaf, context }: MultiPaxosNode): string | undefined {
  const hasLockTable = up !== 'down' && leaf.path.endsWith('serving')
  return (hasLockTable ? findGroupLockHolder(context) : context.shard.prepared[0]?.txn)?.name
}

export function viewMultiPaxosNode(node: MultiPaxosNode): NodeRoleDisplay {
  const { promised, promises, members, groups, group } = node.context
  const isCandidate = node.leaf.path.endsWith('candidate')
  const kind = isMultiPaxosLeader(node) ? 'leader' : isCandidate ? 'candidate' : 'follower'
  const label = `${kind === 'leader' ? 'LEADER' : kind} B${promised}`
  const common = { kind, label, epoch: promised, timer: 'election' } as const
  const votes = isCandidate && { badge: `${promises.length}/${majorityOf(members.length)}` }
  if (groups.length === 0) return { ...common, ...votes, detail: `ballot ${promised}`, isDetailEssential: true }
  const holder = kind === 'leader' ? findTxnLockingGroup(node) : undefined
  const lock = holder !== undefined && { badge: `locked by ${holder}` }
  return { ...common, ...lock, ...votes, group, related: members, detail: `G${group}`, isDetailEssential: true }
}

export function getMultiPaxosVisuals({ context }: MultiPaxosNode): readonly ProtocolVisual[] {
  const { log, groups, group, members, shard } = context
  if (groups.length > 0) {
    const description = `Group G${group}, which stores ${Object.keys(shard.balances).join(' and ')}`
    const accounts = Object.entries(shard.balances).map(([at, balance]) => ({ at, text: String(balance) }))
    return [
      createCollectionRowVisual('accounts', 'Accounts', accounts),
      { is: 'tie', key: `group ${group}`, as: 'part', nodeIds: members, description },
    ]
  }
  const slots = listSlotNumbers(Math.max(1, log.length - MAX_SHOWN_PAXOS_SLOTS + 1), log.length)
  const items = slots.map((slot) => toLogItem(slot, getPaxosSlot(log, slot)))
  return [createCollectionRowVisual('log', 'Log', items)]
}

function toLogItem(slot: number, entry: PaxosSlotEntry | null): CollectionVisualItem {
  if (!entry) return { at: slot, text: '', state: 'empty', description: `Slot ${slot}: empty.` }
  const { ballot, value, status } = entry
  const text = formatPaxosSlotValue(value)
  return {
    at: slot,
    text,
    state: PAXOS_SLOT_STYLES[status],
    description: `Slot ${slot}: ${text} (ballot ${ballot}); ${status}.`,
    ...(value.kind === 'write' && { op: value.id }),
  }
}

export const multiPaxosReplicaAccessors = createLogReplicaAccessors<MultiPaxosNode['context'], PaxosSlotEntry | null>({
  // A group's log holds no writes.
  getLog: ({ groups, log }) => (groups.length > 0 ? emptyChunkedList() : log),
  toEntry(entry) {
    if (entry?.value.kind !== 'write' || entry.hasNoEffect) return undefined
    const { key, value, id } = entry.value
    return { key, value, op: id, state: entry.status === 'executed' ? 'committed' : 'stored' }
  },
})

export function labelMultiPaxosMessage(message: MultiPaxosMessage | ClientServerMessage): MessageLabel | undefined {
  const label = (text: string, routine = false) => ({ text, routine })
  switch (message.type) {
    case 'prepare':
      return label(`PREPARE(${message.ballot}, from ${message.from})`)
    case 'promise': {
      const slots = message.entries.map(({ slot }) => slot)
      return label(`PROMISE(${message.ballot}${slots.length > 0 ? `, ${formatSlotsWithNoun(slots)}` : ''})`)
    }
    case 'accept': {
      const { ballot, slot, value } = message
      const text =
        'txn' in value ? formatPaxosSlotValue(value) : `${ballot}, slot ${slot}, ${formatPaxosSlotValue(value)}`
      return { ...label(`ACCEPT(${text})`), ...(value.kind === 'write' && { carries: [value.id] }) }
    }
    case 'accepted':
      return label(`ACCEPTED(${message.ballot}, slot ${message.slot})`)
    case 'nack':
      return label(`NACK(${message.ballot}, promised ${message.promised})`)
    case 'heartbeat':
      return label(`HEARTBEAT(${message.ballot})`, true)
    case 'catchUp':
      return label(`CATCH-UP(${formatSlotsWithNoun(message.slots)})`)
    case 'chosen':
      return label(`CHOSEN(${formatSlotsWithNoun(message.entries.map(({ slot }) => slot))})`)
    case 'txnPrepare':
      return label(`${message.txn.name}: Prepare`)
    case 'vote':
      return label(`${message.txn.name}: Vote ${message.yes ? 'yes' : 'no'}`)
    case 'decision':
      return label(`${message.txn.name}: ${message.outcome === 'commit' ? 'Commit' : 'Abort'}`)
    case 'ack':
      return label(`${message.txn.name}: Ack`, true)
    case 'inquiry':
      return label(`${message.txn.name}: Decision?`)
    default:
      return undefined
  }
}
