import {
  createRowVisual,
  DEFAULT_TOLERATED_FAULTS,
  defineProtocol,
  isNote,
  type CollectionItem,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
  type ReplicaEntry,
} from '#kit'
import { getPartitionForKey, getRows, toNodeId, type Catalog, type Row } from './database.ts'
import { getLeaderState, getLedPartitions, isPartitionLeader, type QueuedCall } from './execution.ts'
import { getClusterId, isServing, machine, type State } from './host.ts'
import { invariants, metrics } from './invariants.ts'
import { spec, type NoteName } from './spec.ts'

const isOnlyHost = ({ context }: NodeState<State>): boolean => context.cluster.hosts.length === 1

function view(node: NodeState<State>): NodeRoleDisplay {
  const { context } = node
  const role = getRole(node)
  if (!isServing(node) || context.cluster.catalog.homes.length < 2) return role
  const led = getLedPartitions(context)
  if (led.length === 0) return role
  const shards = led.map((partition) => partition + 1).join(',')
  return { ...role, detail: shards.length > 5 ? `${led.length} shards led` : `leads #${shards}` }
}

function getRole(node: NodeState<State>): NodeRoleDisplay {
  const { cluster, queue } = node.context
  // Before the cluster is created, any host may become a leader.
  if (node.leaf.path === 'booting') return { kind: 'follower', label: 'starting' }
  if (!isServing(node)) return { kind: 'other', label: node.leaf.path }
  const isBlocked = queue.some((entry) => entry.isBlocked)
  if (!isPartitionLeader(node.context, 0)) {
    const isReplicated = cluster.catalog.homes.some((home) => home.length > 1)
    const role = getLedPartitions(node.context).length > 0 ? 'LEADER' : 'REPLICA'
    return { kind: 'follower', label: isBlocked ? 'BLOCKED' : isReplicated ? role : 'SHARD' }
  }
  const { epoch } = cluster
  return { kind: 'leader', epoch, label: `${isBlocked ? 'BLOCKED' : getLeaderStatus(node)} E${epoch}` }
}

function getLeaderStatus(node: NodeState<State>): string {
  const { cluster, queue } = node.context
  if (!isOnlyHost(node)) return 'LEADER'
  if (cluster.epoch !== 1) return 'ALONE'
  return queue.length > 0 ? 'BUSY' : 'IDLE'
}

const visuals = (node: NodeState<State>): readonly ProtocolVisual[] => [
  createRowVisual(
    'log',
    'Rows',
    getStoredRows(node).map(({ row: { number, value, op }, isCommitted }) => ({
      at: number,
      text: `${number}: ${String(value)}`,
      state: isCommitted ? 'plain' : 'open',
      description: `Row ${number}: ${String(value)}.`,
      op,
    })),
  ),
  ...partitionVisuals(node.context.cluster.catalog),
  {
    is: 'collection',
    key: 'line',
    as: 'queue',
    name: 'Queue',
    items: isServing(node)
      ? [...node.context.queue, ...getWaitingMultiPartitionCalls(node.context)].map(queueItem)
      : [],
  },
]

/** Returns the multi-partition calls that are waiting behind the one in progress. */
const getWaitingMultiPartitionCalls = ({ multiPartitionCalls }: State): readonly QueueEntry[] =>
  multiPartitionCalls.slice(1).map(({ call }) => ({ call, endsAt: null }))

type QueueEntry = Pick<QueuedCall, 'call' | 'endsAt' | 'isBlocked'>

const queueItem = ({ call: { id, procedure, key, value }, endsAt, isBlocked }: QueueEntry): CollectionItem => ({
  text: value === null ? procedure : String(value),
  state: endsAt === null && !isBlocked ? 'plain' : 'open',
  description: `${isBlocked ? 'Blocked' : endsAt === null ? 'Queued' : 'Running'}: ${procedure} ${key}`.trimEnd(),
  op: id,
})

/** Reports each partition as a group of the nodes that store it, if there are several. */
const partitionVisuals = ({ homes }: Catalog): readonly ProtocolVisual[] =>
  homes.length < 2
    ? []
    : homes.map((nodeIds, partition) => ({
        is: 'group',
        key: `part ${partition + 1}`,
        nodeIds,
        description: `Shard ${partition + 1}, stored on ${nodeIds.length} ${nodeIds.length === 1 ? 'server' : 'servers'}`,
      }))

interface StoredRow {
  readonly key: string
  readonly row: Row
  /** True if every replica has the row, as far as this host knows. */
  readonly isCommitted: boolean
}

