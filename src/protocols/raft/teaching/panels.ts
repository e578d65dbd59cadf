import {
  defineMessageCards,
  getMessagesSentInStep,
  getNotesEmittedInStep,
  getServerRows,
  listLogIndexes,
  type LogMark,
  type MessageComplexity,
  type NodeId,
  type NodeState,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
  type TableColumn,
} from '#kit'
import { formatWrite, getLastIncludedIndex, getEntry, type Entry } from '../log.ts'
import type { State } from '../server.ts'
import type { Config, NoteName, On, Rpc } from '../spec.ts'

type Step<Type = string> = PseudocodeHandledEvent<State, On<Type>, NoteName>

const text = `
# Terms
first, on any message with a higher term          @ line:higherTerm code:adoptTerm
  currentTerm := term, votedFor := null
  become follower                                 @ !in:follower to:follower rule:step-down-on-higher-term

# Leader election
on election timeout                               @ do:startElection show:electionCause code:campaign
  become candidate, currentTerm += 1              @ show:newTerm
  vote for self, reset the election timer
  send RequestVote to all other servers           @ send:requestVote
on RequestVote, grant the vote if                 @ line:vote code:onRequestVote
  term ≥ currentTerm                              @ line:term
  and votedFor is null or the candidate           @ check:vote-once-per-term
  and its log is at least as up to date           @ check:up-to-date-log-wins code:isCandidateLogUpToDate
  then votedFor := the candidate, reset the election timer, reply yes   @ line:granted
  otherwise reply no                              @ line:refused
as candidate, count each vote of this term        @ in:candidate do:countVote | do:becomeLeader
  if a majority has granted its vote              @ line:majority code:hasMajority
    become leader; for each follower, nextIndex := last index + 1, matchIndex := 0 @ code:becomeLeader
    append a no-op entry                          @ rule:noop-on-election code:becomeLeader
    send AppendEntries to all                     @ send:appendEntries code:becomeLeader
  if it cannot win, become follower (the paper waits for the timeout)   @ do:abandonElection

# Log replication
on a client request                               @ on:request code:onRequest
  if not leader, redirect the client              @ do:redirect
  if already applied, repeat the response         @ note:answeredAgain rule:apply-once
  append to the log, send AppendEntries           @ note:appended show:appended
on heartbeat timeout, as leader                   @ do:sendHeartbeats routine
  send each follower AppendEntries with the entries from its nextIndex on   @ send:appendEntries routine code:sendEntries
on AppendEntries                                  @ on:appendEntries routine code:storeEntries
  if term < currentTerm, reject                   @ note:oldLeaderRefused show:staleLeader code:isFromCurrentLeader
  if also leader of this term, reject             @ note:secondLeaderRefused code:isFromCurrentLeader
  become follower, reset the election timer       @ timer:election routine
  if log[prevLogIndex] has prevLogTerm            @ check:consistency-check routine code:storeEntries
    delete a conflicting entry and all after it   @ note:conflictErased
    append the new entries                        @ note:stored show:stored
    raise commitIndex to min(leaderCommit, index of the last new entry)   @ line:applied show:commitIndex
    reply success                                 @ send:appendEntriesReply routine
  otherwise reject                                @ note:entriesRefused
on an AppendEntries reply, as leader              @ do:onAppendEntriesReply routine
  on success in this term, raise matchIndex and nextIndex   @ line:matched code:onEntriesStored
  on rejection in this term, decrement nextIndex, retry   @ line:backedUp code:onEntriesRejected
as leader, commit the highest N where             @ line:commit code:advanceCommitIndex
  a majority has matchIndex ≥ N                   @ check:majority-to-commit code:findIndexOnMajority
  and log[N].term = currentTerm                   @ check:count-only-current-term
  then commitIndex := N                           @ line:applied show:commitIndex

# Snapshots
every snapshotEvery entries                       @ note:snapshotTaken only:compaction=snapshots
  wait until they are applied                     @ rule:snapshot-only-applied show:lastApplied
  save the store, the configuration, lastIncludedIndex and lastIncludedTerm   @ show:snapshot
  save the client sessions                        @ rule:snapshot-has-sessions
  discard the log up to lastIncludedIndex
as leader, if log[nextIndex] is discarded         @ line:discarded show:discarded only:compaction=snapshots routine
  send a heartbeat instead, with prevLogIndex := lastIncludedIndex
as leader, if a follower rejects a prevLogIndex ≤ lastIncludedIndex   @ note:snapshotSent show:rejected only:compaction=snapshots
  send InstallSnapshot
on InstallSnapshot                                @ on:installSnapshot only:compaction=snapshots
  if term < currentTerm, or if also leader of this term, reject   @ note:oldLeaderRefused | note:secondLeaderRefused
  become follower, reset the election timer       @ timer:election
  if lastIncludedIndex > commitIndex              @ check:ignore-stale-snapshots
    if log[lastIncludedIndex] has lastIncludedTerm, keep the later entries   @ check:keep-matching-suffix
    otherwise discard the entire log              @ note:snapshotInstalled
    load the snapshot, commitIndex := lastIncludedIndex   @ set:log show:commitIndex
  reply success, as to AppendEntries              @ timer:election

# State machine and disk
when commitIndex rises                            @ line:applied code:applyEntries
  apply the new entries in order
  skip a retried command                          @ note:appliedOnce rule:apply-once
  as leader, respond to the client                @ send:response code:applyAndRespond
before sending, write to disk                     @ set:disk routine code:persist
  currentTerm and votedFor                        @ check:vote-is-durable routine
  the log                                         @ check:log-is-durable routine
on start, load them from disk                     @ do:start show:loaded code:loadDisk

## PreVote and CheckQuorum
on election timeout, first ask who would vote     @ do:startPreVote only:preVote
on PreVote, grant it if no leader is active, the term is higher and the log is up to date   @ line:preVote only:preVote code:onPreVote
on a PreVote reply                                @ in:preCandidate do:countVote only:preVote
  with a majority, start the election             @ do:notePreVoteWon
  if a majority is out of reach, become follower  @ do:abandonPreVote
as leader, step down if no majority responds      @ if:hasLostQuorum only:checkQuorum code:hasLostQuorum
ignore RequestVote while a leader is active       @ on:requestVote !send:requestVoteReply only:checkQuorum code:ignoresRequestVote
ignore RequestVote while a leader is active       @ on:requestVote !send:requestVoteReply only:!checkQuorum only:readMode=lease code:ignoresRequestVote

## Reads that bypass the log
on a read, respond from the local state           @ note:readLocally only:readMode=local code:onRead
on a read, wait until this leader has committed in its term and is confirmed   @ note:readHeld | note:readHeldForTerm only:readMode=readIndex,lease code:onRead
respond once a majority has confirmed the leader  @ note:readConfirmed only:readMode=readIndex,lease code:serveReads
respond at once while the lease is valid          @ note:readUnderLease only:readMode=lease code:onRead

## Membership changes
on a membership request, or its next step         @ on:op | note:membersChanged code:startMembershipChange
  reject it if not leader, or if it removes the leader   @ note:reconfigureRefused | note:leaderMustStay
  append the new configuration, use it at once    @ note:membersChanged
    change one server per committed entry         @ rule:one-at-a-time
a server outside the configuration starts no election   @ do:waitToJoin routine
`

