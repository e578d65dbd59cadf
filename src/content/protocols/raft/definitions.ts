import { emptyChunkedList, toChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeBootInfo, Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { Vote } from '../../../core/protocol-kit/quorum.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'
import { initialDiskEntryToRaftEntry, type InitialRaftDisk } from './initial-disk-schema.ts'
import { findLatestClusterConfig } from './log.ts'
import type { RaftEntry, RaftLog } from './log.ts'
import { EMPTY_KEY_VALUE_STORE } from './key-value-state-machine.ts'
import type { RaftKeyValueStore } from './key-value-state-machine.ts'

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
  /** Also serves as `lastApplied`, because entries are applied as soon as they are committed. */
  readonly commitIndex: number
  readonly stateMachine: RaftKeyValueStore
  /** The leader of `currentTerm`, if known. */
  readonly leader: NodeId | null
  /** The local time of the last message from a leader. A restart conservatively counts as such a message. */
  readonly lastHeardAt: Micros | null
  /** The local time of the last boot. Like `steppedDownAt`, used only in notes. */
  readonly startedAt: Micros
  readonly steppedDownAt: Micros

  // Volatile state on candidates and pre-candidates
  readonly votes: readonly Vote[]

  // Volatile state on leaders, reinitialized after election
  /** For each server, the index of the next log entry to send to it. */
  readonly nextIndex: readonly number[]
  /** For each server, the index of the highest log entry known to be replicated on it. */
  readonly matchIndex: readonly number[]
  /** For each server, the send time (on the leader's clock) of the latest AppendEntries that it responded to. */
  readonly ackedSendTimes: readonly Micros[]
  readonly pendingReads: readonly PendingLeaderRead[]
  /** The configuration that an operator requested. Empty unless a membership change is in progress. */
  readonly targetMembers: readonly NodeId[]
}

/** A read that waits until the leader has confirmed its leadership. */
export interface PendingLeaderRead {
  readonly client: NodeId
  readonly id: string
  readonly key: string
  /** The arrival time on the leader's clock. */
  readonly receivedAt: Micros
}

/** Each RPC is a request and a reply. The paper's `candidateId` and `leaderId` are the message's sender, `from`. */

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

