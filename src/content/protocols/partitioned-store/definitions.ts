import type { NodeBootInfo, EngineEffect, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'
import { getPartitionHosts, EMPTY_CLUSTER_MEMBERSHIP, hostIdToNodeId } from './membership-and-placement.ts'
import type { ClusterMembership, HostIncarnationId } from './membership-and-placement.ts'
import { replayCommandLog } from './snapshots-and-command-log.ts'
import type { ReplicasByPartition, PartitionHostDisk, UnloggedCalls } from './snapshots-and-command-log.ts'
import type { MultiPartitionRequest, PartitionedStoreMessage, ClusterJoinRequest, ReplicaProgress } from './messages.ts'
import type { StoredProcedureCall } from './stored-procedures.ts'

/** A call that the partition leader has executed, but that some replica has not acknowledged. */
export interface UnackedProcedureCall {
  readonly number: number
  readonly call: StoredProcedureCall
  readonly client: NodeId
  /** The hash of the leader's replica after this call. */
  readonly hash: number
  readonly sentAt: Micros
}

/** A call that is waiting or running at its partition's leader. */
export interface QueuedProcedureCall {
  readonly partition: number
  readonly call: StoredProcedureCall
  /** `null` for a report or a fragment of a multi-partition call, which get no response of their own. */
  readonly client: NodeId | null
  /** The time at which the call finishes, on this host's clock. `null` if it is not running. */
  readonly endsAt: Micros | null
  /** Set only on a fragment of a multi-partition call: true once it has run and is waiting for the other partitions. */
  readonly isBlocked?: boolean
  /** For a report: the work that remains after the current piece, in units of `callMs`. */
  readonly remainingCalls?: number
}

interface MultiPartitionCall extends MultiPartitionRequest {
  /** The partitions led by other hosts that have run their fragment and are blocked. */
  readonly blocked: readonly number[]
}

export interface PartitionLeaderState {
  /** The progress that each other replica has reported in the current epoch. */
  readonly progress: Readonly<Record<NodeId, ReplicaProgress>>
  readonly pending: readonly UnackedProcedureCall[]
  /** The number of calls that every replica has acknowledged. */
  readonly committed: number
}

/** The state of one host. Only `disk` survives a crash. */
export interface PartitionHostState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly id: HostIncarnationId
  readonly cluster: ClusterMembership
  /** The proposed members of the next epoch, or `null` if no change is under way. A proposal can only shrink. */
  readonly proposal: readonly HostIncarnationId[] | null
  /** This host's first, and therefore largest, proposal for the next epoch. */
  readonly firstProposal: readonly HostIncarnationId[]
  readonly peerProposals: Readonly<Record<NodeId, readonly HostIncarnationId[]>>
  /** The time of the last heartbeat from each peer, on this host's clock. */
  readonly lastContactAt: Readonly<Record<NodeId, Micros>>
  readonly replicas: ReplicasByPartition
  /** `null` if nothing has been saved. */
  readonly disk: PartitionHostDisk | null
  /** The calls executed since the command log was last flushed. */
  readonly unlogged: UnloggedCalls
  readonly joinRequests: Readonly<Record<NodeId, ClusterJoinRequest>>
  readonly leaderState: Readonly<Record<number, PartitionLeaderState>>
  /** The waiting and running calls, in arrival order. Stays empty for ordinary calls if `callMs` is 0. */
  readonly queue: readonly QueuedProcedureCall[]
  /** The queued multi-partition calls. Only the leader of partition 0 has any, and it coordinates one at a time. */
  readonly multiPartitionCalls: readonly MultiPartitionCall[]
  readonly isStopped: boolean
}

const INITIAL_FIELDS = {
  id: '',
  cluster: EMPTY_CLUSTER_MEMBERSHIP,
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
}

export const createEmptyHostState = ({
  self,
  members,
}: Pick<PartitionHostState, 'self' | 'members'>): PartitionHostState => ({
  ...INITIAL_FIELDS,
  self,
  members,
})

export function initPartitionHost({
  self,
  members,
  disk: stored,
  config,
}: Omit<NodeBootInfo<Config>, 'clients' | 'run'>): PartitionHostState {
  const disk = (stored as PartitionHostDisk | null | undefined) ?? null
  return {
    ...createEmptyHostState({ self, members }),
    disk,
    replicas: disk ? replayCommandLog(disk, self, config) : {},
  }
}

/** Returns the other nodes in the proposed membership, or in the current one if there is no proposal. */
export const getHostPeers = ({ self, proposal, cluster }: PartitionHostState): readonly NodeId[] =>
  (proposal ?? cluster.hosts).map(hostIdToNodeId).filter((node) => node !== self)

export const getOtherReplicas = ({ self, cluster }: PartitionHostState, partition: number): readonly NodeId[] =>
  getPartitionHosts(cluster, partition).filter((node) => node !== self)

