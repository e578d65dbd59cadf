import type { NodeBootInfo, EngineEffect, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ProtocolConfigOf, HandlerResult, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import { getDataPartitionHosts, EMPTY_VOLT_MEMBERSHIP, hostIdToNodeId } from './membership-and-placement.ts'
import type { VoltMembership, HostIncarnationId } from './membership-and-placement.ts'
import { replayCommandLog } from './snapshots-and-command-log.ts'
import type { ReplicasByPartition, VoltHostDisk, CallsAwaitingCommandLog } from './snapshots-and-command-log.ts'
import type {
  MultiPartitionRequest,
  PartitionedStoreMessage,
  ClusterJoinRequest,
  VoltReplicaProgress,
} from './messages.ts'
import type { StoredProcedureCall } from './stored-procedures.ts'

/** A stored procedure call that the partition's leader has executed but not all replicas have acknowledged. */
export interface UnackedProcedureCall {
  readonly number: number
  readonly call: StoredProcedureCall
  readonly client: NodeId
  /** The hash of the leader's data after this call, used to detect replicas that diverge. */
  readonly hash: number
  readonly sentAt: Micros
}

/** A stored procedure call that is waiting or running on the leader of its partition. */
export interface QueuedProcedureCall {
  readonly partition: number
  readonly call: StoredProcedureCall
  /** The client to respond to. `null` for a background report or one part of a multi-partition call. */
  readonly client: NodeId | null
  /** The time at which the call finishes, on this host's clock. `null` if it is not running. */
  readonly endsAt: Micros | null
  /** For one part of a multi-partition call: true once it has run and is waiting for the other partitions. */
  readonly isBlocked?: boolean
  /** For a long-running report query: the work left after its current time slice, in units of `callMs`. */
  readonly remainingCalls?: number
}

interface MultiPartitionCall extends MultiPartitionRequest {
  /** The partitions on other hosts that have run their part of this call and are waiting for the rest. */
  readonly blocked: readonly number[]
}

export interface VoltPartitionLeaderState {
  /** The progress that each other replica has reported in the current epoch. */
  readonly progress: Readonly<Record<NodeId, VoltReplicaProgress>>
  readonly pending: readonly UnackedProcedureCall[]
  /** The number of stored procedure calls that every replica has acknowledged. */
  readonly committed: number
}

/** The state of one host. Only `disk` survives a crash. */
export interface VoltHostState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly id: HostIncarnationId
  readonly cluster: VoltMembership
  /** The proposed members of the next epoch, or `null` if no change is under way. A proposal can only shrink. */
  readonly proposal: readonly HostIncarnationId[] | null
  /** The first membership that this host proposed for the next epoch. Later proposals can only be smaller. */
  readonly firstProposal: readonly HostIncarnationId[]
  readonly peerProposals: Readonly<Record<NodeId, readonly HostIncarnationId[]>>
  /** The time of the last heartbeat from each peer, on this host's clock. */
  readonly lastContactAt: Readonly<Record<NodeId, Micros>>
  readonly replicas: ReplicasByPartition
  /** The snapshots and command log on disk, or `null` if nothing has been saved. */
  readonly disk: VoltHostDisk | null
  /** The calls executed since the command log was last flushed. */
  readonly unlogged: CallsAwaitingCommandLog
  readonly joinRequests: Readonly<Record<NodeId, ClusterJoinRequest>>
  readonly leaderState: Readonly<Record<number, VoltPartitionLeaderState>>
  /** The waiting and running calls, in arrival order. Stays empty for ordinary calls if `callMs` is 0. */
  readonly queue: readonly QueuedProcedureCall[]
  /** The queued multi-partition calls. Only the leader of partition 0 has any, and it coordinates one at a time. */
  readonly multiPartitionCalls: readonly MultiPartitionCall[]
  readonly isStopped: boolean
}

