import type { ReplicaEntry, MessageLabel, NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getPartitionForKey, type VoltDatabaseCatalog } from './membership-and-placement.ts'
import { isOnlyHost } from './rules/membership.ts'
import { getVoltTableRows, type StoredProcedureCall, type VoltTableRow } from './stored-procedures.ts'
import type { PartitionedStoreMessage } from './messages.ts'
import {
  getHostedPartitions,
  getPartitionLeaderState,
  isPartitionLeader,
  type VoltHostState,
  type QueuedProcedureCall,
} from './definitions.ts'

export const isVoltHostServing = ({ leaf }: NodeState<VoltHostState>): boolean => leaf.path.startsWith('serving')

export const formatVoltCall = ({ procedure, key, value }: StoredProcedureCall): string =>
  `${procedure} ${String(value ?? key)}`.trimEnd()

/** Abbreviates the hash of a replica's writes to four hexadecimal digits. */
export const formatVoltHash = (hash: number): string => (hash >>> 0).toString(16).padStart(8, '0').slice(0, 4)

const getLedPartitions = (host: VoltHostState): readonly number[] =>
  getHostedPartitions(host).filter((partition) => isPartitionLeader(host, partition))

export function viewVoltNode(node: NodeState<VoltHostState>): NodeRoleDisplay {
  const { context } = node
  const role = getRole(node)
  if (!isVoltHostServing(node) || context.cluster.catalog.homes.length < 2) return role
  const led = getLedPartitions(context)
  if (led.length === 0) return role
  const shards = led.map((partition) => partition + 1).join(',')
  return { ...role, detail: shards.length > 5 ? `${led.length} shards led` : `leads #${shards}` }
}

function getRole(node: NodeState<VoltHostState>): NodeRoleDisplay {
  const { cluster, queue } = node.context
  // Before the cluster is created, any host may become a leader.
  if (node.leaf.path === 'booting') return { kind: 'follower', label: 'starting' }
  if (!isVoltHostServing(node)) return { kind: 'other', label: node.leaf.path }
  const isBlocked = queue.some((entry) => entry.isBlocked)
  if (!isPartitionLeader(node.context, 0)) {
    const isReplicated = cluster.catalog.homes.some((home) => home.length > 1)
    const role = getLedPartitions(node.context).length > 0 ? 'LEADER' : 'REPLICA'
    return { kind: 'follower', label: isBlocked ? 'BLOCKED' : isReplicated ? role : 'SHARD' }
  }
  const { epoch } = cluster
  const wasFoundedAlone = isOnlyHost(node.context) && epoch === 1
  const status = wasFoundedAlone ? (queue.length > 0 ? 'BUSY' : 'IDLE') : isOnlyHost(node.context) ? 'ALONE' : 'LEADER'
  return { kind: 'leader', epoch, label: `${isBlocked ? 'BLOCKED' : status} E${epoch}` }
}

export const getVoltVisuals = (node: NodeState<VoltHostState>): readonly ProtocolVisual[] => [
  createCollectionRowVisual(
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
    is: 'place',
    key: 'line',
    as: 'queue',
    name: 'Queue',
    items: isVoltHostServing(node)
      ? [...node.context.queue, ...getWaitingMultiPartitionCalls(node.context)].map(queueItem)
      : [],
  },
]

/** Returns the multi-partition calls that are waiting behind the one in progress. */
const getWaitingMultiPartitionCalls = ({ multiPartitionCalls }: VoltHostState): readonly QueueEntry[] =>
  multiPartitionCalls.slice(1).map(({ call }) => ({ call, endsAt: null }))

type QueueEntry = Pick<QueuedProcedureCall, 'call' | 'endsAt' | 'isBlocked'>

const queueItem = ({ call: { id, procedure, key, value }, endsAt, isBlocked }: QueueEntry): CollectionVisualItem => ({
  text: value === null ? procedure : String(value),
  state: endsAt === null && !isBlocked ? 'plain' : 'open',
  description: `${isBlocked ? 'Blocked' : endsAt === null ? 'Queued' : 'Running'}: ${procedure} ${key}`.trimEnd(),
  op: id,
})

