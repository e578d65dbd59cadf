import { chunkedPush } from '../../../../core/engine/chunked-list.ts'
import type { EngineEffect, Micros } from '../../../../core/engine/protocol.ts'
import type { RequestMessage } from '../../../../core/protocol-kit/client-messages.ts'
import { countVotes } from '../../../../core/protocol-kit/quorum.ts'
import { spoken } from '../log.ts'
import type { Command } from '../log.ts'
import { raft } from '../definitions.ts'
import type { Config, Decision, Event, On, Server } from '../definitions.ts'
import { advanceCommitIndex, isAlone, replicate, withOwn } from './committing.ts'
import { goOnChanging } from './members.ts'
import { respond, serveReads, takeRead } from './reads.ts'
import { BATCH, broadcast, sendNext } from './replication.ts'
import { electionTimer, silenceMs, wasTakenOut } from './servers.ts'

/** Figure 2, Rules for Servers: Leaders. */

const { note, send, startTimer, stopTimer } = raft

// ------------------------------------------------------------- in and out of office

/** A leader needs no answer of its own. */
const ALWAYS: Micros = Number.MAX_SAFE_INTEGER

/**
 * Upon election: send initial AppendEntries RPCs to each server (§5.2). Nothing is known of the others' logs yet: each is thought to
 * end where this one does (§5.3).
 */
export function becomeLeader(server: Server, { mono, config }: Event): Decision {
  const { self, members, place, currentTerm: term, ballots } = server
  const log = config.rules['noop-on-election'] ? chunkedPush(server.log, { term, command: null }) : server.log
  const noneYet = members.map(() => 0)
  const matchIndex = withOwn(server, noneYet, log.length)
  const { commitIndex, store, effects } = advanceCommitIndex(server, log, matchIndex, config)
  const patch = {
    log,
    leader: self,
    commitIndex,
    store,
    ballots: [],
    nextIndex: members.map(() => server.log.length + 1),
    matchIndex,
    answeredAt: members.map((_, member) => (member === place ? ALWAYS : mono)),
  }
  return {
    patch,
    effects: [
      stopTimer('election'),
      heartbeatTimer(config),
      note('becameLeader', { granted: countVotes(ballots, true), size: members.length, term }),
      ...replicate({ ...server, ...patch }, mono),
      ...effects,
    ],
  }
}

const heartbeatTimer = ({ heartbeatMs }: Config): EngineEffect => startTimer('heartbeat', heartbeatMs)

/** Repeat during idle periods to prevent election timeouts (§5.2). */
export function sendHeartbeats(server: Server, event: On<'heartbeatTimeout'>): Decision {
  const effects = [heartbeatTimer(event.config), ...broadcast(server, event.mono)]
  if (!isAlone(server)) return { effects }
  const counted = countOwnCopy(server, event)
  return { ...counted, effects: [...effects, ...(counted.effects ?? [])] }
}

/** Reads that waited had no effect, so they may be asked elsewhere. */
export const leaveOffice = (server: Server, event: Event): Decision => ({
  patch: {
    ledUntil: event.mono,
    leader: null,
    nextIndex: [],
    matchIndex: [],
    answeredAt: [],
    reads: [],
    wanted: [],
  },
  effects: [
    stopTimer('heartbeat'),
    electionTimer(event.config),
    ...tellWhyItLeaves(server, event),
    ...server.reads.map(({ client, id }) => send(client, { type: 'redirect', id })),
  ],
})

function tellWhyItLeaves(server: Server, event: Event): readonly EngineEffect[] {
  const { currentTerm: term } = server
  switch (event.type) {
    case 'heartbeatTimeout':
      return [note('lostTouch', { silentMs: silenceMs(server, event), term })]
    case 'requestVote':
      return [tellCandidate(server, event)]
    case 'requestVoteReply':
    case 'appendEntries':
    case 'appendEntriesReply':
      return [note('steppedDown', { from: event.from, old: term, term: event.message.term })]
    default:
      return []
  }
}

/** Thesis §4.2.3: whoever was taken out gets no heartbeats, so it stands for election again and again. */
function tellCandidate(server: Server, { from, message: { term }, config }: On<'requestVote'>): EngineEffect {
  const why = !config.preVote && wasTakenOut(server, from) ? 'unseatedFromOutside' : 'steppedDown'
  return note(why, { from, old: server.currentTerm, term })
}

// ------------------------------------------------------------- commands

/** §8: only a leader takes requests. */
export function redirectClient({ leader }: Server, { from, message: { id } }: On<'request'>): Decision {
  if (leader === null) {
    return { effects: [send(from, { type: 'redirect', id }), note('leaderUnknown', { client: from })] }
  }
  const told = note('redirected', { client: from, leader }, 'routine')
  return { effects: [send(from, { type: 'redirect', id, leader }), told] }
}