/** Follows Figure 2 of the Raft paper. The extensions are from Ongaro's thesis. */
export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: ({ readMode }: Config) => ({
    timing:
      readMode === 'lease'
        ? 'partially synchronous; these leases have no margin, so clocks must not drift'
        : 'asynchronous for safety; partially synchronous for liveness',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; progress needs a majority',
  }),
  text,
  values: {
    electionCause: ({ has }: Step) => (has('do:notePreVoteWon') ? 'and only after winning the pre-vote' : undefined),
    newTerm: ({ before, after }: Step) => `currentTerm goes from ${before.currentTerm} to ${after.currentTerm}`,
    appended(step: Step) {
      const [note] = getNotesEmittedInStep(step, 'appended')
      return note && `entry ${note.index}, term ${note.term}: ${note.what}`
    },
    staleLeader: ({ event, after }: Step<'appendEntries'>) => `${event.message.term} < ${after.currentTerm}`,
    stored: ({ after }: Step) => `the log now ends at index ${after.log.length}`,
    commitIndex: ({ before, after }: Step) => `commitIndex goes from ${before.commitIndex} to ${after.commitIndex}`,
    lastApplied: ({ after }: Step) => `the last applied entry is ${after.commitIndex}`,
    snapshot: ({ after: { log } }: Step) =>
      `lastIncludedIndex ${getLastIncludedIndex(log)}, lastIncludedTerm ${log.snapshot?.lastIncludedTerm}`,
    discarded(step: Step) {
      const { members, nextIndex } = step.after
      const last = getLastIncludedIndex(step.before.log)

      const followers = getMessagesSentInStep(step, 'appendEntries').flatMap(({ to }) => {
        const next = nextIndex[members.indexOf(to)] ?? Infinity
        return next <= last ? `nextIndex[${to}] is ${next}` : []
      })

      return [...followers, `lastIncludedIndex is ${last}`].join(', ')
    },
    rejected: ({ before, event }: Step<'appendEntriesReply'>) =>
      `${event.from} rejected ${event.message.index}, lastIncludedIndex is ${getLastIncludedIndex(before.log)}`,
    loaded({ after: { currentTerm, votedFor, log } }: Step) {
      const size = log.snapshot ? `lastIncludedIndex ${getLastIncludedIndex(log)}, last index` : 'log length'
      return `currentTerm ${currentTerm}, votedFor ${votedFor ?? 'null'}, ${size} ${log.length}`
    },
  },
}