export const createEmptyVoltHost = (self: NodeId, members: readonly NodeId[]): VoltHostState => ({
  self,
  members,
  id: '',
  cluster: EMPTY_VOLT_MEMBERSHIP,
  proposal: null,
  firstProposal: [],
  peerProposals: {},
  lastContactAt: {},
  replicas: {},
  disk: null,
  unlogged: {},
  joinRequests: {},
  leaderState: {},
  queue: [],
  multiPartitionCalls: [],
  isStopped: false,
})

export function initVoltHost(boot: Omit<NodeBootInfo<VoltConfig>, 'clients' | 'run'>): VoltHostState {
  const disk = (boot.disk as VoltHostDisk | null | undefined) ?? null
  const replicas = disk ? replayCommandLog(disk, boot.self, boot.config) : {}
  return { ...createEmptyVoltHost(boot.self, boot.members), disk, replicas }
}

/** Returns the other nodes in the proposed membership, or in the current one if there is no proposal. */
export const getVoltHostPeers = ({ self, proposal, cluster }: VoltHostState): readonly NodeId[] =>
  (proposal ?? cluster.hosts).map(hostIdToNodeId).filter((node) => node !== self)

export const getOtherVoltReplicaHosts = ({ self, cluster }: VoltHostState, partition: number): readonly NodeId[] =>
  getDataPartitionHosts(cluster, partition).filter((node) => node !== self)

export const isPartitionLeader = ({ self, cluster }: VoltHostState, partition: number): boolean =>
  getDataPartitionHosts(cluster, partition)[0] === self

export const getHostedPartitions = ({ self, cluster: { catalog } }: VoltHostState): readonly number[] =>
  catalog.homes.flatMap((home, partition) => (home.includes(self) ? [partition] : []))

const INITIAL_LEADER_STATE: VoltPartitionLeaderState = { progress: {}, pending: [], committed: 0 }

export const getPartitionLeaderState = ({ leaderState }: VoltHostState, partition: number): VoltPartitionLeaderState =>
  leaderState[partition] ?? INITIAL_LEADER_STATE

const NO_REPLICA: VoltReplicaProgress = { calls: -1, hash: 0 }

export const getVoltReplicaProgress = (
  { replicas, unlogged }: VoltHostState,
  partition: number,
): VoltReplicaProgress => {
  const { calls, hash } = replicas[partition] ?? NO_REPLICA
  const unflushed = unlogged[partition]?.length ?? 0
  return { calls, hash, ...(unflushed > 0 && { logged: calls - unflushed }) }
}

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const partitionGuide = 'VoltDB, Using VoltDB, “Avoiding Network Partitions”'
const paper = 'Stonebraker & Weisberg 2013, The VoltDB Main Memory DBMS'
const determinismGuide = 'VoltDB, Using VoltDB, “Stored Procedures and Determinism”'