export type RaftRpc = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply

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
      label: 'election timeout',
      unit: 'ms',
      costs: 'Longer: a dead leader is noticed later. Narrower: more servers time out together and split the vote.',
    },
    heartbeatMs: {
      kind: 'number',
      default: 50,
      min: 1,
      max: 10_000,
      label: 'heartbeat every',
      unit: 'ms',
      costs: 'Shorter: more messages. Longer than the election timeout: followers give up on a healthy leader.',
    },
    preVote: {
      kind: 'flag',
      default: false,
      label: 'pre-vote: ask before standing for election',
      costs:
        'Every election takes one more round trip. Without it, a server that was removed from the members can unseat the leader.',
    },
    checkQuorum: {
      kind: 'flag',
      default: false,
      label: 'a leader without a majority steps down',
      costs: 'A server that heard from a leader within the shortest election timeout does not vote.',
    },
    readMode: {
      kind: 'choice',
      default: 'log',
      choices: ['log', 'readIndex', 'lease', 'local'],
      label: 'how a leader answers reads',
      costs:
        'log: an entry and a round trip for each read. readIndex: a round trip. lease: trust in clocks. local: nothing, but reads may be stale.',
    },
  },
  safety: {
    'vote-once-per-term': {
      title: 'Vote at most once per term',
      why: 'Two candidates can both win a majority, and one term has two leaders.',
      source: paper('§5.2'),
    },
    'vote-is-durable': {
      title: 'Term and vote are on disk before the answer leaves',
      why: 'A server that crashes forgets its vote and can vote again, so one term can get two leaders.',
      source: paper('§5.1, Figure 2'),
    },
    'log-is-durable': {
      title: 'Entries are on disk before they are acknowledged',
      why: 'A majority that acknowledged an entry can crash and come back without it.',
      source: paper('§5.5, Figure 2'),
    },
    'up-to-date-log-wins': {
      title: 'Vote only for a log at least as up-to-date as your own',
      why: 'A server that lacks committed entries can win and make the others erase them.',
      source: paper('§5.4.1'),
    },
    'majority-to-commit': {
      title: 'An entry is committed only once a majority stores it',
      why: 'What a leader acknowledged on its own can be erased by the next leader.',
      source: paper('§5.3'),
    },
    'count-only-current-term': {
      title: 'Only entries of the current term are committed by counting replicas',
      why: 'An older entry on a majority can still be overwritten by a later leader (Figure 8).',
      source: paper('§5.4.2'),
    },
    'noop-on-election': {
      title: 'A new leader first appends a no-op entry',
      why: 'Entries of older terms stay uncommitted until a client writes again.',
      source: paper('§8'),
    },
    'step-down-on-higher-term': {
      title: 'A server that sees a higher term becomes a follower',
      why: 'An old leader takes the new term’s number, goes on leading, and one term has two leaders.',
      source: paper('§5.1'),
    },
    'consistency-check': {
      title: 'Accept entries only if the entry before them matches',
      why: 'A follower that missed entries appends later ones in their place, and two logs differ at the same index.',
      source: paper('§5.3'),
    },
    'one-at-a-time': {
      title: 'Change the members one at a time',
      why: 'With several at once, a majority of the old list and one of the new need not share a server, and one term can have two leaders.',
      source: 'Ongaro 2014, §4.1',
    },
    'apply-once': {
      title: 'Apply a retried operation only once',
      why: 'A client that did not hear the answer asks again, and its operation takes effect twice.',
      source: paper('§8; Ongaro 2014, §6.3'),
    },
  },
  sentences: {
    recovered: '{node} starts again with what its disk kept: term {term} and {entries} entries.',

    // Elections
    electionStarted: '{node} did not hear from a leader for {silentMs} ms, so it asks for votes in term {term}.',
    electionForced: 'The election timer of {node} ran out early, so it asks for votes in term {term}.',
    preVoteStarted:
      '{node} did not hear from a leader for {silentMs} ms, so it first asks whether it could win term {term}.',
    preVoteForced: 'The election timer of {node} ran out early, so it first asks whether it could win term {term}.',
    preVoteWon: '{granted} of {size} would vote for {node}, so it asks for votes in term {term}.',
    noMajority: '{node} has only {granted} of {size} votes in term {term} when its time is up, so it tries again.',
    preVoteLost: '{refused} of {size} would not vote for {node} in term {term}, so it does not stand for election.',
    electionLost: '{refused} of {size} refused {node} in term {term}, so it cannot win and waits.',
    voteGranted:
      '{node} has voted for nobody else in term {term}, and the log of {candidate} is at least as up-to-date as its own, so it votes for {candidate}.',
    votedTwice: '{node} has already voted in term {term}, yet it votes for {candidate} as well.',
    votedForOlderLog: '{node} does not compare logs, so it votes for {candidate} in term {term}, whose log is older.',
    preVoteGranted: '{node} hears no leader either, so it would vote for {candidate} in term {term}.',
    oldTermRefused: '{candidate} asks for votes in term {asked}, but {node} is in term {term} already, so it refuses.',
    secondVoteRefused: '{node} has already voted for {vote} in term {term}, so it refuses {candidate}.',
    rivalRefused: '{node} has voted for itself in term {term}, so it refuses {candidate}.',
    olderLogRefused:
      'The log of {candidate} ends at entry {theirIndex} of term {theirTerm}, older than entry {index} of term {lastTerm}, so {node} does not vote for it.',
    leaderAliveRefused: '{node} heard from the leader {silentMs} ms ago, so it does not vote for {candidate}.',
    candidateIgnored:
      '{node} heard from the leader {silentMs} ms ago, so it ignores {candidate}, which asks for votes.',
    leaderNotUnseated:
      '{node} leads term {term} itself and a majority answered it {silentMs} ms ago, so it does not vote for {candidate}.',
    mayHaveHeardLeader:
      '{node} has been up for only {silentMs} ms and may have heard from a leader just before, so it does not vote for {candidate}.',
    becameLeader: '{granted} of {size} voted for {node}, so it leads term {term}.',
    newerTermSeen: '{from} speaks in term {term}, so {node} enters it too.',
    steppedDown: '{from} speaks in the newer term {term}, so {node} stops leading term {old}.',
    lostTouch: '{node} has not heard from a majority for {silentMs} ms, so it stops leading term {term}.',

    // Replication
    appended: '{client} asks to {what}, so {node} writes it to its log as entry {index} of term {term}.',
    stored: '{leader} sent what {node} lacked, so {node} stores {what}.',
    entriesRefused:
      '{node} has no entry {index} of term {term} to continue from, so it refuses: {leader} has to go back by one entry.',
    oldLeaderRefused: '{from} speaks as the leader of term {old}, but {node} is in term {term}, so it refuses.',
    secondLeaderRefused: '{from} speaks as the leader of term {term}, which {node} leads itself, so it refuses.',
    conflictErased:
      'Entry {index} of {leader} is of term {term}, not of term {own}, so {node} erases its entries from {index} on, {standing}.',
    committed:
      '{copies} of {size} store entry {index} of the present term {term}, so {node} commits everything up to it.',
    committedOlder:
      '{copies} of {size} store entry {index} of the older term {term}, so {node} counts it as committed.',
    committedAlone:
      '{node} waits for nobody, so it counts its own entry {index} as committed with {copies} of {size} copies.',

    // Membership changes
    waitsToJoin:
      '{node} is a new machine and belongs to no cluster yet: it waits until a leader names it in the list of members.',
    unseatedFromOutside:
      '{from} is no member any more, so it gets no heartbeats and asks for votes in the newer term {term}: {node} stops leading term {old}. Servers that ask before they stand for election prevent this.',
    reconfigureAsked: 'An operator asks {node} for these members: {members}.',
    reconfigureRefused: '{node} does not lead, so it cannot change the members.',
    leaderMustStay: 'The list lacks {node}, which leads, so nothing changes: another server has to lead first.',
    membersChanged:
      '{node} writes the new list of {size} members to its log as entry {index}, and uses it at once: {members}.',

    // Client requests
    redirected: '{node} does not lead, so it sends {client} to {leader}.',
    leaderUnknown: '{node} knows no leader, so it sends {client} away.',
    answeredAgain: '{client} repeats an operation that was applied before, so {node} gives the same answer again.',
    appliedOnce: '{client} repeats an operation in entry {index}, so {node} does not apply it a second time.',
    appliedAgain: '{client} repeats an operation in entry {index}, and {node} applies it a second time.',
    readHeld: 'Another leader may have taken over, so {node} holds the read of {client} until a majority answers.',
    readHeldForTerm: '{node} has not committed an entry of its own term {term} yet, so it holds the read of {client}.',
    readConfirmed: 'A majority still follows {node}, so it answers the read of {client} as of entry {index}.',
    readUnderLease:
      'A majority answered {node} {silentMs} ms ago, so by its clock nobody else can lead yet, and {node} answers the read of {client}.',
    readLocally:
      '{node} believes that it leads and asks nobody, so it answers the read of {client} as of entry {index}.',
  },
})

export type Config = ProtocolConfigOf<typeof raftSpec>
export type Event = ProtocolEventOf<typeof raftSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<RaftServerState>

const EMPTY_DISK: PersistentState = { currentTerm: 0, votedFor: null, log: emptyChunkedList() }

function toPersistentState(disk: PersistentState | InitialRaftDisk): PersistentState {
  if (!('term' in disk)) return disk
  return {
    currentTerm: disk.term,
    votedFor: disk.vote ?? null,
    log: toChunkedList(disk.log.map(initialDiskEntryToRaftEntry)),
  }
}

export function initRaftServer({
  self,
  members: initialMembers,
  disk: stored,
}: Pick<NodeBootInfo, 'self' | 'members' | 'disk'>): RaftServerState {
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
    commitIndex: 0,
    stateMachine: EMPTY_KEY_VALUE_STORE,
    votes: [],
    nextIndex: [],
    matchIndex: [],
    ackedSendTimes: [],
    pendingReads: [],
    targetMembers: [],
  }
}

/** Returns the state to persist after `patch` under the enabled durability rules, or `undefined` if unchanged. */
export function getRaftPersistentState(
  server: RaftServerState,
  patch: Partial<RaftServerState>,
  { rules }: Config,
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
