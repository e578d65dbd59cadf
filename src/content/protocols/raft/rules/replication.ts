import { chunkedPush, chunkedSlice } from '../../../../core/engine/chunked-list.ts'
import type { EngineEffect, Micros, NodeId } from '../../../../core/engine/protocol.ts'
import { conflictOf, termAt, upTo } from '../log.ts'
import type { Entry, Log } from '../log.ts'
import { raft } from '../definitions.ts'
import type { AppendEntries, Config, On, Server } from '../definitions.ts'
import { applyUpTo, configured, electionTimer, havingAdoptedTerm, withoutErased } from './servers.ts'

/** Figure 2, AppendEntries RPC (§5.3). */

const { note, send } = raft

// ------------------------------------------------------------- receiver implementation

export const answerAppendEntries = havingAdoptedTerm((server, event: On<'appendEntries'>) => {
  const { from: leader, message, mono: heardAt, config } = event
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message
  const { log } = server

  // 1. Reply false if term < currentTerm (§5.1).
  if (message.term < server.currentTerm) return refuseEntries(server, event)
  // 2. Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm (§5.3).
  if (!holdsPrevious(log, message, config)) {
    const why = note('entriesRefused', { leader, index: prevLogIndex, term: prevLogTerm })
    const reply = replyTo(event, message.term, false, prevLogIndex)
    return { patch: { leader, heardAt }, effects: [electionTimer(config), reply, why] }
  }
  const lastNew = prevLogIndex + entries.length
  const conflict = conflictOf(log, prevLogIndex, entries)
  // Most are heartbeats: they bring neither entries that are not in the log already, nor news of what is committed.
  if (conflict === 0 && lastNew <= log.length && leaderCommit <= server.commitIndex) {
    const reply = replyTo(event, message.term, true, lastNew)
    return { patch: { leader, heardAt }, effects: [electionTimer(config), reply] }
  }
  // 3. If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all that
  // follow it (§5.3).
  const kept = conflict === 0 ? log : upTo(log, conflict - 1)
  // 4. Append any new entries not already in the log.
  const grown = entries.slice(Math.max(0, kept.length - prevLogIndex)).reduce(chunkedPush, kept)
  // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry).
  const { commitIndex, store, effects } = applyUpTo(
    withoutErased(server, kept, config),
    grown,
    Math.min(leaderCommit, lastNew, grown.length),
    config,
  )

  return {
    patch: {
      leader,
      heardAt,
      log: grown,
      commitIndex,
      store,
      ...configured(server, grown, conflict === 0 ? kept.length + 1 : 1),
    },
    effects: [
      electionTimer(config),
      replyTo(event, message.term, true, lastNew),
      ...(conflict > 0 ? [tellErased(server, event, conflict)] : []),
      ...(grown === log ? [] : [tellStored(leader, kept.length + 1, grown.length)]),
      ...effects,
    ],
  }
})

/** Candidates: if AppendEntries RPC received from new leader: convert to follower (§5.2). */
export const isFromLeader = ({ currentTerm }: Server, { message }: On<'appendEntries'>): boolean =>
  message.term >= currentTerm

/** Index 0 precedes every log. */
const holdsPrevious = (log: Log, { prevLogIndex, prevLogTerm }: AppendEntries, { rules }: Config): boolean =>
  !rules['consistency-check'] || (prevLogIndex <= log.length && prevLogTerm === termAt(log, prevLogIndex))

/** Of an older term, or sent to a server that leads itself. */
export const refuseEntries = havingAdoptedTerm(({ currentTerm: term }, event: On<'appendEntries'>) => {
  const { from, message } = event
  return {
    effects: [
      replyTo(event, term, false, message.prevLogIndex),
      message.term === term
        ? note('secondLeaderRefused', { from, term })
        : note('oldLeaderRefused', { from, old: message.term, term }),
    ],
  }
})

const replyTo = (
  { from, message: { sentAt } }: On<'appendEntries'>,
  term: number,
  success: boolean,
  index: number,
): EngineEffect => send(from, { type: 'appendEntriesReply', term, success, index, sentAt })

function tellStored(leader: NodeId, first: number, last: number): EngineEffect {
  const what = first === last ? `entry ${first}` : `entries ${first} to ${last}`
  return note('stored', { leader, what }, 'routine')
}

function tellErased(
  { log, commitIndex }: Server,
  { from: leader, message }: On<'appendEntries'>,
  index: number,
): EngineEffect {
  const wasCommitted = index <= commitIndex
  const term = message.entries[index - message.prevLogIndex - 1]?.term ?? 0
  const standing = wasCommitted
    ? 'though it had counted some of them as committed'
    : 'none of them committed as far as it knows'
  const values = { leader, index, term, own: termAt(log, index), standing }
  return note('conflictErased', values, wasCommitted ? 'surprising' : 'significant')
}

// ------------------------------------------------------------- invoked by leader

/** Entries that one message carries at most; who lags further gets the next ones as soon as it has answered. */
export const BATCH = 64
const MESSAGE_BYTES = 200
const ENTRY_BYTES = 100
const NONE: readonly Entry[] = []

/** To everybody else, from where each of them stands. What is lost on the way goes out again with the next heartbeat. */
export function broadcast(leader: Server, mono: Micros): EngineEffect[] {
  const { members, place, nextIndex } = leader
  const effects: EngineEffect[] = []
  let message: AppendEntries | undefined
  members.forEach((member, i) => {
    if (i === place) return
    const next = nextIndex[i] ?? 1
    // Members that stand at the same place share one message.
    if (message?.prevLogIndex !== next - 1) message = entriesFrom(leader, next, mono)
    effects.push(sendEntries(member, message))
  })
  return effects
}

/** To one member, from where it stands. */
export const sendNext = (leader: Server, member: number, mono: Micros): EngineEffect =>
  sendEntries(leader.members[member] ?? '', entriesFrom(leader, leader.nextIndex[member] ?? 1, mono))

/** If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex (§5.3). */
function entriesFrom({ currentTerm, log, commitIndex }: Server, next: number, mono: Micros): AppendEntries {
  return {
    type: 'appendEntries',
    term: currentTerm,
    prevLogIndex: next - 1,
    prevLogTerm: termAt(log, next - 1),
    entries: next > log.length ? NONE : chunkedSlice(log, next - 1, next - 1 + BATCH),
    leaderCommit: commitIndex,
    sentAt: mono,
  }
}

function sendEntries(to: NodeId, message: AppendEntries): EngineEffect {
  const { length } = message.entries
  return length === 0 ? send(to, message) : send(to, message, MESSAGE_BYTES + length * ENTRY_BYTES)
}
