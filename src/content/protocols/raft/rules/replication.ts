import { chunkedListSlice } from '../../../../core/engine/chunked-list.ts'
import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import { appendRaftEntry, findLogConflictIndex, getEntriesAfterSnapshot, getLastIncludedIndex } from '../log.ts'
import { getTermAtLogIndex, truncateRaftLog, type RaftEntry, type RaftLog } from '../log.ts'
import { raftSpec } from '../definitions.ts'
import type { AppendEntries, RaftConfig, RaftEventOf, RaftInputEvent, RaftServerState } from '../definitions.ts'
import {
  applyLogUpTo,
  adoptLatestClusterConfig,
  resetElectionTimer,
  withHigherTermAdoption,
  rollBackStateMachine,
} from './all-servers.ts'

/** This file implements the AppendEntries RPC in Figure 2 of the Raft paper (§5.3). */

const { note, send } = raftSpec

type LeaderRpcEvent = RaftEventOf<'appendEntries' | 'installSnapshot'>

// AppendEntries RPC: receiver implementation

export const handleAppendEntries = withHigherTermAdoption((server, event: RaftEventOf<'appendEntries'>) => {
  const { from: leader, message, mono: lastHeardAt, config } = event
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message
  const { log } = server

  // 1. Reply false if term < currentTerm (§5.1).
  if (message.term < server.currentTerm) return rejectAppendEntries(server, event)
  // 2. Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm (§5.3).
  if (!matchesPrevEntry(log, message, config)) {
    const remedy = config.compaction === 'none' ? 'decrement nextIndex and retry' : 'send earlier entries or a snapshot'
    const rejectionNote = note('entriesRefused', { leader, index: prevLogIndex, term: prevLogTerm, remedy })
    const reply = replyToRaftLeader(event, message.term, false, prevLogIndex)
    return { patch: { leader, lastHeardAt }, effects: [resetElectionTimer(config), reply, rejectionNote] }
  }
  const lastNewIndex = prevLogIndex + entries.length
  const conflict = findLogConflictIndex(log, prevLogIndex, entries)
  // Fast path for most heartbeats: no new entries and no new commit index.
  if (conflict === 0 && lastNewIndex <= log.length && leaderCommit <= server.commitIndex) {
    const reply = replyToRaftLeader(event, message.term, true, lastNewIndex)
    return { patch: { leader, lastHeardAt }, effects: [resetElectionTimer(config), reply] }
  }
  // 3. If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all that
  // follow it (§5.3).
  const truncated = conflict === 0 ? log : truncateRaftLog(log, conflict - 1)
  // 4. Append any new entries not already in the log.
  const newLog = entries.slice(Math.max(0, truncated.length - prevLogIndex)).reduce(appendRaftEntry, truncated)
  // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry).
  const newCommitIndex = Math.min(leaderCommit, lastNewIndex, newLog.length)
  const rolledBack = rollBackStateMachine(server, truncated, config)
  const { commitIndex, stateMachine, effects } = applyLogUpTo(rolledBack, newLog, newCommitIndex, config)

  return {
    patch: {
      leader,
      lastHeardAt,
      log: newLog,
      commitIndex,
      stateMachine,
      ...adoptLatestClusterConfig(server, newLog, conflict === 0 ? truncated.length + 1 : 1),
    },
    effects: [
      resetElectionTimer(config),
      replyToRaftLeader(event, message.term, true, lastNewIndex),
      ...(conflict > 0 ? [noteTruncated(server, event, conflict)] : []),
      ...(newLog === log ? [] : [noteStored(leader, truncated.length + 1, newLog.length)]),
      ...effects,
    ],
  }
})

/** For candidates: "If AppendEntries RPC received from new leader: convert to follower" (§5.2). */
export const isFromCurrentLeader = ({ currentTerm }: RaftServerState, { message }: LeaderRpcEvent): boolean =>
  message.term >= currentTerm

/**
 * Returns true if `log` contains the entry that precedes the leader's new ones (Raft's consistency check). The entries
 * in a snapshot are committed, so they match.
 */
const matchesPrevEntry = (log: RaftLog, { prevLogIndex, prevLogTerm }: AppendEntries, { rules }: RaftConfig): boolean =>
  !rules['consistency-check'] ||
  prevLogIndex < getLastIncludedIndex(log) ||
  (prevLogIndex <= log.length && prevLogTerm === getTermAtLogIndex(log, prevLogIndex))