export const isPartitionLeader = ({ self, cluster }: PartitionHostState, partition: number): boolean =>
  getPartitionHosts(cluster, partition)[0] === self

export const getHostedPartitions = ({ self, cluster: { catalog } }: PartitionHostState): readonly number[] =>
  catalog.homes.flatMap((home, partition) => (home.includes(self) ? [partition] : []))

const INITIAL_LEADER_STATE: PartitionLeaderState = { progress: {}, pending: [], committed: 0 }

export const getPartitionLeaderState = ({ leaderState }: PartitionHostState, partition: number): PartitionLeaderState =>
  leaderState[partition] ?? INITIAL_LEADER_STATE

const NO_REPLICA: ReplicaProgress = { calls: -1, hash: 0 }

export const getReplicaProgress = ({ replicas, unlogged }: PartitionHostState, partition: number): ReplicaProgress => {
  const { calls, hash } = replicas[partition] ?? NO_REPLICA
  const unflushed = unlogged[partition]?.length ?? 0
  return { calls, hash, ...(unflushed > 0 && { logged: calls - unflushed }) }
}

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const partitionGuide = 'VoltDB, Using VoltDB, “Avoiding Network Partitions”'
const paper = 'Stonebraker & Weisberg 2013, The VoltDB Main Memory DBMS'
const determinismGuide = 'VoltDB, Using VoltDB, “Stored Procedures and Determinism”'

