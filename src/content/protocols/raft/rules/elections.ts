import type { EngineEffect } from '../../../../core/engine/protocol.ts'
import { countQuorumVotes, getMajorityVoteResult, indexOfMember } from '../../../../core/protocol-kit/quorum.ts'
import { isCandidateLogUpToDate, getTermAtLogIndex } from '../log.ts'
import { raftSpec } from '../definitions.ts'
import type { RaftHandlerResult, RaftInputEvent, RaftEventOf, RequestVote, RaftServerState } from '../definitions.ts'
import {
  resetElectionTimer,
  withHigherTermAdoption,
  hasRecentLeaderContact,
  shouldIgnoreRequestVote,
  getMsSinceLeaderContact,
} from './all-servers.ts'

/** This file implements RequestVote and the "Candidates" rules in Figure 2 of the Raft paper (§5.2). */

const { note, send, sendToOthers } = raftSpec

// RequestVote RPC: receiver implementation

export const handleRequestVote = withHigherTermAdoption((server, event: RaftEventOf<'requestVote'>) => {
  if (event.message.preVote) return handlePreVote(server, event)
  if (shouldIgnoreRequestVote(server, event)) return { effects: [noteLeaderContact(server, event, 'candidateIgnored')] }
  const { currentTerm, votedFor } = server
  const { from: candidateId, message, config } = event

  // 1. Reply false if term < currentTerm (§5.1).
  const isStaleTerm = message.term < currentTerm
  // 2. If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's log, grant vote (§5.2, §5.4).
  const hasVoted = config.rules['vote-once-per-term'] && votedFor !== null && votedFor !== candidateId
  const granted = !isStaleTerm && !hasVoted && !isCandidateLogBehind(server, event)

  const reply = send(candidateId, { type: 'requestVoteReply', term: currentTerm, granted, preVote: false })
  if (granted) {
    const isSecondVote = votedFor !== null && votedFor !== candidateId
    const isOlderLog = !isCandidateLogUpToDate(server.log, message.lastLogTerm, message.lastLogIndex)
    const noteId = isSecondVote ? 'votedTwice' : isOlderLog ? 'votedForOlderLog' : 'voteGranted'
    const voteNote = note(noteId, { candidate: candidateId, term: currentTerm })
    return { patch: { votedFor: candidateId }, effects: [resetElectionTimer(config), reply, voteNote] }
  }
  const noteRejection = isStaleTerm ? noteStaleTerm : hasVoted ? noteAlreadyVoted : noteOlderLog
  return { effects: [reply, noteRejection(server, event)] }
})

/** Replies whether the server would grant the vote, without changing its term or vote (thesis §9.6). */
function handlePreVote(server: RaftServerState, event: RaftEventOf<'requestVote'>): RaftHandlerResult {
  const { from, message } = event
  const rejection = checkPreVote(server, event)
  const term = rejection ? server.currentTerm : message.term
  const reply = send(from, { type: 'requestVoteReply', term, granted: rejection === null, preVote: true })
  return { effects: [reply, rejection ?? note('preVoteGranted', { candidate: from, term })] }
}

/** Returns a note that tells the user why a pre-vote (a trial election) is denied, or `null` if it is granted. */
function checkPreVote(server: RaftServerState, event: RaftEventOf<'requestVote'>): EngineEffect | null {
  if (hasRecentLeaderContact(server, event)) return noteLeaderContact(server, event, 'leaderAliveRefused')
  if (event.message.term <= server.currentTerm) return noteStaleTerm(server, event)
  return isCandidateLogBehind(server, event) ? noteOlderLog(server, event) : null
}

const isCandidateLogBehind = ({ log }: RaftServerState, { message, config }: RaftEventOf<'requestVote'>): boolean =>
  config.rules['up-to-date-log-wins'] && !isCandidateLogUpToDate(log, message.lastLogTerm, message.lastLogIndex)

/** Explains to the user that a vote was denied because a leader is, or may still be, active. */
function noteLeaderContact(
  server: RaftServerState,
  event: RaftEventOf<'requestVote'>,
  noteId: 'candidateIgnored' | 'leaderAliveRefused',
): EngineEffect {
  const values = { candidate: event.from, silentMs: getMsSinceLeaderContact(server, event) }
  if (server.ackedSendTimes.length > 0) return note('leaderNotUnseated', { ...values, term: server.currentTerm })
  return note(server.lastHeardAt === server.startedAt ? 'mayHaveHeardLeader' : noteId, values)
}

const noteStaleTerm = (
  { currentTerm: term }: RaftServerState,
  { from, message }: RaftEventOf<'requestVote'>,
): EngineEffect => note('oldTermRefused', { candidate: from, asked: message.term, term })