type Input = StateTableInput<State, Config>

/** The card of an AppendEntries message lists at most this many entries. */
const MAX_LISTED_ENTRIES = 4

function formatEntry({ command, members }: Entry): string {
  if (members) return `${members.length} members`
  if (!command) return 'no-op'
  if (command.op === 'read') return `read ${command.key}`

  // A cell is narrow, so `x = 7` becomes `x=7` and `append 7` becomes `+7`.
  return formatWrite(command).replace(' = ', '=').replace('append ', '+')
}

function getLogCell({ log, commitIndex, stateMachine }: State, index: number): StateTableCell | null {
  const entry = getEntry(log, index)
  if (!entry) return null

  const status = index <= commitIndex ? 'confirmed' : 'open'
  return {
    text: formatEntry(entry),
    detail: `term ${entry.term}`,
    epoch: entry.term,
    status: stateMachine.noEffectIndexes.includes(index) ? 'out' : status,
  }
}

function getSnapshotCell({ log: { snapshot } }: State): StateTableCell | null {
  if (!snapshot) return null
  return { text: `1–${snapshot.lastIncludedIndex}`, detail: `term ${snapshot.lastIncludedTerm}`, status: 'confirmed' }
}

const getLogColumn = (index: number): TableColumn<State> => [
  { label: String(index), isSeries: true },
  (state) => getLogCell(state, index),
]

type ProgressField = 'nextIndex' | 'matchIndex'

/** Returns what the leader has recorded about a follower. */
function getProgress(leader: NodeState<State> | undefined, field: ProgressField, follower: NodeId): number | undefined {
  if (!leader || leader.id === follower) return undefined
  return leader.context[field][leader.context.members.indexOf(follower)]
}

/** Returns the selected server if it is a leader, or else the leader with the highest term. */
function findLeader({ servers, selected }: Input): NodeState<State> | undefined {
  const leaders = servers
    .filter(({ leaf, up }) => leaf.path === 'leader' && up !== 'down')
    .toSorted((a, b) => b.context.currentTerm - a.context.currentTerm)
  return leaders.find(({ id }) => id === selected) ?? leaders[0]
}

