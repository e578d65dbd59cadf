import type {
  PseudocodeLineEvaluation,
  Pseudocode,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { countQuorumVotes, highestReachedByMajority, majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { RaftConfig, RaftInputEvent, RaftEventOf, RaftRpc, RaftServerState } from './definitions.ts'
import {
  formatRaftCommand,
  getLastIncludedIndex,
  getRaftEntry,
  getTermAtLogIndex,
  isCandidateLogUpToDate,
} from './log.ts'
import { getEntryEvenIfCompacted } from './compacted-entry-history.ts'
import { hasHigherTerm } from './rules/all-servers.ts'

/** Follows Figure 2 of the Raft paper. The extensions are from Ongaro's thesis. */
const text = `
# Terms
first, on any message with a higher term          @ eval:higherTerm
  currentTerm := term, votedFor := null
  become follower                                 @ !in:follower to:follower rule:step-down-on-higher-term

# Leader election
on election timeout                               @ do:startElection eval:electionCause
  become candidate, currentTerm += 1              @ eval:newTerm
  vote for self, reset the election timer
  send RequestVote to all other servers           @ send:requestVote
on RequestVote, grant the vote if                 @ on:requestVote send:requestVoteReply eval:isRealVote
  term ≥ currentTerm                              @ eval:termIsCurrent
  and votedFor is null or the candidate           @ !note:oldTermRefused eval:voteIsFree rule:vote-once-per-term
  and its log is at least as up to date           @ !note:oldTermRefused eval:logIsUpToDate rule:up-to-date-log-wins
  then votedFor := the candidate, reset the election timer   @ eval:voteGranted
  otherwise refuse                                @ eval:voteRefused
as candidate, count each vote                     @ in:candidate do:handleRequestVoteReply | do:becomeLeader
  if a majority has granted its vote              @ eval:hasMajority
    become leader; for each follower, nextIndex := last index + 1, matchIndex := 0
    append a no-op entry                          @ rule:noop-on-election
    send AppendEntries to all                     @ send:appendEntries
  if it cannot win, become follower (the paper waits for the timeout)   @ do:abandonElection

# Log replication
on a client request                               @ on:request
  if not leader, redirect the client              @ do:redirectToLeader
  if already applied, repeat the response         @ note:answeredAgain rule:apply-once
  append to the log, send AppendEntries           @ note:appended eval:appended
on heartbeat timeout, as leader                   @ do:sendRaftHeartbeats routine
  send each follower AppendEntries with the entries from its nextIndex on   @ send:appendEntries routine
on AppendEntries                                  @ on:appendEntries routine
  if term < currentTerm, reject                   @ note:oldLeaderRefused eval:staleLeader
  if also leader of this term, reject             @ note:secondLeaderRefused
  become follower, reset the election timer       @ timer:election routine
  if log[prevLogIndex] has prevLogTerm            @ timer:election eval:previousEntry routine rule:consistency-check
    delete a conflicting entry and all after it   @ note:conflictErased
    append the new entries                        @ note:stored eval:stored
    raise commitIndex to min(leaderCommit, index of the last new entry)   @ eval:followerCommit
  otherwise reject                                @ note:entriesRefused
on an AppendEntries reply, as leader              @ on:appendEntriesReply do:handleAppendEntriesReply routine
  on success, raise matchIndex and nextIndex      @ eval:matched
  on rejection, decrement nextIndex, retry        @ eval:backedUp
as leader, commit the highest N where             @ eval:hasCommitCandidate
  a majority has matchIndex ≥ N                   @ eval:majorityStores rule:majority-to-commit
  and log[N].term = currentTerm                   @ eval:entryIsCurrent rule:count-only-current-term
  then commitIndex := N                           @ eval:committed

# Snapshots
every snapshotEvery entries                       @ note:snapshotTaken only:compaction=snapshots
  wait until they are applied                     @ eval:appliedIndex rule:snapshot-only-applied
  save the store, the configuration, lastIncludedIndex and lastIncludedTerm   @ eval:snapshotTaken
  save the client sessions                        @ rule:snapshot-has-sessions
  discard the log up to lastIncludedIndex
as leader, if log[nextIndex] is discarded         @ eval:probed only:compaction=snapshots routine
  send a heartbeat instead, with prevLogIndex := lastIncludedIndex
as leader, if a follower rejects a prevLogIndex ≤ lastIncludedIndex   @ note:snapshotSent eval:rejectedIndex only:compaction=snapshots
  send InstallSnapshot
on InstallSnapshot                                @ on:installSnapshot only:compaction=snapshots
  if term < currentTerm, or if also leader of this term, reject   @ note:oldLeaderRefused | note:secondLeaderRefused
  become follower, reset the election timer       @ timer:election
  if lastIncludedIndex > commitIndex              @ timer:election eval:snapshotIsNew rule:ignore-stale-snapshots
    if log[lastIncludedIndex] has lastIncludedTerm, keep the later entries   @ eval:snapshotMatches rule:keep-matching-suffix
    otherwise discard the entire log              @ note:snapshotInstalled
    load the snapshot, commitIndex := lastIncludedIndex   @ eval:snapshotLoaded
  reply success, as to AppendEntries              @ timer:election

# State machine and disk
when commitIndex rises                            @ eval:hasCommitted
  apply the new entries in order
  skip a retried command                          @ note:appliedOnce rule:apply-once
  as leader, respond to the client                @ send:response
before sending, write to disk                     @ set:disk routine
  currentTerm and votedFor                        @ eval:savedVote routine rule:vote-is-durable
  the log                                         @ eval:savedLog routine rule:log-is-durable
on start, load them from disk                     @ do:startRaftServer eval:loaded

## PreVote and CheckQuorum
on election timeout, first ask who would vote     @ do:startPreVote only:preVote
on PreVote, grant it if no leader is active, the term is higher and the log is up to date   @ on:requestVote eval:preVoteAnswer only:preVote
on a PreVote reply                                @ in:preCandidate do:handleRequestVoteReply only:preVote
  with a majority, start the election             @ do:notePreVoteWon
  if a majority is out of reach, become follower  @ do:abandonPreVote
as leader, step down if no majority responds      @ if:hasLostQuorum only:checkQuorum
ignore RequestVote while a leader is active       @ on:requestVote !send:requestVoteReply only:checkQuorum
ignore RequestVote while a leader is active       @ on:requestVote !send:requestVoteReply only:!checkQuorum only:readMode=lease

## Reads that bypass the log
on a read, respond from the local state           @ note:readLocally only:readMode=local
on a read, wait until this leader has committed in its term and is confirmed   @ note:readHeld | note:readHeldForTerm only:readMode=readIndex,lease
respond once a majority has confirmed the leader  @ note:readConfirmed only:readMode=readIndex,lease
respond at once while the lease is valid          @ note:readUnderLease only:readMode=lease

## Membership changes
on a membership request, or its next step         @ on:op | note:membersChanged
  reject it if not leader, or if it removes the leader   @ note:reconfigureRefused | note:leaderMustStay
  append the new configuration, use it at once    @ note:membersChanged
    change one server per committed entry         @ rule:one-at-a-time
a server outside the configuration starts no election   @ do:waitToJoinCluster routine
`

type Step<Type extends RaftInputEvent['type'] = RaftInputEvent['type']> = PseudocodeHandledEvent<
  RaftServerState,
  RaftEventOf<Type>
>

const formatLastEntry = (index: number, term: number): string =>
  index === 0 ? 'empty log' : `last term ${term}, index ${index}`

/** Returns the server's vote in the request's term. A higher term has cleared the vote. */
const getVote = ({ before, event }: Step<'requestVote'>) =>
  event.message.term > before.currentTerm ? null : before.votedFor

const isVoteFree = (step: Step<'requestVote'>): boolean => [null, step.event.from].includes(getVote(step))

const isVoteGranted = ({ effects }: Step): boolean =>
  effects.some(
    (effect) => effect.type === 'send' && 'granted' in effect.params.message && effect.params.message.granted,
  )

/** Returns the highest index that is stored on enough servers to be committed. */
const getReplicatedIndex = ({ after, event }: Step): number =>
  event.config.rules['majority-to-commit'] ? highestReachedByMajority(after.matchIndex) : after.log.length

/** Returns the uncommitted index that the leader considers in this step (N in Figure 2), if there is one. */
function getCommitCandidate(step: Step): number | undefined {
  const { before, after, event, has } = step
  if (after.matchIndex.length === 0 || !has('set:matchIndex')) return undefined
  const acknowledged = event.type === 'appendEntriesReply' ? event.message.index : 0
  return [getReplicatedIndex(step), acknowledged].find((index) => index > before.commitIndex)
}

/** Returns the old and the new value of a leader's per-follower variable, for the sender of a reply. */
function getProgress({ before, after, event }: Step<'appendEntriesReply'>, name: 'nextIndex' | 'matchIndex') {
  const read = (server: RaftServerState) => server[name][server.members.indexOf(event.from)]
  return [read(before) ?? 0, read(after) ?? read(before) ?? 0] as const
}

const describeCommit = ({ before, after }: Step): PseudocodeLineEvaluation =>
  after.commitIndex > before.commitIndex && `commitIndex goes from ${before.commitIndex} to ${after.commitIndex}`

const electionEvaluators = {
  electionCause: ({ has }: Step) => !has('do:notePreVoteWon') || 'and only after winning the pre-vote',
  newTerm: ({ before, after }: Step) => `currentTerm goes from ${before.currentTerm} to ${after.currentTerm}`,
  isRealVote: ({ event }: Step<'requestVote'>) => !event.message.preVote,
  termIsCurrent: ({ after, event: { message } }: Step<'requestVote'>): PseudocodeLineEvaluation => [
    message.term >= after.currentTerm,
    `term is ${message.term}, currentTerm is ${after.currentTerm}`,
  ],
  voteIsFree: (step: Step<'requestVote'>): PseudocodeLineEvaluation => [
    isVoteFree(step),
    `votedFor is ${getVote(step) ?? 'null'}, the candidate is ${step.event.from}`,
  ],
  logIsUpToDate(step: Step<'requestVote'>): PseudocodeLineEvaluation {
    const { before, event, node } = step
    if (event.config.rules['vote-once-per-term'] && !isVoteFree(step)) return undefined
    const { lastLogIndex, lastLogTerm } = event.message
    const own = formatLastEntry(before.log.length, getTermAtLogIndex(before.log, before.log.length))
    const values = `${event.from}: ${formatLastEntry(lastLogIndex, lastLogTerm)}; ${node}: ${own}`
    return [isCandidateLogUpToDate(before.log, lastLogTerm, lastLogIndex), values]
  },
  voteGranted: isVoteGranted,
  voteRefused: (step: Step) => !isVoteGranted(step),
  hasMajority({ before, after, effects }: Step): PseudocodeLineEvaluation {
    const won = effects.find((effect) => effect.type === 'note' && effect.params.note === 'becameLeader')
    const votes = after.votes.length > 0 ? after.votes : before.votes
    const granted = won?.type === 'note' ? won.params.values?.['granted'] : countQuorumVotes(votes, true)
    const { length } = after.members
    return [won !== undefined, `votes: ${granted} of ${length}; a majority is ${majorityOf(length)}`]
  },
  preVoteAnswer: (step: Step<'requestVote'>): PseudocodeLineEvaluation =>
    step.event.message.preVote && `${step.event.from}’s pre-vote is ${isVoteGranted(step) ? 'granted' : 'refused'}`,
}

const replicationEvaluators = {
  appended({ after: { log, currentTerm } }: Step) {
    const command = getRaftEntry(log, log.length)?.command
    return command ? `entry ${log.length}, term ${currentTerm}: ${formatRaftCommand(command)}` : true
  },
  staleLeader: ({ after, event }: Step<'appendEntries'>) => `${event.message.term} < ${after.currentTerm}`,
  previousEntry({ before: { log }, event: { message }, has }: Step<'appendEntries'>): PseudocodeLineEvaluation {
    const { prevLogIndex: index, prevLogTerm } = message
    if (index === 0) return [true, 'prevLogIndex is 0, so no entry has to match']
    if (index < getLastIncludedIndex(log))
      return [true, `entry ${index} is in the snapshot, so it is committed and matches`]
    const found = index > log.length ? 'does not exist' : `has term ${getTermAtLogIndex(log, index)}`
    return [!has('note:entriesRefused'), `log[${index}] ${found}, prevLogTerm is ${prevLogTerm}`]
  },
  stored: ({ after }: Step) => `the log now ends at index ${after.log.length}`,
  followerCommit: describeCommit,
  matched(step: Step<'appendEntriesReply'>) {
    const [from, to] = getProgress(step, 'matchIndex')
    return to > from && `matchIndex[${step.event.from}] goes from ${from} to ${to}`
  },
  backedUp(step: Step<'appendEntriesReply'>) {
    const [from, to] = getProgress(step, 'nextIndex')
    return to < from && `nextIndex[${step.event.from}] goes from ${from} to ${to}`
  },
  hasCommitCandidate: (step: Step) => getCommitCandidate(step) !== undefined,
  majorityStores(step: Step): PseudocodeLineEvaluation {
    const index = getCommitCandidate(step) ?? 0
    const { members, matchIndex } = step.after
    const holders = members.filter((_, member) => (matchIndex[member] ?? 0) >= index)
    const names = holders.length > 5 ? '' : `${holders.join(', ')}: `
    return [index <= getReplicatedIndex(step), `N = ${index} is on ${names}${holders.length} of ${members.length}`]
  },
  entryIsCurrent(step: Step): PseudocodeLineEvaluation {
    const index = getCommitCandidate(step) ?? 0
    if (index > getReplicatedIndex(step)) return undefined
    const { log, currentTerm } = step.after
    const term = getEntryEvenIfCompacted(log, index)?.term ?? 0
    return [term === currentTerm, `log[${index}].term is ${term}, currentTerm is ${currentTerm}`]
  },
  committed: describeCommit,
}

const snapshotEvaluators = {
  appliedIndex: ({ after }: Step) => `the last applied entry is ${after.commitIndex}`,
  snapshotTaken: ({ after: { log } }: Step) =>
    `lastIncludedIndex ${getLastIncludedIndex(log)}, lastIncludedTerm ${log.snapshot?.lastIncludedTerm}`,
  probed(step: Step) {
    const { members, nextIndex } = step.after
    const last = getLastIncludedIndex(step.before.log)
    const followers = getMessagesSentInStep(step, 'appendEntries').flatMap(({ to }) => {
      const next = nextIndex[members.indexOf(to)] ?? Infinity
      return next <= last ? `nextIndex[${to}] is ${next}` : []
    })
    return followers.length > 0 && `${followers.join(', ')}, lastIncludedIndex is ${last}`
  },
  rejectedIndex: ({ before, event }: Step<'appendEntriesReply'>) =>
    `${event.from} rejected ${event.message.index}, lastIncludedIndex is ${getLastIncludedIndex(before.log)}`,
  snapshotIsNew({ before: { commitIndex }, event }: Step<'installSnapshot'>): PseudocodeLineEvaluation {
    const index = event.message.snapshot.lastIncludedIndex
    return [index > commitIndex, `lastIncludedIndex is ${index}, commitIndex is ${commitIndex}`]
  },
  snapshotMatches({ before: { log }, event, has }: Step<'installSnapshot'>): PseudocodeLineEvaluation {
    const { lastIncludedIndex: index, lastIncludedTerm } = event.message.snapshot
    const term = getTermAtLogIndex(log, index)
    const found = term === 0 ? 'does not exist' : `has term ${term}`
    return [has('note:snapshotMatched'), `log[${index}] ${found}, lastIncludedTerm is ${lastIncludedTerm}`]
  },
  snapshotLoaded: ({ before, after, has }: Step) =>
    has('set:log') && `commitIndex goes from ${before.commitIndex} to ${after.commitIndex}`,
}

const allServerEvaluators = {
  higherTerm: ({ before, event }: Step<RaftRpc['type']>) =>
    event.message?.term !== undefined &&
    hasHigherTerm(before, event) &&
    `${event.message.term} > currentTerm ${before.currentTerm}`,
  hasCommitted: ({ before, after, has }: Step) => after.commitIndex > before.commitIndex && !has('on:installSnapshot'),
  savedVote: ({ before: { disk }, after }: Step) =>
    disk.currentTerm !== after.disk.currentTerm || disk.votedFor !== after.disk.votedFor,
  savedLog: ({ before, after }: Step) => before.disk.log !== after.disk.log,
  loaded: ({ after: { currentTerm, votedFor, log } }: Step) =>
    `currentTerm ${currentTerm}, votedFor ${votedFor ?? 'null'}, ${log.snapshot ? `lastIncludedIndex ${getLastIncludedIndex(log)}, last index` : 'log length'} ${log.length}`,
}

export const pseudocode: Pseudocode = {
  model: ({ readMode }: RaftConfig) => ({
    timing: readMode === 'lease' ? 'partially synchronous; leases need bounded clock drift' : 'partially synchronous',
    links: 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery; progress needs a majority',
  }),
  text,
  evaluators: { ...electionEvaluators, ...replicationEvaluators, ...snapshotEvaluators, ...allServerEvaluators },
}
