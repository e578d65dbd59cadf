import type { EngineEffect } from '../../../../core/engine/protocol.ts'
import { countVotes, getVoteResult } from '../../../../core/protocol-kit/quorum.ts'
import { isUpToDate, termAt } from '../log.ts'
import { raft } from '../definitions.ts'
import type { Decision, Event, On, RequestVote, Server } from '../definitions.ts'
import { electionTimer, havingAdoptedTerm, hearsLeader, ignoresCandidates, silenceMs } from './servers.ts'

/** Figure 2, RequestVote RPC and Rules for Servers: Candidates (§5.2). */

const { note, send } = raft

// ------------------------------------------------------------- RequestVote RPC: receiver implementation

export const answerRequestVote = havingAdoptedTerm((server, event: On<'requestVote'>) => {
  if (event.message.preVote) return answerPreVote(server, event)
  if (ignoresCandidates(server, event)) return ignore(server, event)
  const { currentTerm, votedFor } = server
  const { from: candidateId, message, config } = event

  // 1. Reply false if term < currentTerm (§5.1).
  const isOver = message.term < currentTerm
  // 2. If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's log, grant vote (§5.2, §5.4).
  const hasVoted = config.rules['vote-once-per-term'] && votedFor !== null && votedFor !== candidateId
  const granted = !isOver && !hasVoted && !isLogNewer(server, event)

  const reply = send(candidateId, { type: 'requestVoteReply', term: currentTerm, granted, preVote: false })
  if (granted) {
    const isSecond = votedFor !== null && votedFor !== candidateId
    const isOlder = !isUpToDate(server.log, message.lastLogTerm, message.lastLogIndex)
    const how = isSecond ? 'votedTwice' : isOlder ? 'votedForOlderLog' : 'voteGranted'
    const why = note(how, { candidate: candidateId, term: currentTerm })
    return { patch: { votedFor: candidateId }, effects: [electionTimer(config), reply, why] }
  }
  const why = isOver ? tellOldTerm : hasVoted ? tellEarlierVote : tellOlderLog
  return { effects: [reply, why(server, event)] }
})

/** Thesis §9.6: whether it would vote so. Nobody enters a term, and no vote is given away. */
function answerPreVote(server: Server, event: On<'requestVote'>): Decision {
  const { from, message } = event
  const why = hearsLeader(server, event)
    ? tellLeaderAlive
    : message.term <= server.currentTerm
      ? tellOldTerm
      : isLogNewer(server, event)
        ? tellOlderLog
        : null
  const term = why ? server.currentTerm : message.term
  return {
    effects: [
      send(from, { type: 'requestVoteReply', term, granted: why === null, preVote: true }),
      why ? why(server, event) : note('preVoteGranted', { candidate: from, term }),
    ],
  }
}

const isLogNewer = ({ log }: Server, { message, config }: On<'requestVote'>): boolean =>
  config.rules['up-to-date-log-wins'] && !isUpToDate(log, message.lastLogTerm, message.lastLogIndex)

const ignore = (server: Server, event: On<'requestVote'>): Decision => ({
  effects: [tellLoyalty(server, event, 'candidateIgnored')],
})

const tellLeaderAlive = (server: Server, event: On<'requestVote'>): EngineEffect =>
  tellLoyalty(server, event, 'leaderAliveRefused')

/** `heard`: for a server that has really heard a leader since it started. */
function tellLoyalty(
  server: Server,
  event: On<'requestVote'>,
  heard: 'candidateIgnored' | 'leaderAliveRefused',
): EngineEffect {
  const values = { candidate: event.from, silentMs: silenceMs(server, event) }
  if (server.answeredAt.length > 0) return note('leaderNotUnseated', { ...values, term: server.currentTerm })
  return note(server.heardAt === server.startedAt ? 'mayHaveHeardLeader' : heard, values)
}

const tellOldTerm = ({ currentTerm: term }: Server, { from, message }: On<'requestVote'>): EngineEffect =>
  note('oldTermRefused', { candidate: from, asked: message.term, term })

const tellEarlierVote = (
  { self, votedFor, currentTerm: term }: Server,
  { from: candidate }: On<'requestVote'>,
): EngineEffect =>
  votedFor === self
    ? note('rivalRefused', { candidate, term }, 'routine')
    : note('secondVoteRefused', { candidate, vote: votedFor ?? '', term })

