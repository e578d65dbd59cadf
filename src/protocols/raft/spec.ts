import {
  defineSpec,
  message,
  type ConfigOf,
  type EventOf,
  type MessageLabel,
  type MessageOf,
  type Micros,
  type NoteNameOf,
} from '#kit'
import { formatWrite, type Entry, type Snapshot } from './log.ts'

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Rpc = MessageOf<typeof spec>
export type On<Type = string> = EventOf<typeof spec, Type>

export const WITH_SNAPSHOTS = { compaction: ['snapshots'] } as const
const paper = (section: string) => `Ongaro & Ousterhout 2014, ${section}`
const section7 = { source: paper('§7'), only: WITH_SNAPSHOTS }

export const spec = defineSpec({
  // The RPCs of Figure 2. The paper's `candidateId` and `leaderId` are omitted, because every message has a sender.
  messages: {
    /** A pre-vote only asks whether the sender could win (thesis §9.6). Its `term` is the one that it would start. */
    requestVote: message<{ term: number; lastLogIndex: number; lastLogTerm: number; preVote: boolean }>(
      'RequestVote',
      ({ term, preVote }) => `${preVote ? 'PreVote' : 'RequestVote'}, term ${term}`,
    ),
    /**
     * `term` is the voter's term, except in a granted pre-vote, which echoes the request's term. `isStale` marks the
     * denial of an earlier term's request by a server whose vote in `term` the candidate may still get, or has already.
     */
    requestVoteReply: message<{ term: number; granted: boolean; preVote: boolean; isStale?: true }>(
      'RequestVote reply',
      ({ term, granted }) => `vote ${granted ? 'granted' : 'denied'}, term ${term}`,
    ),
    appendEntries: message<{
      term: number
      prevLogIndex: number
      prevLogTerm: number
      entries: readonly Entry[]
      leaderCommit: number
      /** The send time on the leader's clock. The reply echoes it, for CheckQuorum, ReadIndex and leases. */
      sentAt: Micros
    }>('AppendEntries', ({ term, entries }) => labelEntries(term, entries)),
    /** On success, `index` is the last one known to match the leader's log. On failure, the rejected `prevLogIndex`. */
    appendEntriesReply: message<{ term: number; success: boolean; index: number; sentAt: Micros }>(
      'AppendEntries reply',
      ({ term, success, index }) =>
        success ? { text: `success, index ${index}`, routine: true } : `rejected index ${index}, term ${term}`,
    ),
    /** Carries a whole snapshot, not the paper's chunks. The follower replies as to AppendEntries, like in etcd. */
    installSnapshot: message<{ term: number; snapshot: Snapshot; sentAt: Micros }>(
      'InstallSnapshot',
      ({ term, snapshot }) => `InstallSnapshot(1–${snapshot.lastIncludedIndex}), term ${term}`,
    ),
  },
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
      step: 1,
      label: 'Entries per AppendEntries',
      unit: 'entries',
      help: 'A follower that is further behind gets the next batch when it replies.',
    },
    compaction: {
      kind: 'choice',
      default: 'none',
      choices: ['none', 'snapshots'],
      label: 'Log compaction',
      isFixed: true,
    },
    snapshotEvery: {
      kind: 'number',
      default: 4,
      min: 1,
      max: 10_000,
      step: 1,
      label: 'Snapshot interval',
      unit: 'entries',
      help: 'With a shorter interval, logs stay shorter, but a slow follower needs a snapshot more often.',
      isFixed: true,
      only: WITH_SNAPSHOTS,
    },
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
      why: 'An entry from an older term can be overwritten by a later leader even if a majority stores it (Figure 8). This also needs the no-op rule off, or a follower that lacks more entries than fit in one message.',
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
    'snapshot-only-applied': {
      title: 'Discard only entries that have been applied',
      why: 'The snapshot replaces entries whose writes it does not contain.',
      ...section7,
    },
    'snapshot-has-sessions': {
      title: 'Include the client sessions in a snapshot',
      why: 'A server that loads the snapshot applies a retried operation a second time.',
      source: 'Ongaro 2014, chapter 5',
      only: WITH_SNAPSHOTS,
    },
    'ignore-stale-snapshots': {
      title: 'Ignore a snapshot that is not beyond the commit index',
      why: 'A delayed snapshot sets the state machine back.',
      source: 'etcd’s Raft library; compare Ongaro & Ousterhout 2014, Figure 13, step 6',
      only: WITH_SNAPSHOTS,
    },
    'keep-matching-suffix': {
      title: 'Keep the entries that follow a matching snapshot',
      why: 'A delayed snapshot deletes entries that the follower has acknowledged.',
      ...section7,
    },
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
      '{node} votes for {candidate} in term {term}: it has no record of another vote, and {candidate}’s log is at least as up to date as its own.',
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
    becameLeader: '{node} received {granted} of {size} votes, so it becomes the leader of term {term}.',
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
      'Entry {index} is from the current term ({term}) and is confirmed by {copies} of {size} servers, so {node} commits all entries up to and including it.',
    committedOlder:
      'Entry {index} is confirmed by {copies} of {size} servers, so {node} commits it although it is from the older term {term}.',
    committedAlone:
      '{node} does not wait for a majority, so it commits entry {index}, which is confirmed by {copies} of {size} servers.',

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

    // Log compaction
    snapshotTaken: '{node} has applied entry {applied}. It takes a snapshot and discards its log up to entry {index}.',
    snapshotSent:
      '{follower} needs entries that {node} has discarded, so {node} sends its snapshot up to entry {index}.',
    snapshotInstalled: '{node} installs the snapshot up to entry {index} and discards its entire log.',
    snapshotMatched:
      '{node} has entry {index} with the same term, so it installs the snapshot and keeps any later entries.',
    snapshotIgnored: '{node} has already applied entry {index}, so it ignores the snapshot.',
    snapshotRecovered:
      '{node} restarts and loads its state from disk: term {term}, snapshot up to entry {index}, last index {last}.',
  },
})

function labelEntries(term: number, entries: readonly Entry[]): MessageLabel {
  if (entries.length === 0) return { text: `heartbeat, term ${term}`, routine: true }

  const carries = entries.flatMap(({ command }) => command?.id ?? [])
  return { text: `AppendEntries(${formatEntries(entries)}), term ${term}`, routine: false, carries }
}

function formatEntries(entries: readonly Entry[]): string {
  const [first] = entries
  if (entries.length > 1 || !first) return `${entries.length} entries`

  const { command, members } = first
  if (members) return `${members.length} members`
  if (!command) return 'no-op'
  return command.op === 'read' ? `read ${command.key}` : formatWrite(command)
}
