import type { BootInfo, EngineEffect, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import { holdersOf, nobody, nodeOf } from './cluster.ts'
import type { Cluster, HostId } from './cluster.ts'
import { replayed } from './disk.ts'
import type { Copies, Disk, Unlogged } from './disk.ts'
import type { Asked, HostMessage, Join, Standing } from './messages.ts'
import type { Call } from './table.ts'

// ---------------------------------------------------------------- what a host remembers

/** A call that its leader has run and that not every copy has. */
export interface Pending {
  readonly number: number
  readonly call: Call
  readonly client: NodeId
  /** Of all that this copy had written after it. */
  readonly hash: number
  readonly sentAt: Micros
}

/** A call that its partition’s leader has still to run, or is running. */
export interface InLine {
  readonly partition: number
  readonly call: Call
  /** Null: a report, for which nobody waits. */
  readonly client: NodeId | null
  /** When it will have run, on this host’s clock. Null: it has not begun. */
  readonly until: Micros | null
  /** A part of a call for all partitions: has it been run, and waits for the others? */
  readonly stands?: boolean
  /** Of a report: how many calls’ time it still needs after this. */
  readonly left?: number
}

interface Gathering extends Asked {
  /** Those that stand still for it, beside the host’s own. */
  readonly standing: readonly number[]
}

/** What a partition’s leader knows. */
export interface Leading {
  /** How far the others have come, as heard in this cluster. */
  readonly standings: Readonly<Record<NodeId, Standing>>
  readonly pending: readonly Pending[]
  /** So many calls are on every copy. */
  readonly settled: number
}

/** Without a disk all is in memory: who crashes comes back with nothing. */
export interface Host {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly id: HostId
  readonly cluster: Cluster
  /** Who is to make up the next cluster, while that is being agreed on. It only ever loses hosts. */
  readonly next: readonly HostId[] | null
  /** The first that this host said for it. */
  readonly widest: readonly HostId[]
  /** What the others have said for it. */
  readonly said: Readonly<Record<NodeId, readonly HostId[]>>
  /** When each of them was last heard, on this host’s clock. */
  readonly heardAt: Readonly<Record<NodeId, Micros>>
  readonly copies: Copies
  /** Null: nothing is kept there. */
  readonly disk: Disk | null
  /** Calls that have been run since the log was last written. */
  readonly unlogged: Unlogged
  /** Who else has booted, while this host waits to be taken in. */
  readonly back: Readonly<Record<NodeId, Join>>
  readonly leading: Readonly<Record<number, Leading>>
  /** In the order in which they came. Where calls take no time it is empty. */
  readonly line: readonly InLine[]
  /** One after the other; only who leads the first partition has any. */
  readonly gathering: readonly Gathering[]
  readonly isStopped: boolean
}

const nothing = {
  id: '',
  cluster: nobody,
  next: null,
  widest: [],
  said: {},
  heardAt: {},
  copies: {},
  disk: null,
  unlogged: {},
  back: {},
  leading: {},
  line: [],
  gathering: [],
  isStopped: false,
}

/** Without a cluster and without data. */
export const empty = ({ self, members }: Pick<Host, 'self' | 'members'>): Host => ({
  ...nothing,
  self,
  members,
})

/** With the data that is on its disk. */
export function boot({ self, members, disk: left, config }: Omit<BootInfo<Config>, 'clients' | 'run'>): Host {
  const disk = (left as Disk | null | undefined) ?? null
  return { ...empty({ self, members }), disk, copies: disk ? replayed(disk, self, config) : {} }
}

/** Whom this host reckons with: those of its cluster, or those who are to make up the next. */
export const peersOf = ({ self, next, cluster }: Host): readonly NodeId[] =>
  (next ?? cluster.hosts).map(nodeOf).filter((node) => node !== self)

/** The others that have a partition. */
export const replicasOf = ({ self, cluster }: Host, partition: number): readonly NodeId[] =>
  holdersOf(cluster, partition).filter((node) => node !== self)

export const leads = ({ self, cluster }: Host, partition: number): boolean => holdersOf(cluster, partition)[0] === self

/** The partitions that this host is to have. */
export const partitionsOf = ({ self, cluster: { catalog } }: Host): readonly number[] =>
  catalog.homes.flatMap((home, partition) => (home.includes(self) ? [partition] : []))

const UNSEEN: Leading = { standings: {}, pending: [], settled: 0 }

export const leadingOf = ({ leading }: Host, partition: number): Leading => leading[partition] ?? UNSEEN

const NO_COPY: Standing = { calls: -1, hash: 0 }

export const standingOf = ({ copies, unlogged }: Host, partition: number): Standing => {
  const { calls, hash } = copies[partition] ?? NO_COPY
  const waiting = unlogged[partition]?.length ?? 0
  return { calls, hash, ...(waiting > 0 && { logged: calls - waiting }) }
}

// ---------------------------------------------------------------- what can be set, and what is told

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const
const guide = 'VoltDB, Using VoltDB, “Avoiding Network Partitions”'
const paper = 'Stonebraker & Weisberg 2013, The VoltDB Main Memory DBMS'
const coding = 'VoltDB, Using VoltDB, “Stored Procedures and Determinism”'

export const partitionedStore = protocolSpec({
  types: {} as { state: Host; messages: HostMessage },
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
      source: guide,
    },
    'seeded-random': {
      title: 'Random numbers are seeded with the call’s own number',
      why: 'Each copy rolls a die of its own, and the copies come to differ.',
      source: coding,
    },
    'call-time': {
      title: '“Now” is when the call was accepted, on every copy',
      why: 'Each copy looks at its own clock, and at its own moment.',
      source: coding,
    },
    'ordered-rows': {
      title: 'A query that takes one of many rows says which: ORDER BY',
      why: 'Each copy takes the row that it finds first, and copies may store rows in different orders.',
      source: coding,
    },
    'compare-writes': {
      title: 'What the copies have written is compared before the client is answered',
      why: 'Copies that have diverged go on answering, each something different.',
      source: `${paper}; Kingsbury 2016, Jepsen: VoltDB 6.3`,
    },
  },
  sentences: {
    // Calls
    runs: '{client} calls {procedure}: {node} runs it as call {number}: {what}.',
    waits: '{node} is busy with another call, so that of {client} waits in line.',
    stopsAll: '{client} needs all partitions, so {node} has each of them stand still until all have run the call.',
    overlaps: '{node} has not finished the last call when {client} calls, and finds {row} free.',
    runsToo: '{leader} has sent the call, not its result, so {node} runs {procedure} by itself: {what}.',
    copies: '{from} has sent {node} a copy that is ahead of its own.',
    parted:
      'After the same calls {peer} has written something other than {node}, so {node} stops the whole database rather than answer.',
    isToldToStop: '{from} has found that the copies have diverged, so {node} stops too.',

    // Who is there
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

    // Disks
    saves: '{node} writes a snapshot to its disk: all its data as it is after {calls}.',
    restores: '{node} reads the snapshot on its disk: all its data as it was after {calls}.',
    replays: 'The log of {node} has {calls} since then, so it runs each of them again, in order.',
    startsFromDisks:
      'All hosts are back, so {node} goes on as one of {hosts}, in epoch {epoch}, with what the disks have.',

    // Coming back
    comesBack: 'Its data was in memory only, so {node} starts with nothing and asks to be taken in.',
    discards: 'An operator has {node} start afresh: all that it had is gone, and it asks to be taken in.',
    admits: '{peer} has nothing and asks to be taken in, so {node} proposes it to the others.',
    isTakenIn: 'All agree, so {node} is one of {hosts} hosts in epoch {epoch}, and waits for its data.',

    // Clients
    clientTurnedAway: 'The database on {server} takes no calls, so the {op} of {node} was not done: it failed.',
    clientFollows: '{server} does not lead this partition, so {node} asks {leader}.',
  },
})

export type Config = ConfigOf<typeof partitionedStore>
export type Event = EventOf<typeof partitionedStore>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Host>

/** What has become of a host, and what it does about it. */
export interface Turn {
  readonly now: Host
  readonly effects: readonly EngineEffect[]
}

export const andThen = ({ now, effects }: Turn, next: (now: Host) => Turn): Turn => {
  const turn = next(now)
  return { now: turn.now, effects: [...effects, ...turn.effects] }
}

export const decided = ({ now, effects }: Turn): Decision => ({ patch: now, effects })