/** Rejects an AppendEntries or InstallSnapshot RPC that has a stale term or that reaches a leader. */
export const rejectAppendEntries = withHigherTermAdoption(({ currentTerm: term }, event: LeaderRpcEvent) => {
  const { from, message } = event
  const old = message.term
  const [rpc, index] =
    message.type === 'appendEntries' ? ['AppendEntries', message.prevLogIndex] : ['InstallSnapshot', 0]
  const reason =
    old === term ? note('secondLeaderRefused', { rpc, from, term }) : note('oldLeaderRefused', { rpc, from, old, term })
  return { effects: [replyToRaftLeader(event, term, false, index), reason] }
})

export const replyToRaftLeader = ({ from, message }: LeaderRpcEvent, term: number, success: boolean, index: number) =>
  send(from, { type: 'appendEntriesReply', term, success, index, sentAt: message.sentAt })

function noteStored(leader: NodeId, first: number, last: number): EngineEffect {
  const what = first === last ? `entry ${first}` : `entries ${first} to ${last}`
  return note('stored', { leader, what }, 'routine')
}

function noteTruncated(
  { log, commitIndex }: RaftServerState,
  { from: leader, message }: RaftEventOf<'appendEntries'>,
  index: number,
): EngineEffect {
  const wasCommitted = index <= commitIndex
  const term = message.entries[index - message.prevLogIndex - 1]?.term ?? 0
  const standing = wasCommitted
    ? 'although it had already marked some of them as committed'
    : 'none of which it had marked as committed'
  const values = { leader, index, term, own: getTermAtLogIndex(log, index), standing }
  return note('conflictErased', values, wasCommitted ? 'surprising' : 'significant')
}

// AppendEntries RPC: sender (leader) side

/** Returns the size of a message with this many entries, or with a snapshot of this many values and sessions. */
export const getRaftMessageBytes = (items: number): number => 200 + 100 * items

const NO_ENTRIES: readonly RaftEntry[] = []

/** Sends each follower the entries from its `nextIndex` on. Lost entries are resent with the next heartbeat. */
export function broadcastAppendEntries(leader: RaftServerState, event: RaftInputEvent): EngineEffect[] {
  const { members, selfIndex, nextIndex } = leader
  const effects: EngineEffect[] = []
  let message: AppendEntries | undefined
  let messageNext = 0
  members.forEach((member, i) => {
    if (i === selfIndex) return
    const next = nextIndex[i] ?? 1
    // Consecutive followers with the same `nextIndex` share one message object.
    if (!message || next !== messageNext) message = buildAppendEntries(leader, next, event)
    messageNext = next
    effects.push(sendEntries(member, message))
  })
  return effects
}

/** Sends one follower the entries from its `nextIndex` on. */
export const sendAppendEntries = (leader: RaftServerState, member: number, event: RaftInputEvent): EngineEffect =>
  sendEntries(leader.members[member] ?? '', buildAppendEntries(leader, leader.nextIndex[member] ?? 1, event))

/**
 * "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex" (§5.3).
 * If that entry is discarded, a heartbeat first tests whether the follower has the snapshot's last entry.
 */
function buildAppendEntries(leader: RaftServerState, next: number, { mono, config }: RaftInputEvent): AppendEntries {
  const { currentTerm, log, commitIndex } = leader
  const lastIncludedIndex = getLastIncludedIndex(log)
  const prevLogIndex = Math.max(next - 1, lastIncludedIndex)
  const first = next - 1 - lastIncludedIndex
  return {
    type: 'appendEntries',
    term: currentTerm,
    prevLogIndex,
    prevLogTerm: getTermAtLogIndex(log, prevLogIndex),
    entries:
      next > log.length || first < 0
        ? NO_ENTRIES
        : chunkedListSlice(getEntriesAfterSnapshot(log), first, first + Math.floor(config.maxEntriesPerMessage)),
    leaderCommit: commitIndex,
    sentAt: mono,
  }
}

function sendEntries(to: NodeId, message: AppendEntries): EngineEffect {
  const { length } = message.entries
  return length === 0 ? send(to, message) : send(to, message, getRaftMessageBytes(length))
}
