import { emptyChunkedList, toChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeBootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { QuorumVote } from '../../../core/protocol-kit/quorum.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ProtocolConfigOf, HandlerResult, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import { initialDiskEntryToRaftEntry, type InitialRaftDisk } from './initial-disk-schema.ts'
import {
  findLatestClusterConfig,
  getLastIncludedIndex,
  type RaftEntry,
  type RaftLog,
  type RaftSnapshot,
} from './log.ts'
import { raftSnapshotSafetyRules, raftSnapshotNoteTemplates, raftSnapshotSettings } from './snapshot-definitions.ts'
import { EMPTY_KEY_VALUE_STORE, type RaftKeyValueStore } from './key-value-state-machine.ts'

/** Raft's state and RPCs, named as in Figure 2 of the paper, with the extensions from Ongaro's thesis. */

/** Persistent state on all servers: updated on stable storage before responding to RPCs. */
interface PersistentState {
  readonly currentTerm: number
  readonly votedFor: NodeId | null
  readonly log: RaftLog
}

/** The state of a Raft server. Per-member arrays are parallel to `members`, and empty in roles that do not use them. */
export interface RaftServerState extends PersistentState {
  readonly self: NodeId
  /** The latest configuration in the log (thesis §4.1), or `initialMembers` if the log has none. */
  readonly members: readonly NodeId[]
  /** The servers that existed when this server started. */
  readonly initialMembers: readonly NodeId[]
  /** The index of `self` in `members`, or -1 if this server is not a member. */
  readonly selfIndex: number
  /** The state that survives a crash. Lags behind the in-memory copy only if a durability rule is off. */
  readonly disk: PersistentState

  // Volatile state on all servers
  /** The index of the last committed entry. Also Raft's `lastApplied`, as entries are applied on commit. */
  readonly commitIndex: number
  readonly stateMachine: RaftKeyValueStore
  readonly leader: NodeId | null
  /** The local time of the last message from a leader. A restart conservatively counts as such a message. */
  readonly lastHeardAt: Micros | null
  /** The local time of the last boot. Like `steppedDownAt`, used only in explanations shown to the user. */
  readonly startedAt: Micros
  readonly steppedDownAt: Micros

  // Volatile state on candidates and pre-candidates
  readonly votes: readonly QuorumVote[]

  // Volatile state on leaders, reinitialized after election
  /** For each server, the index of the next log entry to send to it. */
  readonly nextIndex: readonly number[]
  /** For each server, the index of the highest log entry known to be replicated on it. */
  readonly matchIndex: readonly number[]
  /** For each server, when the leader sent the latest AppendEntries that the server responded to (leader's clock). */
  readonly ackedSendTimes: readonly Micros[]
  /** When the leader last sent each follower a snapshot. Unset until it sends one. */
  readonly snapshotSentAt?: Readonly<Record<NodeId, Micros>>
  readonly pendingReads: readonly PendingLeaderRead[]
  /** The configuration that an operator requested. Empty unless a membership change is in progress. */
  readonly targetMembers: readonly NodeId[]
}

/** A read that waits until the leader has confirmed its leadership. */
export interface PendingLeaderRead {
  readonly client: NodeId
  readonly id: string
  readonly key: string
  /** The time at which the read arrived, on the leader's clock. */
  readonly receivedAt: Micros
}

// RPCs. The paper's `candidateId` and `leaderId` are omitted, because every message has a sender (`from`).

export interface RequestVote {
  readonly type: 'requestVote'
  /** The candidate's term. In a pre-vote, the term that it would start. */
  readonly term: number
  readonly lastLogIndex: number
  readonly lastLogTerm: number
  /** True for a pre-vote, which only asks whether the sender could win (thesis §9.6). */
  readonly preVote: boolean
}

interface RequestVoteReply {
  readonly type: 'requestVoteReply'
  /** The voter's term, except in a granted pre-vote, which echoes the request's term. */
  readonly term: number
  readonly granted: boolean
  readonly preVote: boolean
}

export interface AppendEntries {
  readonly type: 'appendEntries'
  readonly term: number
  readonly prevLogIndex: number
  readonly prevLogTerm: number
  readonly entries: readonly RaftEntry[]
  readonly leaderCommit: number
  /** The send time on the leader's clock. The reply echoes it, for CheckQuorum, ReadIndex and leases. */
  readonly sentAt: Micros
}

interface AppendEntriesReply {
  readonly type: 'appendEntriesReply'
  readonly term: number
  readonly success: boolean
  /** On success, the last index known to match the leader's log. On failure, the rejected `prevLogIndex`. */
  readonly index: number
  readonly sentAt: Micros
}

/** Carries a whole snapshot, not the paper's chunks. The follower replies as to AppendEntries, like in etcd. */
interface InstallSnapshot {
  readonly type: 'installSnapshot'
  readonly term: number
  readonly snapshot: RaftSnapshot
  readonly sentAt: Micros
}

export type RaftRpc = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply | InstallSnapshot

const paper = (section: string) => `Ongaro & Ousterhout 2014, ${section}`

export const raftSpec = defineProtocolSpec({
  types: {} as { state: RaftServerState; messages: RaftRpc },
  timers: ['election', 'heartbeat'],
  settings: {
    electionTimeoutMs: {
      kind: 'range',
      default: [150, 300],
      min: 10,
      max: 60_000,
      label: 'Election timeout',
      unit: 'ms',
      help: 'With a longer timeout, a crashed leader takes longer to detect. With a narrower range, more servers time out together and split the vote.',
    },
    heartbeatMs: {
      kind: 'number',
      default: 50,
      min: 1,
      max: 10_000,
      label: 'Heartbeat interval',
      unit: 'ms',
      help: 'A shorter interval sends more messages. If the interval exceeds the election timeout, followers start elections even though the leader is healthy.',
    },
    preVote: {
      kind: 'flag',
      default: false,
      label: 'PreVote',
      help: 'A server checks that it could win before it starts an election, which adds one round trip. Without PreVote, a server that was removed from the cluster can force the leader to step down.',
    },
    checkQuorum: {
      kind: 'flag',
      default: false,
      label: 'CheckQuorum',
      help: 'A leader steps down if it stops hearing from a majority. In addition, a server refuses to vote if it has heard from the leader within the minimum election timeout.',
    },
    readMode: {
      kind: 'choice',
      default: 'log',
      choices: ['log', 'readIndex', 'lease', 'local'],
      choiceLabels: { log: 'through the log', readIndex: 'ReadIndex', lease: 'leader lease' },
      label: 'Read mode',
      help: 'Through the log: each read costs a log entry and a round trip. ReadIndex: each read costs a round trip. Leader lease: reads rely on accurate clocks. Local: reads cost nothing but may be stale.',
    },
    maxEntriesPerMessage: {
      kind: 'number',
      default: 64,
      min: 1,
      max: 64,
      label: 'Entries per AppendEntries',
      unit: 'entries',
      help: 'A follower that is further behind gets the next batch when it replies.',
    },
    ...raftSnapshotSettings,
  },
  safety: {
    'vote-once-per-term': {
      title: 'Vote at most once per term',
      why: 'Two candidates can each win a majority, so one term can have two leaders.',
      source: paper('§5.2'),
    },
    'vote-is-durable': {
      title: 'Write currentTerm and votedFor to disk before replying',
      why: 'A server that crashes forgets its vote and can vote again, so one term can have two leaders.',
      source: paper('§5.1, Figure 2'),
    },
    'log-is-durable': {
      title: 'Write entries to disk before acknowledging them',
      why: 'The servers that acknowledged an entry can crash and lose it, even if they form a majority.',
      source: paper('§5.5, Figure 2'),
    },
    'up-to-date-log-wins': {
      title: 'Vote only for a candidate whose log is at least as up to date as your own',
      why: 'A server that is missing committed entries can win the election and overwrite them on the other servers.',
      source: paper('§5.4.1'),
    },
    'majority-to-commit': {
      title: 'Commit an entry only after a majority has stored it',
      why: 'The next leader can overwrite an acknowledged entry that only the old leader stored.',
      source: paper('§5.3'),
    },
    'count-only-current-term': {
      title: 'Commit by counting replicas only for entries from the current term',
      why: 'An entry from an older term can be overwritten by a later leader even if a majority stores it (Figure 8).',
      source: paper('§5.4.2'),
    },
    'noop-on-election': {
      title: 'Append a no-op entry after winning an election',
      why: 'Entries from older terms stay uncommitted until a client writes again.',
      source: paper('§8'),
    },
    'step-down-on-higher-term': {
      title: 'Become a follower on seeing a higher term',
      why: 'An old leader adopts the new term without stepping down, so there can be two leaders in that term.',
      source: paper('§5.1'),
    },
    'consistency-check': {
      title: 'Accept entries only if the preceding entry matches',
      why: 'A follower that missed entries appends later entries in their place, so two logs differ at the same index.',
      source: paper('§5.3'),
    },
    'one-at-a-time': {
      title: 'Add or remove only one server at a time',
      why: 'A majority of the old configuration and a majority of the new one may not overlap, so one term can have two leaders.',
      source: 'Ongaro 2014, §4.1',
    },
    'apply-once': {
      title: 'Apply a retried operation only once',
      why: 'A client that gets no response retries, and its operation takes effect twice.',
      source: paper('§8; Ongaro 2014, §6.3'),
    },
    ...raftSnapshotSafetyRules,
  },
  sentences: {
    recovered: '{node} restarts and loads its state from disk: term {term}, log length {entries}.',

    // Elections
    electionStarted: '{node} has had no heartbeat for {silentMs} ms, so it starts an election for term {term}.',
    electionForced: '{node}’s election timer fires early, so it starts an election for term {term}.',
    preVoteStarted: '{node} has had no heartbeat for {silentMs} ms, so it starts a pre-vote for term {term}.',
    preVoteForced: '{node}’s election timer fires early, so it starts a pre-vote for term {term}.',
    preVoteWon: '{granted} of {size} servers would vote for {node}, so it starts an election for term {term}.',
    noMajority: '{node} times out with only {granted} of {size} votes in term {term}, so it tries again.',
    preVoteLost:
      '{refused} of {size} servers rejected {node}’s pre-vote for term {term}, so it does not start an election.',
    electionLost:
      '{refused} of {size} servers refused to vote for {node} in term {term}, so it cannot win and becomes a follower.',
    voteGranted:
      '{node} votes for {candidate} in term {term}: it has not voted for another server, and {candidate}’s log is at least as up to date as its own.',
    votedTwice: '{node} has already voted in term {term}, yet it votes for {candidate} as well.',
    votedForOlderLog:
      '{node} does not compare logs, so it votes for {candidate} in term {term} although {candidate}’s log is less up to date.',
    preVoteGranted: '{node} has had no recent heartbeat either, so it grants {candidate}’s pre-vote for term {term}.',
    oldTermRefused:
      '{candidate} requests a vote for term {asked}, but {node} is already in term {term} and rejects the request.',
    secondVoteRefused: '{node} has already voted for {vote} in term {term}, so it does not vote for {candidate}.',
    rivalRefused: '{node} has voted for itself in term {term}, so it does not vote for {candidate}.',
    olderLogRefused:
      '{node} does not vote for {candidate}, whose last entry (index {theirIndex}, term {theirTerm}) is less up to date than its own (index {index}, term {lastTerm}).',
    leaderAliveRefused:
      '{node} received a heartbeat from the leader {silentMs} ms ago, so it does not vote for {candidate}.',
    candidateIgnored:
      '{node} received a heartbeat from the leader {silentMs} ms ago, so it ignores {candidate}’s RequestVote.',
    leaderNotUnseated:
      '{node} is the leader of term {term}, and a majority responded to it {silentMs} ms ago, so it does not vote for {candidate}.',
    mayHaveHeardLeader:
      '{node} started only {silentMs} ms ago and may have received a heartbeat just before that, so it does not vote for {candidate}.',
    becameLeader: '{granted} of {size} servers voted for {node}, so it becomes the leader of term {term}.',
    newerTermSeen: '{node} sees a higher term ({term}) in a message from {from} and updates its current term.',
    steppedDown:
      '{node} sees a higher term ({term}) in a message from {from} and steps down as the leader of term {old}.',
    lostTouch: '{node} has not heard from a majority for {silentMs} ms, so it steps down as the leader of term {term}.',

    // Replication
    appended: '{node} appends {client}’s command “{what}” to its log as entry {index} in term {term}.',
    stored: '{node} receives AppendEntries from {leader} and stores {what}.',
    entriesRefused:
      '{node} has no entry at index {index} with term {term}, so it rejects the AppendEntries. {leader} has to {remedy}.',
    oldLeaderRefused: '{node} is already in term {term}, so it rejects {rpc} from {from}, the leader of term {old}.',
    secondLeaderRefused: '{node} rejects {rpc} from {from}, because both claim to be the leader of term {term}.',
    conflictErased:
      'Entry {index} has term {term} on {leader} but term {own} on {node}, so {node} deletes that entry and all later ones, {standing}.',
    committed:
      'Entry {index} is from the current term ({term}) and is stored on {copies} of {size} servers, so {node} commits all entries up to and including it.',
    committedOlder:
      'Entry {index} is stored on {copies} of {size} servers, so {node} commits it although it is from the older term {term}.',
    committedAlone:
      '{node} does not wait for a majority, so it commits entry {index}, which is stored on {copies} of {size} servers.',

    // Membership changes
    waitsToJoin:
      '{node} is a new server and is not in the cluster yet. It waits until a leader adds it to the configuration.',
    unseatedFromOutside:
      '{from} was removed from the cluster and gets no heartbeats, so it starts an election for term {term}. This forces {node} to step down as the leader of term {old}. PreVote prevents this disruption.',
    reconfigureAsked: 'An operator asks {node} to change the membership to {members}.',
    reconfigureRefused: '{node} is not the leader, so it cannot change the membership.',
    leaderMustStay:
      '{node} rejects the new configuration because it would remove {node} itself. Another server must become the leader first.',
    membersChanged:
      '{node} appends the new {size}-server configuration ({members}) as entry {index} and uses it immediately.',

    // Client requests
    redirected: '{node} is not the leader, so it redirects {client} to {leader}.',
    leaderUnknown: '{node} does not know of a leader, so it rejects {client}’s request.',
    answeredAgain: '{client} retries an operation that was already applied, so {node} returns the original response.',
    appliedOnce: 'Entry {index} is a retry of an operation by {client}, so {node} does not apply it again.',
    appliedAgain: 'Entry {index} is a retry of an operation by {client}, but {node} applies it a second time.',
    readHeld: 'Another leader may have been elected, so {node} delays {client}’s read until a majority responds.',
    readHeldForTerm: '{node} has not yet committed an entry in its current term {term}, so it delays {client}’s read.',
    readConfirmed:
      'A majority has confirmed that {node} is still the leader, so it serves {client}’s read at index {index}.',
    readUnderLease:
      'A majority responded to {node} {silentMs} ms ago, so its lease is still valid by its own clock. {node} serves {client}’s read.',
    readLocally: '{node} serves {client}’s read at index {index} without confirming that it is still the leader.',

    ...raftSnapshotNoteTemplates,
  },
})

export type RaftConfig = ProtocolConfigOf<typeof raftSpec>
export type RaftInputEvent = ProtocolEventOf<typeof raftSpec>
export type RaftEventOf<Type extends RaftInputEvent['type']> = Extract<RaftInputEvent, { readonly type: Type }>
export type RaftHandlerResult = HandlerResult<RaftServerState>

const EMPTY_DISK: PersistentState = { currentTerm: 0, votedFor: null, log: emptyChunkedList() }

function toPersistentState(disk: PersistentState | InitialRaftDisk): PersistentState {
  if (!('term' in disk)) return disk
  const log = toChunkedList(disk.log.map(initialDiskEntryToRaftEntry))
  return { currentTerm: disk.term, votedFor: disk.vote ?? null, log }
}

/** Returns the state from which a server applies the entries of `log`: that of its snapshot, or the empty state. */
export const getRaftStateAtSnapshot = (log: RaftLog): Pick<RaftServerState, 'commitIndex' | 'stateMachine'> => ({
  commitIndex: getLastIncludedIndex(log),
  stateMachine: log.snapshot?.stateMachine ?? EMPTY_KEY_VALUE_STORE,
})

export function initRaftServer(boot: Pick<NodeBootInfo, 'self' | 'members' | 'disk'>): RaftServerState {
  const { self, members: initialMembers, disk: stored } = boot
  const disk = stored === undefined ? EMPTY_DISK : toPersistentState(stored as PersistentState | InitialRaftDisk)
  const members = findLatestClusterConfig(disk.log, 1) ?? initialMembers
  return {
    self,
    members,
    initialMembers,
    selfIndex: members.indexOf(self),
    disk,
    currentTerm: disk.currentTerm,
    votedFor: disk.votedFor,
    log: disk.log,
    leader: null,
    lastHeardAt: null,
    startedAt: 0,
    steppedDownAt: 0,
    ...getRaftStateAtSnapshot(disk.log),
    votes: [],
    nextIndex: [],
    matchIndex: [],
    ackedSendTimes: [],
    pendingReads: [],
    targetMembers: [],
  }
}

/** Returns what a server must write to disk after the change `patch`, or `undefined` if there is nothing new. */
export function getRaftPersistentState(
  server: RaftServerState,
  patch: Partial<RaftServerState>,
  { rules }: RaftConfig,
): PersistentState | undefined {
  const { disk } = server
  if (patch.log === undefined && patch.currentTerm === undefined && patch.votedFor === undefined) return undefined
  const isVoteDurable = rules['vote-is-durable']
  const currentTerm = isVoteDurable ? (patch.currentTerm ?? server.currentTerm) : disk.currentTerm
  const vote = patch.votedFor === undefined ? server.votedFor : patch.votedFor
  const votedFor = isVoteDurable ? vote : disk.votedFor
  const log = rules['log-is-durable'] ? (patch.log ?? server.log) : disk.log
  const isUnchanged = currentTerm === disk.currentTerm && votedFor === disk.votedFor && log === disk.log
  return isUnchanged ? undefined : { currentTerm, votedFor, log }
}