export const partitionedStoreSpec = defineProtocolSpec({
  types: {} as { state: VoltHostState; messages: PartitionedStoreMessage },
  timers: ['heartbeat', 'call', 'flush'],
  settings: {
    partitions: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 24,
      step: 1,
      label: 'Number of shards',
      help: 'This cannot be changed after the database is created.',
    },
    kSafety: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 5,
      step: 1,
      label: 'K-safety (extra replicas per shard)',
      help: 'This value is set when the database is created. With a higher value, each call runs on more servers. With a lower value, fewer server failures can be tolerated before the database shuts down.',
    },
    placement: {
      kind: 'choice',
      default: 'ring',
      choices: ['ring', 'groups'],
      choiceLabels: { groups: 'fixed groups' },
      label: 'Replica placement',
      help: 'This is set when the database is created and cannot be changed. Ring: each shard is stored on consecutive servers, starting one server after the previous shard. Fixed groups: each shard is stored on one fixed group of servers. With fixed groups, fewer combinations of failures cause data loss, but each loss is larger.',
    },
    splitBy: {
      kind: 'choice',
      default: 'key',
      choices: ['key', 'day', 'town'],
      choiceLabels: { key: 'whole key' },
      label: 'Partition key',
      help: 'Decides which shard stores a row (VoltDB calls a shard a partition). Fixed when the database is created. Whole key: the row’s entire key. Day: the key’s first word, so one shard does all the work for a day. Town: the key’s second word, so a day’s work is spread over several shards.',
    },
    stock: {
      kind: 'number',
      default: 100,
      min: 1,
      max: 2000,
      step: 1,
      label: 'Initial free rows per table',
    },
    callMs: {
      ...duration,
      default: 0,
      min: 0,
      label: 'Execution time per call',
      help: 'How long a shard’s leader takes to execute one call. The longer it takes, the longer queued calls wait.',
    },
    priceList: {
      kind: 'choice',
      default: 'divided',
      choices: ['divided', 'copied'],
      choiceLabels: { divided: 'partitioned', copied: 'replicated' },
      label: 'Price list storage',
      help: 'Partitioned: the list is split across the shards, so reading all of it involves every shard. Replicated: each shard stores the whole list, so changing it involves every shard.',
    },
    reports: {
      kind: 'choice',
      default: 'whole',
      choices: ['whole', 'pieces'],
      choiceLabels: { whole: 'uninterrupted', pieces: 'in chunks' },
      label: 'Report execution mode',
      help: 'Uninterrupted: the report runs in one go, and other calls wait until it finishes. In chunks: it runs in twenty chunks with other calls in between, so it takes longer and does not see a consistent snapshot.',
    },
    reads: {
      kind: 'choice',
      default: 'fast',
      choices: ['fast', 'safe'],
      label: 'Read mode',
      help: 'fast: any replica serves a read immediately, so the result may be stale or uncommitted. safe: a read is ordered with the other calls and executed by all replicas, so it takes as long as a write.',
    },
    snapshotEveryMs: {
      ...duration,
      default: 0,
      min: 0,
      label: 'Snapshot interval',
      help: 'How often each server writes a snapshot to disk (0 means never). A shorter interval causes more disk writes. With a longer interval, more data can be lost if all servers fail at once.',
    },
    commandLog: {
      kind: 'choice',
      default: 'off',
      choices: ['off', 'async', 'sync'],
      label: 'Command log',
      help: 'off: calls are not logged. async: a call is logged on disk after the response, so the latest calls can be lost if all servers fail at once. sync: a call is logged before the response, so every response waits for the disks.',
    },
    flushEveryMs: {
      ...duration,
      default: 5,
      label: 'Log flush interval',
      help: 'Calls are buffered for this long and then written to the log together. Shorter: more disk writes. Longer: async logging can lose more calls, and sync logging responds more slowly.',
    },
    heartbeatMs: {
      ...duration,
      default: 200,
      label: 'Heartbeat interval',
      help: 'Unacknowledged messages are resent at the same interval. A shorter interval means more messages. With a longer one, recovering from a lost message takes longer.',
    },
    timeoutMs: {
      ...duration,
      default: 700,
      label: 'Failure detection timeout',
      help: 'Shorter: even a brief network fault splits the cluster. Longer: calls are blocked for longer after a failure.',
    },
  },
  safety: {
    'one-at-a-time': {
      title: 'Serial execution: each shard runs one call at a time',
      why: 'Concurrent calls can find the same free row and assign it to different clients.',
      source: paper,
    },
    'partition-detection': {
      title: 'Partition detection: servers that may be in the minority shut down',
      why: 'A partition splits the database in two, and both sides accept orders for the same items (split brain).',
      source: partitionGuide,
    },
    'seeded-random': {
      title: 'Random numbers are seeded with the call’s ID',
      why: 'Each replica generates different random numbers, so the replicas diverge.',
      source: determinismGuide,
    },
    'call-time': {
      title: 'Every replica uses the call’s timestamp as the current time',
      why: 'Each replica reads its own clock when it executes the call, so the replicas can diverge.',
      source: determinismGuide,
    },
    'ordered-rows': {
      title: 'A query that picks one of several rows must use ORDER BY',
      why: 'Each replica picks the first row it finds, and replicas may store their rows in different orders.',
      source: determinismGuide,
    },
    'compare-writes': {
      title: 'The leader compares the replicas’ writes before it responds to the client',
      why: 'Replicas that have diverged keep serving clients and return different results.',
      source: `${paper}; Kingsbury 2016, Jepsen: VoltDB 6.3`,
    },
  },
  sentences: {
    runs: '{client} calls “{procedure}”, and {node} executes it as call {number}: {what}.',
    waits: '{node} is busy with another call, so it queues {client}’s call.',
    stopsAll:
      '{client}’s call involves every shard, so {node} blocks each shard until all of them have executed the call.',
    overlaps: '{node} starts {client}’s call while another call is still running, and finds that {row} is free.',
    runsToo: '{leader} replicates the call rather than its result, so {node} also executes “{procedure}”: {what}.',
    copies: '{node} receives a more recent copy of the shard from {from} and installs it.',
    parted:
      '{node} and {peer} executed the same calls but wrote different data, so {node} shuts down the whole database instead of responding.',
    isToldToStop: '{from} detected that the replicas have diverged, so {node} shuts down too.',

    misses:
      '{node} has received no heartbeat from {peer} for {silentMs} ms. It cannot tell whether {peer} has crashed or the link is down.',
    goesOn: 'The servers agree on the new membership, so {node} continues in epoch {epoch} as one of {hosts} servers.',
    goesOnAlone: '{node} is the only server left in its cluster, so it continues alone in epoch {epoch}.',
    stopsAsSmaller:
      '{node} is in a minority of {left} out of {hosts} servers. The majority may still be running, so {node} shuts down.',
    stopsAsHalf:
      '{node}’s side of the partition has exactly half of the servers and does not include {lowest}, the server with the lowest ID. The other half may still be running, so {node} shuts down.',
    stopsIncomplete: 'At least one shard has no replica on the remaining servers, so {node} shuts down.',
    stopsEmpty: '{node} shuts down because it is the leader of a shard whose replicas have all lost their data.',

    saves: '{node} writes a snapshot to disk, capturing its data as it was after {calls}.',
    restores: '{node} loads the snapshot from its disk, which restores its data as it was after {calls}.',
    replays: '{node}’s command log contains {calls} made after the snapshot, so {node} replays the log in order.',
    startsFromDisks:
      'All servers have restarted, so {node} continues in epoch {epoch} as one of {hosts} servers, with the data recovered from disk.',

    comesBack: '{node} kept its data only in memory, so it restarts empty and asks to rejoin the cluster.',
    discards: 'An operator resets {node}, which discards all its data and asks to rejoin the cluster.',
    admits: '{peer} has no data and asks to join, so {node} proposes adding it to the cluster.',
    isTakenIn:
      'The servers agree on the new membership, so {node} joins epoch {epoch} as one of {hosts} servers and waits for its data.',

    clientTurnedAway: 'The database on {server} is not accepting calls, so {node}’s {op} request fails.',
    clientFollows: '{server} is not the leader of this shard, so {node} sends its request to {leader}.',
  },
})

export type VoltConfig = ProtocolConfigOf<typeof partitionedStoreSpec>
export type VoltInputEvent = ProtocolEventOf<typeof partitionedStoreSpec>
export type VoltEventOf<Type extends VoltInputEvent['type']> = Extract<VoltInputEvent, { readonly type: Type }>
export type VoltHandlerResult = HandlerResult<VoltHostState>

export interface VoltStateWithEffects {
  readonly state: VoltHostState
  readonly effects: readonly EngineEffect[]
}

/** Applies `steps` in order to the state in `initial`, and collects all their effects. */
export const applyVoltHostUpdates = (
  initial: VoltStateWithEffects,
  ...steps: readonly ((state: VoltHostState) => VoltStateWithEffects)[]
): VoltStateWithEffects =>
  steps.reduce(({ state, effects }, step) => {
    const update = step(state)
    return { state: update.state, effects: [...effects, ...update.effects] }
  }, initial)

export const toVoltHandlerResult = ({ state, effects }: VoltStateWithEffects): VoltHandlerResult => ({
  patch: state,
  effects,
})
