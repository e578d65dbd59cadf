import { chunkedListSlice } from '../../../core/engine/chunked-list.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import type {
  ReplicaChange,
  ReplicaEntry,
  MessageLabel,
  NodeState,
  NodeRoleDisplay,
} from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionItemStatus,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import { createLogReplicaAccessors } from '../../../core/protocol-kit/log-replica-accessors.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { formatFlatValue } from '../../../lib/format-text.ts'
import { isRowId, type PrimaryLogEntry } from './replicated-log.ts'
import type { PrimaryBackupDisk, PrimaryBackupServer, PrimaryBackupMessage } from './definitions.ts'

export function viewPrimaryBackupNode({
  leaf,
  context: { disk, votes, members },
}: NodeState<PrimaryBackupServer>): NodeRoleDisplay {
  const { epoch } = disk
  if (leaf.path === 'primary') return { kind: 'leader', epoch, label: `PRIMARY E${epoch}` }
  if (!leaf.path.startsWith('candidate.')) return { kind: 'follower', epoch, label: `replica E${epoch}` }
  const role = leaf.path === 'candidate.dryRun' ? 'pre-candidate' : 'candidate'
  return {
    kind: 'candidate',
    epoch,
    label: `${role} E${epoch}`,
    badge: `${votes.length}/${majorityOf(members.length)}`,
  }
}

export function getPrimaryBackupVisuals({
  context: { disk, commitIndex },
}: NodeState<PrimaryBackupServer>): readonly ProtocolVisual[] {
  const log = chunkedListSlice(disk.log)
  const stateOf = (i: number): CollectionItemStatus => (i < commitIndex ? 'sure' : 'open')
  const latest = new Map<string, CollectionVisualItem>()
  log.forEach(({ epoch, write }, i) => {
    if (!write) return
    const [text, state] = [formatFlatValue(write.value), stateOf(i)]
    const description = `${write.key} = ${text}, written by entry ${i + 1} (term ${epoch}); ${describeState(state)}.`
    latest.set(write.key, { at: write.key, text, state, description, op: write.id })
  })
  const logItems = log.map((entry, i) => logItem(entry, i + 1, stateOf(i)))
  const rolledBack = disk.rollback.map((entry, i) => logItem(entry, i + 1, 'out'))
  return [
    createCollectionRowVisual('log', 'Log', logItems),
    { is: 'place', key: 'rollback', as: 'box', name: 'Rollback file', items: rolledBack },
    createCollectionRowVisual('store', 'Store', [...latest.values()]),
    ...(disk.snapshot ? [snapshotBox(disk.snapshot)] : []),
  ]
}

const snapshotBox = ({ takenAt, values }: NonNullable<PrimaryBackupDisk['snapshot']>): ProtocolVisual => ({
  is: 'place',
  key: 'snapshot',
  as: 'box',
  name: `Snapshot at ${(microsToMs(takenAt) / 1000).toFixed(1)} s`,
  items: Object.entries(values).map(([key, value]) => ({ text: `${key} = ${formatFlatValue(value)}` })),
})

const describeState = (state: CollectionItemStatus): string => {
  if (state === 'out') return 'rolled back, no longer visible to clients'
  return state === 'sure' ? 'committed' : 'stored, not known to be committed'
}

function logItem({ epoch, write }: PrimaryLogEntry, at: number, state: CollectionItemStatus): CollectionVisualItem {
  const summary = write ? `${write.key} = ${formatFlatValue(write.value)} (term ${epoch})` : `start of term ${epoch}`
  return {
    at,
    text: write ? `${write.key}${isRowId(write.key) ? '' : ' ='} ${formatFlatValue(write.value)}` : '',
    version: `term ${epoch}`,
    state,
    description: `${state === 'out' ? '' : `Entry ${at}: `}${summary}; ${describeState(state)}.`,
    ...(write && { op: write.id }),
  }
}

/**
 * Returns every write in the log or the rollback file. Log entries are keyed by position (`x[3]` is the third entry, a
 * write to x), so that a write that is in no log counts as lost rather than overwritten.
 */
const logReplica = createLogReplicaAccessors({
  getLog: ({ disk }: PrimaryBackupServer) => disk.log,
  countCommitted: ({ commitIndex }) => commitIndex,
  toEntry: ({ write }, state, i) =>
    write ? { key: `${write.key}[${i + 1}]`, value: write.value, op: write.id, state } : undefined,
})

const getRolledBackEntries = ({ context }: NodeState<PrimaryBackupServer>): readonly ReplicaEntry[] =>
  context.disk.rollback.flatMap(({ write }) =>
    write ? { key: write.key, value: write.value, op: write.id, state: 'undone' } : [],
  )

/** The writes in the log, followed by those that were rolled back. */
export const primaryBackupReplicaAccessors = {
  replica: (node: NodeState<PrimaryBackupServer>) => logReplica.replica(node).concat(getRolledBackEntries(node)),
  replicaChange(
    before: NodeState<PrimaryBackupServer>,
    after: NodeState<PrimaryBackupServer>,
  ): ReplicaChange | undefined {
    const change = logReplica.replicaChange(before, after)
    if (!change && before.context.disk.rollback === after.context.disk.rollback) return undefined
    const [old, current] = change ?? [[], []]
    return [old.concat(getRolledBackEntries(before)), current.concat(getRolledBackEntries(after))]
  },
}

export function labelPrimaryBackupMessage(
  message: PrimaryBackupMessage | ClientServerMessage,
): MessageLabel | undefined {
  switch (message.type) {
    case 'ship':
      return {
        text: `replicate ${describeEntries(message.entries)}, term ${message.epoch}`,
        routine: false,
        carries: message.entries.flatMap(({ write }) => write?.id ?? []),
      }
    case 'heartbeat':
      return { text: `heartbeat, term ${message.epoch}`, routine: true }
    case 'shipAck':
      if (message.answer === 'has') return { text: `ack ${message.length}`, routine: true }
      if (message.answer === 'differs') return { text: `mismatch after ${message.length}`, routine: false }
      return { text: `rejected, term ${message.epoch}`, routine: false }
    case 'requestVote':
      return { text: `${message.dryRun ? 'pre-vote' : 'vote request'}, term ${message.epoch}`, routine: false }
    case 'vote':
      return { text: `vote ${message.granted ? 'granted' : 'denied'}, term ${message.asked}`, routine: false }
    case 'request':
      // An insert has no key until the primary assigns a row id.
      return message.op === 'insert'
        ? { text: `insert ${formatFlatValue(message.value ?? null)}`, routine: false, carries: [message.id] }
        : undefined
    default:
      return undefined
  }
}

function describeEntries(entries: readonly PrimaryLogEntry[]): string {
  const [first] = entries
  if (entries.length > 1 || !first) return `${entries.length} entries`
  return first.write ? `${first.write.key} = ${formatFlatValue(first.write.value)}` : 'no-op'
}
