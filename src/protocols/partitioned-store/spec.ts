import { defineSpec, message, type ConfigOf, type EventOf, type MessageOf, type NodeId, type NoteNameOf } from '#kit'
import type { Call, Disk, HostId, Membership, Replica } from './database.ts'

export interface Progress {
  /** The number of stored procedure calls that the replica has executed, or -1 if it has no data yet. */
  readonly calls: number
  readonly hash: number
  /** The number of calls in the command log. Omitted if all are logged or there is no log. */
  readonly logged?: number
}

/** A call that needs all partitions. `askedOf` is the host that received it and will respond to the client. */
export interface MultiPartitionRequest {
  readonly call: Call
  readonly client: NodeId
  readonly askedOf: NodeId
}

interface Heartbeat {
  readonly cluster: Membership
  /** The membership that the sender proposes for the next epoch. */
  readonly next: readonly HostId[] | null
  /** The sender's progress in each of its partitions. */
  readonly standings: Readonly<Record<number, Progress>>
}

interface InPartition {
  readonly epoch: number
  readonly partition: number
}

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const partitionGuide = 'VoltDB, Using VoltDB, “Avoiding Network Partitions”'
const paper = 'Stonebraker & Weisberg 2013, The VoltDB Main Memory DBMS'
const determinismGuide = 'VoltDB, Using VoltDB, “Stored Procedures and Determinism”'

export const spec = defineSpec({
  messages: {
    heartbeat: message<Heartbeat>('heartbeat', ({ cluster, next }) =>
      next === null ? { text: '♥', routine: true } : `${next.length} ${cluster.savedIn ? 'restarted' : 'members'}`,
    ),
    /** `saved` summarizes the host's disk, unless the disk is empty. */
    join: message<{ host: HostId; saved?: Pick<Disk, 'epoch' | 'savedIn'> }>('join', () => 'join'),
    /** A partition leader's instruction to the other replicas to execute a call. */
    run: message<InPartition & { number: number; call: Call }>(
      'replicated call',
      ({ call }) => `run: ${call.procedure} ${call.key}`,
    ),
    ran: message<InPartition & Progress>('call ack', () => ({ text: 'ack', routine: true })),
    /** A copy of the whole partition, sent to a replica that is too far behind to catch up from the pending calls. */
    copy: message<InPartition & { copy: Replica }>('shard data', () => 'shard data'),
    /** An instruction to stop the database because replicas have diverged. */
    halt: message<{ epoch: number }>('shutdown', () => 'shut down'),
    /** A multi-partition call, forwarded to the coordinator (the leader of partition 0). */
    gather: message<MultiPartitionRequest & { epoch: number }>('multi-partition call', ({ call }) => call.procedure),
    /** Tells a partition to run its part of a multi-partition call, then to wait until it is released. */
    stand: message<InPartition & { call: Call }>('fragment', () => 'run and wait'),
    /** Reports that a partition has run its part of a multi-partition call and is waiting to be released. */
    stands: message<InPartition & { id: string }>('fragment ack', () => ({ text: 'waiting', routine: true })),
    /** Releases the partitions after multi-partition call `id`. `answers` names a client to respond to, if any. */
    goOn: message<{ epoch: number; id: string; answers?: NodeId }>('release', () => 'release'),
  },
  timers: ['heartbeat', 'call', 'flush'],
  settings: {
    partitions: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 24,
      step: 1,
      isReadAtStart: true,
      label: 'Number of shards',
    },
    kSafety: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 5,
      step: 1,
      isReadAtStart: true,
      label: 'K-safety (extra replicas per shard)',
      help: 'With a higher value, each call runs on more servers. With a lower value, fewer server failures can be tolerated before the database shuts down.',
    },
    placement: {
      kind: 'choice',
      default: 'ring',
      choices: ['ring', 'groups'],
      choiceLabels: { groups: 'fixed groups' },
      isReadAtStart: true,
      label: 'Replica placement',
      help: 'Ring: each shard is stored on consecutive servers, starting one server after the previous shard. Fixed groups: each shard is stored on one fixed group of servers. With fixed groups, fewer combinations of failures cause data loss, but each loss is larger.',
    },
    splitBy: {
      kind: 'choice',
      default: 'key',
      choices: ['key', 'day', 'town'],
      choiceLabels: { key: 'whole key' },
      isReadAtStart: true,
      label: 'Partition key',
      help: 'Decides which shard stores a row (VoltDB calls a shard a partition). Whole key: the row’s entire key. Day: the key’s first word, so one shard does all the work for a day. Town: the key’s second word, so a day’s work is spread over several shards.',
    },
    stock: {
      kind: 'number',
      default: 100,
      min: 1,
      max: 2000,
      step: 1,
      isReadAtStart: true,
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
      why: 'Replicas that have diverged keep serving clients and return different results. To make them diverge, also turn off the rule on random numbers, timestamps or ORDER BY, or tamper with a call.',
      source: `${paper}; Kingsbury 2016, Jepsen: VoltDB 6.3`,
      only: { kSafety: [1, 2, 3, 4, 5] },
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
    stopsEmpty:
      '{node} shuts down because it is the leader of a shard, and no replica in the cluster is known to have that shard’s latest data.',

    saves: '{node} writes a snapshot to disk, capturing its data as it was after {calls}.',
    restores: '{node} loads the snapshot from its disk, which restores its data as it was after {calls}.',
    replays: '{node}’s command log contains {calls} made after the snapshot, so {node} replays the log in order.',
    startsFromDisks:
      'All servers have restarted, so {node} continues in epoch {epoch} as one of {hosts} servers, with the data recovered from disk.',
    startsEmpty: 'All servers have restarted, and no disk has any data, so {node} continues with an empty database.',
    startsPartlyEmpty:
      'All servers have restarted, so {node} continues with the data from the disks. The data of {shards} is on no disk and is lost.',

    comesBack: '{node} kept its data only in memory, so it restarts empty and asks to rejoin the cluster.',
    discards: 'An operator resets {node}, which discards all its data and asks to rejoin the cluster.',
    admits: '{peer} asks to join, so {node} proposes adding it to the cluster.',
    isTakenIn:
      'The servers agree on the new membership, so {node} joins epoch {epoch} as one of {hosts} servers and waits for its data.',

    clientTurnedAway: 'The database on {server} is not accepting calls, so {node}’s {op} request fails.',
    clientFollows: '{server} is not the leader of this shard, so {node} sends its request to {leader}.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message<Type = keyof typeof spec.messages> = MessageOf<typeof spec, Type>
export type On<Type> = EventOf<typeof spec, Type>