export const partitionedStoreSpec = defineProtocolSpec({
  types: {} as { state: PartitionHostState; messages: PartitionedStoreMessage },
  timers: ['heartbeat', 'call', 'flush'],
  settings: {
    partitions: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 24,
      step: 1,
      label: 'Partitions, set when the database is created',
    },
    kSafety: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 5,
      step: 1,
      label: 'K-safety: extra copies of each partition, set when the database is created',
      costs: 'More: each call runs on more hosts. Fewer: fewer hosts can fail before the database stops.',
    },
    placement: {
      kind: 'choice',
      default: 'ring',
      choices: ['ring', 'groups'],
      label:
        'Copies of a partition are (ring) on neighbours, each partition one host further, (groups) on one of the fixed groups of hosts; set when the database is created',
      costs: 'groups: fewer combinations of failures lose data, but each loses more of it.',
    },
    splitBy: {
      kind: 'choice',
      default: 'key',
      choices: ['key', 'day', 'town'],
      label:
        'A row’s partition depends on (key) its whole key, (day) the first word of that, (town) the second; set when the database is created',
      costs: 'day: all work for one day falls on one partition. town: one day is spread over several.',
    },
    stock: {
      kind: 'number',
      default: 100,
      min: 1,
      max: 2000,
      step: 1,
      label: 'Free rows in each table when the database is created',
    },
    callMs: {
      ...duration,
      default: 0,
      min: 0,
      label: 'Time that a partition’s leader needs for one call',
      costs: 'Longer: the calls behind it wait longer.',
    },
    priceList: {
      kind: 'choice',
      default: 'divided',
      choices: ['divided', 'copied'],
      label: 'The list of all prices is (divided) among the partitions, (copied) whole in each',
      costs: 'divided: reading all of it needs every partition. copied: changing it does.',
    },
    reports: {
      kind: 'choice',
      default: 'whole',
      choices: ['whole', 'pieces'],
      label: 'A report is run (whole) in one go, (pieces) in twenty, with other calls in between',
      costs: 'whole: other calls wait until it is over. pieces: it takes longer, and mixes rows of different moments.',
    },
    reads: {
      kind: 'choice',
      default: 'fast',
      choices: ['fast', 'safe'],
      label:
        'A read is answered (fast) by whichever copy is asked, (safe) once all copies have run it, in its place among the calls',
      costs: 'fast: what is shown may be old, or taken back. safe: a read takes as long as a write.',
    },
    snapshotEveryMs: {
      ...duration,
      default: 0,
      min: 0,
      label: 'Each host writes a snapshot of its data to disk every (0: never)',
      costs: 'Shorter: more work for the disks. Longer: more can be lost if all hosts fail at once.',
    },
    commandLog: {
      kind: 'choice',
      default: 'off',
      choices: ['off', 'async', 'sync'],
      label:
        'Calls are logged on disk (off) never, (async) some time after the client was answered, (sync) before that',
      costs: 'async: the last calls can be lost if all hosts fail at once. sync: each answer waits for the disks.',
    },
    flushEveryMs: {
      ...duration,
      default: 5,
      label: 'Calls are gathered and written to the log together after',
      costs: 'Shorter: more work for the disks. Longer: async can lose more, and with sync answers take longer.',
    },
    heartbeatMs: {
      ...duration,
      default: 200,
      label: 'A host sends a heartbeat, and again what was not answered, every',
      costs: 'Shorter: more messages. Longer: a lost message is made up for later.',
    },
    timeoutMs: {
      ...duration,
      default: 700,
      label: 'A host counts as failed after a silence of',
      costs: 'Shorter: a brief network fault divides the cluster. Longer: calls hang longer.',
    },
  },
  safety: {
    'one-at-a-time': {
      title: 'A partition runs one call after the other',
      why: 'Calls that overlap can find the same row free, and each gives it to somebody else.',
      source: paper,
    },
    'partition-detection': {
      title: 'A side that may be the smaller one stops',
      why: 'Cut in two, the database goes on as two, and each sells what the other sells.',
      source: partitionGuide,
    },
    'seeded-random': {
      title: 'Random numbers are seeded with the call’s own number',
      why: 'Each copy rolls a die of its own, and the copies come to differ.',
      source: determinismGuide,
    },
    'call-time': {
      title: '“Now” is when the call was accepted, on every copy',
      why: 'Each copy looks at its own clock, and at its own moment.',
      source: determinismGuide,
    },
    'ordered-rows': {
      title: 'A query that takes one of many rows says which: ORDER BY',
      why: 'Each copy takes the row that it finds first, and copies may store rows in different orders.',
      source: determinismGuide,
    },
    'compare-writes': {
      title: 'What the copies have written is compared before the client is answered',
      why: 'Copies that have diverged go on answering, each something different.',
      source: `${paper}; Kingsbury 2016, Jepsen: VoltDB 6.3`,
    },
  },
  sentences: {
    runs: '{client} calls {procedure}: {node} runs it as call {number}: {what}.',
    waits: '{node} is busy with another call, so that of {client} waits in line.',
    stopsAll: '{client} needs all partitions, so {node} has each of them stand still until all have run the call.',
    overlaps: '{node} has not finished the last call when {client} calls, and finds {row} free.',
    runsToo: '{leader} has sent the call, not its result, so {node} runs {procedure} by itself: {what}.',
    copies: '{from} has sent {node} a copy that is ahead of its own.',
    parted:
      'After the same calls {peer} has written something other than {node}, so {node} stops the whole database rather than answer.',
    isToldToStop: '{from} has found that the copies have diverged, so {node} stops too.',

    misses:
      '{node} has heard nothing from {peer} for {silentMs} ms. Whether {peer} is dead or the link is cut, it cannot tell.',
    goesOn: 'All agree, so {node} goes on as one of {hosts} hosts, in epoch {epoch}.',
    goesOnAlone: 'Nobody else is left, so {node} goes on alone, in epoch {epoch}.',
    stopsAsSmaller:
      '{node} is left with {left} of {hosts} hosts, fewer than half: the others may be going on, so it stops.',
    stopsAsHalf:
      '{node} is left with half of the hosts, and {lowest}, the host with the lowest id, is not among them: it may be going on, so {node} stops.',
    stopsIncomplete: 'Some partition has no copy on the hosts that are left, so {node} stops.',
    stopsEmpty: '{node} is to lead a partition of which nobody has a copy any more, so it stops.',

    saves: '{node} writes a snapshot to its disk: all its data as it is after {calls}.',
    restores: '{node} reads the snapshot on its disk: all its data as it was after {calls}.',
    replays: 'The log of {node} has {calls} since then, so it runs each of them again, in order.',
    startsFromDisks:
      'All hosts are back, so {node} goes on as one of {hosts}, in epoch {epoch}, with what the disks have.',

    comesBack: 'Its data was in memory only, so {node} starts with nothing and asks to be taken in.',
    discards: 'An operator has {node} start afresh: all that it had is gone, and it asks to be taken in.',
    admits: '{peer} has nothing and asks to be taken in, so {node} proposes it to the others.',
    isTakenIn: 'All agree, so {node} is one of {hosts} hosts in epoch {epoch}, and waits for its data.',

    clientTurnedAway: 'The database on {server} takes no calls, so the {op} of {node} was not done: it failed.',
    clientFollows: '{server} does not lead this partition, so {node} asks {leader}.',
  },
})

export type Config = ProtocolConfigOf<typeof partitionedStoreSpec>
export type Event = ProtocolEventOf<typeof partitionedStoreSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<PartitionHostState>

export interface HostStateWithEffects {
  readonly state: PartitionHostState
  readonly effects: readonly EngineEffect[]
}

export const pipeHostStateUpdate = (
  { state, effects }: HostStateWithEffects,
  next: (state: PartitionHostState) => HostStateWithEffects,
): HostStateWithEffects => {
  const update = next(state)
  return { state: update.state, effects: [...effects, ...update.effects] }
}

export const hostUpdateToDecision = ({ state, effects }: HostStateWithEffects): Decision => ({ patch: state, effects })
