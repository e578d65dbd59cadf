import { chunkedListSlice, toChunkedList } from '../../../../core/engine/chunked-list.ts'
import { getRaftStateAtSnapshot, raftSpec } from '../definitions.ts'
import type { RaftEventOf, RaftHandlerResult, RaftInputEvent, RaftServerState } from '../definitions.ts'
import { recordCompactedRaftEntries } from '../compacted-entry-history.ts'
import { createRaftLog, findLatestClusterConfig, getEntriesAfterSnapshot, getLastIncludedIndex } from '../log.ts'
import { getTermAtLogIndex, type RaftLog, type RaftSnapshot } from '../log.ts'
import { adoptLatestClusterConfig, applyLogUpTo, resetElectionTimer, withHigherTermAdoption } from './all-servers.ts'
import { getRaftMessageBytes, rejectAppendEntries, replyToRaftLeader } from './replication.ts'

/** This file implements log compaction and the InstallSnapshot RPC (§7 and Figure 13 of the Raft paper). */

const { note, send } = raftSpec

/** Returns the log that consists of `snapshot` and the entries of `log` after it. */
function compactLog(log: RaftLog, snapshot: RaftSnapshot): RaftLog {
  const from = snapshot.lastIncludedIndex - getLastIncludedIndex(log)
  return createRaftLog(snapshot, toChunkedList(chunkedListSlice(getEntriesAfterSnapshot(log), from)))
}

/** Wraps a handler so that the server takes a snapshot when it applies entry `snapshotEvery`, or a multiple of it. */
export const withLogCompaction =
  <E extends RaftInputEvent>(handler: (server: RaftServerState, event: E) => RaftHandlerResult) =>
  (server: RaftServerState, event: E): RaftHandlerResult => {
    const result = handler(server, event)
    const { config } = event
    if (config.compaction === 'none') return result
    const { patch, effects = [] } = result
    const { log = server.log, commitIndex = server.commitIndex } = patch ?? {}
    const limit = config.rules['snapshot-only-applied'] ? commitIndex : log.length
    const due = limit - (limit % Math.floor(config.snapshotEvery))
    if (due <= getLastIncludedIndex(log)) return result
    // The handler may have applied entries after the one that is due.
    const { commitIndex: applied, stateMachine } = applyLogUpTo(server, log, Math.min(due, commitIndex), config)
    const index = Math.min(limit, Math.max(due, applied))
    const snapshot = {
      lastIncludedIndex: index,
      lastIncludedTerm: getTermAtLogIndex(log, index),
      members: findLatestClusterConfig(log, 1, index) ?? server.initialMembers,
      stateMachine: config.rules['snapshot-has-sessions'] ? stateMachine : { ...stateMachine, sessions: {} },
    }
    recordCompactedRaftEntries(snapshot, log)
    const takenNote = note('snapshotTaken', { index, applied })
    return { patch: { ...patch, log: compactLog(log, snapshot) }, effects: [...effects, takenNote] }
  }

/** Sends the leader's snapshot to a follower that rejected AppendEntries, unless a later snapshot may be in flight. */
export function sendInstallSnapshot(
  { log: { snapshot }, currentTerm: term, snapshotSentAt }: RaftServerState,
  { from: follower, message, mono: sentAt }: RaftEventOf<'appendEntriesReply'>,
): RaftHandlerResult {
  if (!snapshot || message.sentAt <= (snapshotSentAt?.[follower] ?? -1)) return {}
  const { registers, lists, sessions } = snapshot.stateMachine
  const values = Object.values(lists).reduce((sum, { length }) => sum + length, Object.keys(registers).length)
  const bytes = getRaftMessageBytes(values + Object.keys(sessions).length)
  return {
    patch: { snapshotSentAt: { ...snapshotSentAt, [follower]: sentAt } },
    effects: [
      send(follower, { type: 'installSnapshot', term, snapshot, sentAt }, bytes),
      note('snapshotSent', { follower, index: snapshot.lastIncludedIndex }),
    ],
  }
}

export const handleInstallSnapshot = withHigherTermAdoption((server, event: RaftEventOf<'installSnapshot'>) => {
  const { from: leader, message, mono: lastHeardAt, config } = event
  const { snapshot, term } = message
  const { lastIncludedIndex: index, lastIncludedTerm } = snapshot

  // 1. Reply immediately if term < currentTerm.
  if (term < server.currentTerm) return rejectAppendEntries(server, event)
  const effects = [resetElectionTimer(config), replyToRaftLeader(event, term, true, index)]
  if (index <= server.commitIndex && config.rules['ignore-stale-snapshots']) {
    return { patch: { leader, lastHeardAt }, effects: [...effects, note('snapshotIgnored', { index })] }
  }
  // 6. If existing log entry has same index and term as snapshot's last included entry, retain log entries following it.
  const isKept = getTermAtLogIndex(server.log, index) === lastIncludedTerm && config.rules['keep-matching-suffix']
  // 7. Otherwise, discard the entire log.
  const log = isKept ? compactLog(server.log, snapshot) : createRaftLog(snapshot, toChunkedList([]))
  // 8. Reset state machine using snapshot contents (and load snapshot's cluster configuration). Figure 13 skips
  // this after step 6. Here the snapshot is beyond the commit index, so loading it equals applying its entries.
  return {
    patch: { leader, lastHeardAt, log, ...getRaftStateAtSnapshot(log), ...adoptLatestClusterConfig(server, log, 1) },
    effects: [...effects, note(isKept ? 'snapshotMatched' : 'snapshotInstalled', { index })],
  }
})