export function takeRequest(server: Server, event: On<'request'>): Decision {
  const { message, mono, config } = event
  if (message.op === 'read' && config.readMode !== 'log') {
    const { reads, effects } = takeRead(server, event)
    const waits = reads.length > server.reads.length
    return { patch: { reads }, effects: waits ? [...effects, ...broadcast(server, mono)] : effects }
  }
  return answerAgain(server, event) ?? appendCommand(server, event)
}

/** Thesis §6.3: what was applied already gets its answer again; what is older was answered long ago. */
function answerAgain({ store }: Server, { message, from, config }: On<'request'>): Decision | null {
  const known = store.sessions[message.session]
  if (!known || message.serial > known.serial || !config.rules['apply-once']) return null
  if (message.serial < known.serial) return {}
  return { effects: [respond(from, message.id, known), note('answeredAgain', { client: from })] }
}

/** If command received from client: append entry to local log, respond after entry applied to state machine (§5.3). */
function appendCommand(server: Server, { message, from, mono, config }: On<'request'>): Decision {
  const { currentTerm: term } = server
  const command = commandOf(message, from)
  const log = chunkedPush(server.log, { term, command })
  const index = log.length
  const matchIndex = withOwn(server, server.matchIndex, index)
  const { commitIndex, store, effects } = advanceCommitIndex(server, log, matchIndex, config)
  return {
    patch: { log, matchIndex, commitIndex, store },
    effects: [
      ...replicate({ ...server, log, commitIndex }, mono),
      note('appended', { client: from, what: spoken(command), index, term }, 'routine'),
      ...effects,
    ],
  }
}

const commandOf = ({ id, session, serial, op, key = '', value = null }: RequestMessage, client: string): Command => ({
  id,
  client,
  session,
  serial,
  op,
  key,
  value,
})

// ------------------------------------------------------------- answers of followers

/** Only answers given in the present term count (§5.4.2). */
export function heedReply(server: Server, event: On<'appendEntriesReply'>): Decision {
  const { from, message } = event
  const member = server.members.indexOf(from)
  if (message.term < server.currentTerm || member < 0) return {}
  const answeredAt = raised(server.answeredAt, member, message.sentAt)
  const progress = message.success ? goOn : goBack
  const made = progress(server, answeredAt, member, event)
  const decided = server.wanted.length === 0 ? made : goOnChanging(server, made, event)
  if (server.reads.length === 0) return decided
  const { patch, effects } = decided
  const served = serveReads({ ...server, ...patch }, event)
  return { patch: { ...patch, reads: served.reads }, effects: [...effects, ...served.effects] }
}

type Progress = (
  server: Server,
  answeredAt: Server['answeredAt'],
  member: number,
  event: On<'appendEntriesReply'>,
) => Required<Decision>

/** If successful: update nextIndex and matchIndex for follower (§5.3). It stores everything up to `index` as this log does. */
const goOn: Progress = (server, answeredAt, member, event) => {
  const { index } = event.message
  if (index <= (server.matchIndex[member] ?? 0)) return { patch: { answeredAt }, effects: [] }
  const { log } = server
  const matchIndex = raised(server.matchIndex, member, index)
  const nextIndex = raised(server.nextIndex, member, index + 1)
  const { commitIndex, store, effects } = advanceCommitIndex(server, log, matchIndex, event.config)
  const patch = { answeredAt, matchIndex, nextIndex, commitIndex, store }
  // What did not fit into the last message was never sent; what did is on its way.
  const isComplete = log.length < (server.nextIndex[member] ?? 1) + BATCH
  if (isComplete) return { patch, effects }
  return { patch, effects: [...effects, sendNext({ ...server, ...patch }, member, event.mono)] }
}

/**
 * If AppendEntries fails because of log inconsistency: decrement nextIndex and retry (§5.3). An answer to an older attempt says
 * nothing new.
 */
const goBack: Progress = (server, answeredAt, member, event) => {
  const refused = event.message.index
  if (refused === 0 || refused + 1 !== server.nextIndex[member]) return { patch: { answeredAt }, effects: [] }
  const nextIndex = server.nextIndex.with(member, refused)
  return {
    patch: { answeredAt, nextIndex },
    effects: [sendNext({ ...server, nextIndex }, member, event.mono)],
  }
}

const raised = (values: readonly number[], place: number, value: number): readonly number[] =>
  value > (values[place] ?? 0) ? values.with(place, value) : values

// ------------------------------------------------------------- alone

/** It answers itself: what it wrote in an earlier step is on its disk. */
function countOwnCopy(server: Server, event: On<'heartbeatTimeout'>): Decision {
  const { self: from, currentTerm: term, log } = server
  const type = 'appendEntriesReply'
  const message = { type, term, success: true, index: log.length, sentAt: event.mono } as const
  return heedReply(server, { ...event, type, from, message })
}