/** Lists a host's rows and whether each is committed. Rows count as committed only while the host is serving. */
function getStoredRows(node: NodeState<State>): readonly StoredRow[] {
  const { context } = node
  return Object.entries({ ...context.oldReplicas, ...context.replicas }).flatMap(([name, { tables }]) => {
    const partition = Number(name)
    const committed = isPartitionLeader(context, partition) ? getLeaderState(context, partition).committed : Infinity
    return Object.entries(tables).flatMap(([key, table]) =>
      getRows(table).map((row): StoredRow => ({
        key,
        row,
        isCommitted: isServing(node) && partition in context.replicas && row.call <= committed,
      })),
    )
  })
}

const getReplicaEntries = (node: NodeState<State>): readonly ReplicaEntry[] =>
  getStoredRows(node).map(({ key, row, isCommitted }) => ({
    key,
    value: `${row.number}·${String(row.value)}`,
    op: row.op,
    state: isCommitted ? 'committed' : 'stored',
  }))

/** Returns whether the host has a replica of the partition of `key`, or any data if `key` is omitted. */
const isReplica = ({ context: { cluster, replicas, oldReplicas } }: NodeState<State>, key?: string): boolean =>
  key === undefined
    ? Object.keys({ ...oldReplicas, ...replicas }).length > 0
    : replicas[getPartitionForKey(cluster.catalog, key)] !== undefined

/** Returns the number of replicas of the key's partition, or 0 on a crashed host, which no longer knows. */
const getReplicationFactor = ({ context: { cluster } }: NodeState<State>, key: string): number =>
  cluster.catalog.homes[getPartitionForKey(cluster.catalog, key)]?.length ?? 0

/** A host commits writes together with the members of its cluster. */
const getWritingGroup = (node: NodeState<State>) => isServing(node) && node.context.cluster.hosts.map(toNodeId)

/**
 * An in-memory database modeled on VoltDB (Stonebraker & Weisberg 2013). Each partition is on K + 1 hosts, all replicas
 * execute stored procedures in the same order, and hosts agree on a new membership after a failure.
 */
export const protocol = defineProtocol(spec, machine, {
  id: 'partitioned-store',
  version: 4,
  title: 'Sharded in-memory database (VoltDB)',
  noteTraits: {
    silence: ['misses', 'goesOnAlone', 'stopsAsHalf', 'stopsIncomplete'],
    restart: ['comesBack', 'startsFromDisks', 'startsEmpty', 'startsPartlyEmpty'],
    loss: ['startsPartlyEmpty'],
  },
  positionFields: ['stock'],
  idLabels: { states: { leading: 'leader of shard 1', following: 'member' } },
  wallClockOps: () => ['stamp'],
  // Only `order` is in the checked history: reads also return `roll` and `stamp` values, which no request contains.
  operations: [
    {
      op: 'order',
      label: 'Order',
      by: 'client',
      takes: ['key', 'value'],
      defaults: { key: '', value: null },
      semantics: 'add',
      template: 'order {key} = {value}',
    },
    { op: 'roll', label: 'Roll a die for', by: 'client', takes: ['key'], defaults: { key: '' } },
    { op: 'stamp', label: 'Write the current time to', by: 'client', takes: ['key'], defaults: { key: '' } },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], defaults: { key: '' }, changes: false },
    { op: 'prices', label: 'Read all prices', by: 'client', takes: [], changes: false },
    { op: 'report', label: 'Run a report on all rows', by: 'operator', takes: [], changes: false },
    { op: 'rejoin', label: 'Discard data and rejoin', by: 'operator', takes: [] },
  ],
  // Disk faults are tolerated because, without a command log, the database does not rely on the disk.
  tolerates: [...DEFAULT_TOLERATED_FAULTS, 'wipe', 'noFsync'],
  assumes: ({ commandLog, kSafety }, servers) =>
    commandLog === 'sync' ? undefined : { maxCrashes: Math.min(kSafety, servers - 1) },
  createAssumptionMonitor:
    () =>
    (event, { time }) =>
      isNote<NoteName>(event, 'discards') && {
        text: `an operator erased ${event.node}’s data at ${time}`,
        breaks: 'durability',
      },
  disclaimers: ({ kSafety }, { servers, getRequesters }) => ({
    'acked-writes-survive':
      getRequesters('rejoin').length > Math.min(kSafety, servers.length - 1) &&
      'if an operator resets as many hosts as a shard has replicas',
  }),
  hasShutDown: ({ leaf }) => leaf.path === 'stopped',
  isRecovering: ({ leaf }) => leaf.path === 'joining',
  invariants,
  metrics,
  view,
  visuals,
  replica: getReplicaEntries,
  isReplica,
  replicationFactor: getReplicationFactor,
  acceptsWrites: getWritingGroup,
  clusterOf: getClusterId,
})