function tellOlderLog({ log }: Server, { from, message }: On<'requestVote'>): EngineEffect {
  const { lastLogIndex: theirIndex, lastLogTerm: theirTerm } = message
  const own = { index: log.length, lastTerm: termAt(log, log.length) }
  return note('olderLogRefused', { candidate: from, theirIndex, theirTerm, ...own })
}

// ------------------------------------------------------------- Candidates

/** Increment currentTerm, vote for self, reset election timer, send RequestVote RPCs to all other servers. */
export function startElection(server: Server, event: Event): Decision {
  const currentTerm = server.currentTerm + 1
  return {
    patch: { currentTerm, votedFor: server.self, leader: null, ballots: ownBallotOnly(server) },
    effects: [
      electionTimer(event.config),
      tellReason(server, event, 'electionStarted', 'electionForced'),
      ...requestVotes(server, false),
    ],
  }
}

/** Thesis §9.6: before it disturbs anybody with a new term, it asks whether it could win one. */
export const startPreVote = (server: Server, event: Event): Decision => ({
  patch: { ballots: ownBallotOnly(server) },
  effects: [
    electionTimer(event.config),
    tellReason(server, event, 'preVoteStarted', 'preVoteForced'),
    ...requestVotes(server, true),
  ],
})

const ownBallotOnly = ({ members, place }: Server): Server['ballots'] =>
  members.map((_, member) => (member === place ? true : null))

function requestVotes({ self, members, currentTerm, log }: Server, preVote: boolean): EngineEffect[] {
  const message: RequestVote = {
    type: 'requestVote',
    term: currentTerm + 1,
    lastLogIndex: log.length,
    lastLogTerm: termAt(log, log.length),
    preVote,
  }
  return members.filter((member) => member !== self).map((member) => send(member, message))
}

/** A timer that runs out before the shortest timeout was set off by somebody. */
function tellReason(
  server: Server,
  event: Event,
  inTime: 'electionStarted' | 'preVoteStarted',
  early: 'electionForced' | 'preVoteForced',
): EngineEffect {
  const term = server.currentTerm + 1
  const silentMs = silenceMs(server, event)
  return silentMs < event.config.electionTimeoutMs[0] ? note(early, { term }) : note(inTime, { term, silentMs })
}

export const isAnswerToElection = ({ currentTerm }: Server, { message }: On<'requestVoteReply'>): boolean =>
  !message.preVote && message.term === currentTerm

export const isAnswerToPreVote = ({ currentTerm }: Server, { message }: On<'requestVoteReply'>): boolean =>
  message.preVote && (!message.granted || message.term === currentTerm + 1)

/** Each member counts once, however often its answer arrives. */
export const countVote = ({ ballots, members }: Server, { from, message }: On<'requestVoteReply'>): Decision => ({
  patch: {
    ballots: ballots.map((ballot, member) => (members[member] === from ? message.granted : ballot)),
  },
})

/** If votes received from majority of servers: become leader. */
export const hasMajority = ({ ballots }: Server): boolean => ballots.length > 0 && getVoteResult(ballots) === 'won'

export const isRefusedByMajority = ({ ballots }: Server): boolean => getVoteResult(ballots) === 'lost'

const tally = ({ ballots, members, currentTerm }: Server) => ({
  granted: countVotes(ballots, true),
  refused: countVotes(ballots, false),
  size: members.length,
  term: currentTerm,
})

export const preVoteIsOn = (_server: Server, { config }: Event): boolean => config.preVote

export function tellElectable(server: Server): Decision {
  const { granted, size, term } = tally(server)
  return { effects: [note('preVoteWon', { granted, size, term: term + 1 })] }
}

export function tellNoMajority(server: Server): Decision {
  const { granted, size, term } = tally(server)
  return { effects: [note('noMajority', { granted, size, term })] }
}

export function standBack(server: Server): Decision {
  const { refused, size, term } = tally(server)
  return { patch: { ballots: [] }, effects: [note('preVoteLost', { refused, size, term: term + 1 })] }
}

export function concede(server: Server): Decision {
  const { refused, size, term } = tally(server)
  return { patch: { ballots: [] }, effects: [note('electionLost', { refused, size, term })] }
}
