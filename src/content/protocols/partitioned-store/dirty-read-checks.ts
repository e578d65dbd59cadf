import type { Config, HandledNodeEvent, Invariant, Metric, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import type { ClientRequestMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getPartitionForKey } from './membership-and-placement.ts'
import { isVoltLeaderCaughtUp } from './rules/replication.ts'
import {
  getVoltTableRows,
  getVoltReplicaTable,
  type VoltPartitionReplica,
  type VoltTableRow,
} from './stored-procedures.ts'
import { getPartitionLeaderState, isPartitionLeader, type VoltHostState } from './definitions.ts'
import { isVoltHostServing } from './view.ts'

type Host = NodeState<VoltHostState>

interface ServedRead {
  readonly client: NodeId
  readonly partition: number
  readonly key: string
  /** The sequence number of the last stored procedure call whose writes this read saw. */
  readonly call: number
  readonly waitedMs: number
}

/** Returns the client reads that a host responded to while it handled one event. */
function getServedReads(
  { type, message, from = '', mono }: HandledNodeEvent,
  before: Host,
  after: Host,
  { reads }: Config,
): readonly ServedRead[] {
  if (!isVoltHostServing(after)) return []
  const { cluster, replicas, leaderState } = after.context
  if (type === 'request' && reads === 'fast') {
    const { op, key = '' } = message as ClientRequestMessage
    const partition = getPartitionForKey(cluster.catalog, key)
    const replica = replicas[partition]
    if (op === 'read' && replica) return [{ client: from, partition, key, call: replica.calls, waitedMs: 0 }]
  }
  if (leaderState === before.context.leaderState) return []
  return Object.entries(before.context.leaderState).flatMap(([name, { pending }]) => {
    const partition = Number(name)
    const { committed } = getPartitionLeaderState(after.context, partition)
    return pending
      .filter(({ call, number }) => call.procedure === 'read' && number <= committed)
      .map(({ call: { key }, client, number, sentAt }): ServedRead => {
        return { client, partition, key, call: number, waitedMs: microsToMs(mono - sentAt) }
      })
  })
}

interface ObservedRow {
  readonly client: NodeId
  readonly partition: number
  readonly key: string
  readonly row: VoltTableRow
  readonly node: NodeId
  readonly epoch: number
}

interface LeaderReplica {
  readonly node: NodeId
  readonly epoch: number
  readonly replica: VoltPartitionReplica
}

interface ReadHistory {
  /** The last read of each row, keyed by the operation that wrote the row. */
  readonly observed: Readonly<Record<string, ObservedRow>>
  /** For each partition, the data held by its most recent leader. */
  readonly leaders: Readonly<Record<number, LeaderReplica>>
}

function recordReads(history: ReadHistory, reads: readonly ServedRead[], { id: node, context }: Host): ReadHistory {
  if (reads.length === 0) return history
  const { replicas, cluster } = context
  const observed = { ...history.observed }
  for (const { client, partition, key, call } of reads) {
    const replica = replicas[partition]
    for (const row of replica ? getVoltTableRows(getVoltReplicaTable(replica, key), call) : [])
      observed[row.op] = { client, partition, key, row, node, epoch: cluster.epoch }
  }
  return { ...history, observed }
}

/** Records the data of each partition that this host leads, once it has caught up with the other replicas. */
function recordLeaders(history: ReadHistory, before: Host, { id: node, context }: Host): ReadHistory {
  const { replicas, leaderState, cluster } = context
  if (replicas === before.context.replicas && leaderState === before.context.leaderState) return history
  const { epoch } = cluster
  const changed = Object.entries(replicas).flatMap(([name, replica]): readonly (readonly [number, LeaderReplica])[] => {
    const partition = Number(name)
    const known = history.leaders[partition]
    const isLatest = known === undefined || epoch > known.epoch || (epoch === known.epoch && node === known.node)
    const isNew =
      isLatest &&
      replica !== known?.replica &&
      isPartitionLeader(context, partition) &&
      isVoltLeaderCaughtUp(context, partition)
    return isNew ? [[partition, { node, epoch, replica }]] : []
  })
  return changed.length === 0
    ? history
    : { ...history, leaders: { ...history.leaders, ...Object.fromEntries(changed) } }
}

/** Returns the rows that a client read but that the leader of a later epoch does not have. */
const findDirtyReads = ({ observed, leaders }: ReadHistory): readonly ObservedRow[] =>
  Object.values(observed).filter(({ partition, key, row, epoch }) => {
    const last = leaders[partition]
    if (last === undefined || last.epoch <= epoch) return false
    return !getVoltReplicaTable(last.replica, key).taken.some(({ op }) => op === row.op)
  })

const start = (): ReadHistory => ({ observed: {}, leaders: {} })

const step: Metric<ReadHistory, VoltHostState>['step'] = (history, event, before, after, config) =>
  isVoltHostServing(after)
    ? recordLeaders(recordReads(history, getServedReads(event, before, after, config), after), before, after)
    : history

export const noDirtyReadsInvariant: Invariant<ReadHistory, VoltHostState> = {
  id: 'no-dirty-reads',
  title: 'No dirty reads: a row that a client has read is never rolled back',
  of: 'read',
  start,
  step(previous, event, before, after, config) {
    const state = step(previous, event, before, after, config)
    const [dirty] = state === previous ? [] : findDirtyReads(state)
    if (!dirty) return { state }
    const { client, key, row, node, partition } = dirty
    const name = `${key} ${row.number} = ${String(row.value)}`
    const next = state.leaders[partition]?.node ?? after.id
    const why = `${client} read ${name} from ${node}, but ${next} continued as the leader without that row.`
    return { state, violation: { why, nodes: [node, next], entries: [name] } }
  },
}

export const dirtyReadsMetric: Metric<ReadHistory, VoltHostState> = {
  id: 'dirtyReads',
  unit: 'rows',
  of: 'read',
  start,
  step,
  value: (history) => findDirtyReads(history).length,
}

export const meanReadWaitMetric: Metric<{ readonly reads: number; readonly ms: number }, VoltHostState> = {
  id: 'readWaitMs',
  title: 'Mean time reads wait for other replicas',
  unit: 'ms',
  of: 'read',
  start: () => ({ reads: 0, ms: 0 }),
  step: (totals, event, before, after, config) =>
    getServedReads(event, before, after, config).reduce(
      ({ reads, ms }, { waitedMs }) => ({ reads: reads + 1, ms: ms + waitedMs }),
      totals,
    ),
  value: ({ reads, ms }) => (reads === 0 ? null : Math.round(ms / reads)),
}