/** A crashed server has lost its commitIndex, and only a leader keeps nextIndex. */
function getLogMarks({ id, up, context }: NodeState<State>, leader: NodeState<State> | undefined): readonly LogMark[] {
  const included = getLastIncludedIndex(context.log)
  const next = getProgress(leader, 'nextIndex', id)

  const marks: readonly LogMark[] = [
    { as: 'block', index: included, name: `snapshot 1–${included}` },
    { as: 'bar', index: up === 'down' ? 0 : context.commitIndex, name: 'commitIndex' },
    { as: 'arrow', index: next ?? 0, name: 'nextIndex' },
  ]
  return marks.filter(({ index }) => index > 0)
}

function getMessageCost({ servers: { length: n } }: Input, { formula }: Notation): MessageComplexity {
  const each = formula('n − 1', n - 1)
  const total = formula('2(n − 1)', 2 * (n - 1))

  return {
    per: 'per command',
    byType: { appendEntries: each, appendEntriesReply: each },
    total,
    footnote: `Between servers, with a stable leader, and without heartbeats or batching. A round of voting with one candidate also takes ${total}.`,
  }
}

export const stateTables: StateTableDefinition = {
  messageCost: getMessageCost,
  tables(input: Input) {
    const leader = findLeader(input)
    const marks = input.servers.map((server) => getLogMarks(server, leader))
    const indexes = listLogIndexes([
      ...input.servers.map(({ context }) => context.log.length),
      ...marks.flat().map(({ as, index }) => (as === 'arrow' ? index - 1 : index)),
    ])

    const getProgressColumn = (field: ProgressField): TableColumn<State> => [
      field,
      ({ self }) => String(getProgress(leader, field, self) ?? '–'),
    ]
    const { columns, rows } = getServerRows(input.servers, [
      ...(input.config.compaction === 'snapshots' ? [['snapshot', getSnapshotCell] as const] : []),
      ...indexes.map(getLogColumn),
      ['commitIndex', ({ commitIndex }, { up }) => (up === 'down' ? '–' : String(commitIndex))],
      getProgressColumn('nextIndex'),
      getProgressColumn('matchIndex'),
    ])

    const keeper = leader ? `The leader, ${leader.id},` : 'Only a leader'
    const footnote = `${keeper} keeps nextIndex and matchIndex.`
    return [
      {
        title: 'Logs',
        isLog: true,
        columns,
        rows: rows.map((row, i) => ({ ...row, marks: marks[i] ?? [] })),
        legend: { confirmed: 'committed', open: 'not known to be committed', out: 'no effect (e.g. a retry)' },
        footnote,
      },
    ]
  },
  messageFields: defineMessageCards<Rpc>({
    requestVote: ({ term, lastLogIndex, lastLogTerm, preVote }) => ({
      term,
      lastLogIndex,
      lastLogTerm,
      ...(preVote && { preVote }),
    }),
    requestVoteReply: ({ term, granted, preVote }) => ({ term, voteGranted: granted, ...(preVote && { preVote }) }),
    appendEntries({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
      const isLong = entries.length > MAX_LISTED_ENTRIES
      const summary = isLong ? `${entries.length} entries` : `[${entries.map(formatEntry).join(', ')}]`
      return { term, prevLogIndex, prevLogTerm, entries: summary, leaderCommit }
    },
    appendEntriesReply: ({ term, success, index }) => ({
      term,
      success,
      [success ? 'matchIndex' : 'prevLogIndex']: index,
    }),
    installSnapshot({ term, snapshot: { lastIncludedIndex, lastIncludedTerm, members, stateMachine } }) {
      const keys = Object.keys({ ...stateMachine.registers, ...stateMachine.lists }).length
      const sessions = Object.keys(stateMachine.sessions).length
      return { term, lastIncludedIndex, lastIncludedTerm, members: members.join(', '), keys, sessions }
    },
  }),
}