const noteAlreadyVoted = (
  { self, votedFor, currentTerm: term }: RaftServerState,
  { from: candidate }: RaftEventOf<'requestVote'>,
): EngineEffect =>
  votedFor === self
    ? note('rivalRefused', { candidate, term }, 'routine')
    : note('secondVoteRefused', { candidate, vote: votedFor ?? '', term })

function noteOlderLog({ log }: RaftServerState, { from, message }: RaftEventOf<'requestVote'>): EngineEffect {
  const { lastLogIndex: theirIndex, lastLogTerm: theirTerm } = message
  const own = { index: log.length, lastTerm: getTermAtLogIndex(log, log.length) }
  return note('olderLogRefused', { candidate: from, theirIndex, theirTerm, ...own })
}

// Candidates

/** "Increment currentTerm, vote for self, reset election timer, send RequestVote RPCs to all other servers" (§5.2). */
export function startElection(server: RaftServerState, event: RaftInputEvent): RaftHandlerResult {
  const currentTerm = server.currentTerm + 1
  return {
    patch: { currentTerm, votedFor: server.self, leader: null, votes: voteForSelf(server) },
    effects: campaign(server, event, false),
  }
}

/** Asks whether this server could win the next term, without incrementing its term (thesis §9.6). */
export const startPreVote = (server: RaftServerState, event: RaftInputEvent): RaftHandlerResult => ({
  patch: { votes: voteForSelf(server) },
  effects: campaign(server, event, true),
})

const voteForSelf = ({ members, selfIndex }: RaftServerState): RaftServerState['votes'] =>
  members.map((_, member) => (member === selfIndex ? true : null))

/** Resets the election timer and asks all other members for their vote in the next term. */
function campaign(server: RaftServerState, event: RaftInputEvent, preVote: boolean): EngineEffect[] {
  const { log } = server
  const term = server.currentTerm + 1
  const silentMs = getMsSinceLeaderContact(server, event)
  // A timer that fires before the minimum timeout was forced by an intervention.
  const reason =
    silentMs < event.config.electionTimeoutMs[0]
      ? note(preVote ? 'preVoteForced' : 'electionForced', { term })
      : note(preVote ? 'preVoteStarted' : 'electionStarted', { term, silentMs })
  const lastLogTerm = getTermAtLogIndex(log, log.length)
  const message: RequestVote = { type: 'requestVote', term, lastLogIndex: log.length, lastLogTerm, preVote }
  return [resetElectionTimer(event.config), reason, ...sendToOthers(server, message)]
}

export const isCurrentVoteReply = (
  { currentTerm }: RaftServerState,
  { message }: RaftEventOf<'requestVoteReply'>,
): boolean => !message.preVote && message.term === currentTerm

export const isCurrentPreVoteReply = (
  { currentTerm }: RaftServerState,
  { message }: RaftEventOf<'requestVoteReply'>,
): boolean => message.preVote && (!message.granted || message.term === currentTerm + 1)

/** Records a member's vote. A duplicated reply counts only once. */
export function handleRequestVoteReply(
  { votes, members }: RaftServerState,
  { from, message }: RaftEventOf<'requestVoteReply'>,
): RaftHandlerResult {
  const member = indexOfMember(members, from)
  return { patch: { votes: member >= 0 && member < votes.length ? votes.with(member, message.granted) : votes } }
}

/** "If votes received from majority of servers: become leader" (§5.2). */
export const hasMajority = ({ votes }: RaftServerState): boolean =>
  votes.length > 0 && getMajorityVoteResult(votes) === 'won'

export const hasLostElection = ({ votes }: RaftServerState): boolean => getMajorityVoteResult(votes) === 'lost'

const getVoteCounts = ({ votes, members, currentTerm }: RaftServerState) => ({
  granted: countQuorumVotes(votes, true),
  refused: countQuorumVotes(votes, false),
  size: members.length,
  term: currentTerm,
})

export const isPreVoteEnabled = (_server: RaftServerState, { config }: RaftInputEvent): boolean => config.preVote

export function notePreVoteWon(server: RaftServerState): RaftHandlerResult {
  const { granted, size, term } = getVoteCounts(server)
  return { effects: [note('preVoteWon', { granted, size, term: term + 1 })] }
}

export function noteElectionLacksMajority(server: RaftServerState): RaftHandlerResult {
  const { granted, size, term } = getVoteCounts(server)
  return { effects: [note('noMajority', { granted, size, term })] }
}

export function abandonPreVote(server: RaftServerState): RaftHandlerResult {
  const { refused, size, term } = getVoteCounts(server)
  return { patch: { votes: [] }, effects: [note('preVoteLost', { refused, size, term: term + 1 })] }
}

export function abandonElection(server: RaftServerState): RaftHandlerResult {
  const { refused, size, term } = getVoteCounts(server)
  return { patch: { votes: [] }, effects: [note('electionLost', { refused, size, term })] }
}
