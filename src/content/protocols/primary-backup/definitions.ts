import { emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeBootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'
import type { AppliedLogState, PrimaryLogEntry, PrimaryLog, LogEndPosition } from './replicated-log.ts'

/**
 * The fields of every message from the primary. `length` and `lastEpoch` identify the entry before the shipped ones
 * (Raft's `prevLogIndex` and `prevLogTerm`); `safe` is the primary's commit index.
 */
interface PrimaryHeader extends LogEndPosition {
  readonly epoch: number
  readonly safe: number
}

interface ShipEntries extends PrimaryHeader {
  readonly type: 'ship'
  readonly entries: readonly PrimaryLogEntry[]
}

/** A heartbeat from the primary, which also serves as a log consistency check. */
interface Heartbeat extends PrimaryHeader {
  readonly type: 'heartbeat'
}

/**
 * A backup's response. `has`: it has the primary's first `length` entries. `differs`: the logs match at most up to
 * `length`, where the backup's entry has `lastEpoch`. `refused`: the primary's epoch is stale.
 */
export interface LogShippingAck extends LogEndPosition {
  readonly type: 'shipAck'
  readonly epoch: number
  readonly answer: 'has' | 'differs' | 'refused'
}

/** A vote request. With `dryRun` it is a pre-vote, which only asks whether an election would succeed. */
interface RequestVote extends LogEndPosition {
  readonly type: 'requestVote'
  readonly epoch: number
  readonly dryRun: boolean
}

interface Vote {
  readonly type: 'vote'
  /** The voter's current epoch. */
  readonly epoch: number
  readonly granted: boolean
  /** The epoch for which the vote was requested. */
  readonly asked: number
  readonly dryRun: boolean
}

export type PrimaryBackupMessage = ShipEntries | Heartbeat | LogShippingAck | RequestVote | Vote

export interface PrimaryBackupDisk {
  /** The highest epoch that this server has seen. `votedFor` is its vote in that epoch. */
  readonly epoch: number
  readonly votedFor: NodeId | null
  /** Whether this server is the primary of `epoch`. With manual failover it resumes that role after a restart. */
  readonly isPrimary: boolean
  readonly log: PrimaryLog
  /** Writes that were truncated because they conflicted with a later primary's log. Shown, but never served. */
  readonly rollback: readonly PrimaryLogEntry[]
  /** The standbys that `sync` waits for, as set by an operator. `null` means all. */
  readonly syncStandbys: readonly NodeId[] | null
  readonly snapshot: Snapshot | null
}

/** A copy of all values at `takenAt`, on the server's own clock. */
interface Snapshot {
  readonly takenAt: Micros
  readonly values: AppliedLogState['values']
}

export interface PrimaryBackupServer {
  readonly self: NodeId
  /** All servers, including this one. */
  readonly members: readonly NodeId[]
  readonly disk: PrimaryBackupDisk
  readonly knownPrimary: NodeId | null
  /** The time of the last message from a primary, on this server's clock. */
  readonly lastHeardAt: Micros
  /** The number of log entries known to be on as many servers as `ack` requires (a majority for `async`). */
  readonly commitIndex: number
  /** Candidate only: the servers that granted their vote. */
  readonly votes: readonly NodeId[]
  readonly primaryState: PrimaryVolatileState | null
}

/** A primary's volatile state, discarded when it steps down or crashes. */
export interface PrimaryVolatileState {
  readonly database: AppliedLogState
  readonly backups: Readonly<Record<NodeId, BackupReplicationProgress>>
  /** Writes that have not been acknowledged to their clients, in log order. */
  readonly unacked: readonly UnackedWrite[]
  /** Whether the `ship` timer is running, so that new entries wait for the next batch. */
  readonly isBatching: boolean
  /** Whether semi-synchronous replication timed out and fell back to asynchronous. */
  readonly isAsyncFallback: boolean
  /** The pending request to restore a key from the snapshot. */
  readonly pendingRestore: { readonly id: string; readonly client: NodeId; readonly key: string } | null
}

export interface BackupReplicationProgress {
  /** The number of entries shipped to this backup. The rest of the log is its send queue. */
  readonly sentLength: number
  /** The number of entries that this backup has acknowledged. */
  readonly ackedLength: number
  readonly lastAckAt: Micros
}

export interface UnackedWrite {
  readonly id: string
  readonly client: NodeId
  /** The log length up to and including this write. */
  readonly length: number
  readonly receivedAt: Micros
  /** The id of the new row, for an insert. */
  readonly key?: string
}

const NEW_DISK: PrimaryBackupDisk = {
  epoch: 0,
  votedFor: null,
  isPrimary: false,
  log: emptyChunkedList(),
  rollback: [],
  syncStandbys: null,
  snapshot: null,
}

export function initPrimaryBackupServer({ self, members, disk: saved }: NodeBootInfo<never>): PrimaryBackupServer {
  const disk = (saved as PrimaryBackupDisk | undefined) ?? NEW_DISK
  return { self, members, disk, knownPrimary: null, lastHeardAt: 0, commitIndex: 0, votes: [], primaryState: null }
}

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const

export const primaryBackupSpec = defineProtocolSpec({
  types: {} as { state: PrimaryBackupServer; messages: PrimaryBackupMessage },
  timers: ['detect', 'heartbeat', 'ship', 'stepDown', 'semiSync', 'snapshot', 'unpack'],
  settings: {
    ack: {
      kind: 'choice',
      default: 'async',
      choices: ['async', 'semi-sync', 'majority', 'sync'],
      label:
        'OK once a write is on (async) the primary, (semi-sync) one replica too, (majority) most servers, (sync) all',
      costs: 'More copies: each write waits for a round trip, and hangs while too few servers answer.',
    },
    failover: {
      kind: 'choice',
      default: 'manual',
      choices: ['manual', 'automatic'],
      label: 'Who replaces a silent primary: an operator, or the replicas by majority vote',
      costs:
        'manual: nobody can write until an operator acts. automatic: a primary that is only slow may be replaced too.',
    },
    detectMs: {
      ...duration,
      default: 500,
      label: 'A replica gives up on its primary after',
      costs: 'Shorter: a slow primary counts as dead. Longer: a dead one is replaced later.',
    },
    heartbeatMs: {
      ...duration,
      default: 100,
      label: 'A primary with nothing to ship sends a heartbeat every',
      costs: 'Shorter: more messages. Longer than replicas wait: they give up on a healthy primary.',
    },
    shipEveryMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'The log is shipped every (0: at once; only async waits)',
      costs: 'Longer: fewer messages, but more writes that only the primary has.',
    },
    stepDownMs: {
      ...duration,
      default: 1000,
      label: 'A primary that hears from no majority steps down after (automatic failover)',
      costs:
        'Longer: a primary that is cut off can acknowledge more writes that get lost. Shorter: a hiccup makes it step down.',
    },
    semiSyncTimeoutMs: {
      ...duration,
      default: 10_000,
      label: 'semi-sync stops waiting for a replica after',
      costs: 'Shorter: it falls back to async sooner. Longer: writes hang for longer when no replica answers.',
    },
    snapshotEveryMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Each server keeps a snapshot of all data, a new one every (0: none)',
      costs: 'Longer: more is missing from the latest one. Shorter: more work for the disks.',
    },
    unpackMs: {
      ...duration,
      default: 100,
      label: 'Getting something out of a snapshot keeps a server busy for',
    },
    firstId: {
      kind: 'number',
      default: 1,
      min: 1,
      max: 1_000_000,
      step: 1,
      label: 'The first row gets the id',
    },
  },
  safety: {
    fencing: {
      title: 'Messages of an old term are refused',
      why: 'Replicas go on taking the log of a primary that has been replaced, and throw away that of the new one.',
      source: 'Liskov & Cowling 2012, Viewstamped Replication Revisited, §4.1',
    },
    'majority-to-promote': {
      title: 'A replica needs the votes of a majority to take over',
      why: 'A replica that cannot hear the primary makes itself one, although the first may be well.',
      source: 'Ongaro & Ousterhout 2014, §5.2',
    },
    'up-to-date-log-wins': {
      title: 'Vote only for a log at least as up to date as your own',
      why: 'A replica that lacks acknowledged writes can win and make the others throw them away.',
      source: 'Ongaro & Ousterhout 2014, §5.4.1',
    },
  },
  sentences: {
    // Elections and failover
    waitsForOperator:
      '{node} did not hear from {leader} for {silentMs} ms. Failover is manual, so it waits for an operator.',
    soundsOut:
      '{node} did not hear from {leader} for {silentMs} ms, so it asks whether the others would vote for it in term {epoch}.',
    stands: '{votes} of {members} would vote for {node}, so it stands for election in term {epoch}.',
    standsAsTold: 'An operator asks {node} to take over, so it stands for election in term {epoch}.',
    votes: '{candidate} stands in term {epoch} and its log is no older, so {node} votes for it.',
    votesBlindly:
      '{candidate} stands in term {epoch}, and nobody compares logs, so {node} votes for {candidate} although it lacks entries.',
    refusesTaken: '{node} has voted for {votedFor} in term {epoch}, so it refuses {candidate}.',
    refusesBehind: '{node} has entries that {candidate} lacks, so it refuses to vote for it.',
    refusesOld: '{candidate} asks for term {asked}, but {node} is in term {epoch} already, so it refuses.',
    refusesNeedless: '{node} has not given up on the primary {leader}, so it would not vote for {candidate}.',
    refusesAsPrimary: '{node} is the primary of term {epoch} itself, so it would not vote for {candidate}.',
    refusesRival: '{node} asks for the same and comes before {candidate} in the list of members, so it refuses.',
    standsBack: '{candidate} asks for the same and comes first, so {node} stands back.',
    elected:
      '{votes} of {members} voted for {node}, so it applies its log of {entries} and is the primary of term {epoch}.',
    promoted:
      'An operator promotes {node}: it applies the log of {entries} that it has and is the primary of term {epoch}.',
    tookOver:
      '{node} did not hear from {leader} for {silentMs} ms and needs no majority, so it makes itself the primary of term {epoch}.',
    resumed:
      '{node} was the primary of term {epoch} when it stopped and knows of no other, so it carries on as primary.',
    steppedDown:
      '{node} has heard from no majority for {silentMs} ms, so it steps down as the primary of term {epoch}.',
    gaveWay: '{by} speaks for term {epoch}, so {node}, the primary of term {old}, gives way.',
    follows: '{leader} speaks as the primary of term {epoch}, so {node} follows it.',
    fenced: '{from} speaks as the primary of term {old}, but term {epoch} has begun, so {node} refuses.',

    // Rows
    firstRow: '{node} has no row yet, so that of {client} gets the id {id}.',
    nextRow: 'The highest id that {node} knows is {highest}, so the new row of {client} gets {id}.',

    // Log replication
    rolledBack:
      'The log of {leader}, primary of term {epoch}, lacks {writes} of {node}, so {node} moves that out of its log into its rollback.',
    goesBack: 'The log of {from} differs from that of {node}, so {node} ships again from entry {next}.',
    fellBack:
      'No standby has confirmed the oldest waiting write for {waitedMs} ms, so {node} stops waiting for standbys: it acknowledges alone, and what it acknowledges can be lost.',
    waitsAgain: '{from} has caught up, so {node} waits for a standby again before it acknowledges.',
    reconfigured: 'An operator tells {node} for whom sync waits: {standbys}.',
    noSnapshot: 'No snapshot of {node} has {key}, so it cannot give {key} back.',
    unpacks: '{node} looks for {key} in its snapshot, which is {agoMs} ms old, and serves nobody meanwhile.',
    recognised: '{node} has this request of {client} in its log already, so it does not write it again.',
  },
})

export type Config = ProtocolConfigOf<typeof primaryBackupSpec>
export type Event = ProtocolEventOf<typeof primaryBackupSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<PrimaryBackupServer>