/** Draws each partition as a group of the nodes that store it. Draws nothing if there is only one partition. */
const partitionVisuals = ({ homes }: VoltDatabaseCatalog): readonly ProtocolVisual[] =>
  homes.length < 2
    ? []
    : homes.map((nodeIds, partition) => ({
        is: 'tie',
        key: `part ${partition + 1}`,
        as: 'part',
        nodeIds,
        description: `Shard ${partition + 1}, stored on ${nodeIds.length} ${nodeIds.length === 1 ? 'server' : 'servers'}`,
      }))

interface StoredRow {
  readonly key: string
  readonly row: VoltTableRow
  /** True if every replica has the row, as far as this host knows. */
  readonly isCommitted: boolean
}

/** Lists a host's rows and whether each is committed. Rows count as committed only while the host is serving. */
function getStoredRows(node: NodeState<VoltHostState>): readonly StoredRow[] {
  const { context } = node
  return Object.entries(context.replicas).flatMap(([name, { tables }]) => {
    const partition = Number(name)
    const committed = isPartitionLeader(context, partition)
      ? getPartitionLeaderState(context, partition).committed
      : Infinity
    return Object.entries(tables).flatMap(([key, table]) =>
      getVoltTableRows(table).map((row): StoredRow => ({
        key,
        row,
        isCommitted: isVoltHostServing(node) && row.call <= committed,
      })),
    )
  })
}

export const getVoltReplicaEntries = (node: NodeState<VoltHostState>): readonly ReplicaEntry[] =>
  getStoredRows(node).map(({ key, row, isCommitted }) => ({
    key,
    value: `${row.number}·${String(row.value)}`,
    op: row.op,
    state: isCommitted ? 'committed' : 'stored',
  }))

/** Returns whether the host has a replica of the partition of `key`, or of any partition if `key` is omitted. */
export const hostHoldsReplicaOfKey = (
  { context: { cluster, replicas } }: NodeState<VoltHostState>,
  key?: string,
): boolean =>
  key === undefined
    ? Object.keys(replicas).length > 0
    : replicas[getPartitionForKey(cluster.catalog, key)] !== undefined

/** Returns the number of replicas of the key's partition, or 0 on a crashed host, which no longer knows. */
export const getVoltReplicationFactor = ({ context: { cluster } }: NodeState<VoltHostState>, key: string): number =>
  cluster.catalog.homes[getPartitionForKey(cluster.catalog, key)]?.length ?? 0

/** Returns whether the host can commit writes on its own, which it can only as the sole host. */
export const canVoltHostCommitAlone = (node: NodeState<VoltHostState>): boolean =>
  isVoltHostServing(node) && isOnlyHost(node.context)

export const getVoltClusterId = (node: NodeState<VoltHostState>): string | undefined =>
  isVoltHostServing(node) ? node.context.cluster.hosts.join() : undefined

export function labelVoltMessage(message: PartitionedStoreMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'heartbeat':
      if (message.next === null) return { text: '♥', routine: true }
      return { text: `${message.next.length} ${message.cluster.savedIn ? 'restarted' : 'members'}`, routine: false }
    case 'run':
      return { text: `run: ${message.call.procedure} ${message.call.key}`, routine: false }
    case 'ran':
      return { text: 'ack', routine: true }
    case 'copy':
      return { text: 'shard data', routine: false }
    case 'join':
      return { text: 'join', routine: false }
    case 'gather':
      return { text: message.call.procedure, routine: false }
    case 'stand':
      return { text: 'run and wait', routine: false }
    case 'stands':
      return { text: 'waiting', routine: true }
    case 'goOn':
      return { text: 'release', routine: false }
    case 'halt':
      return { text: 'shut down', routine: false }
    default:
      return undefined
  }
}
