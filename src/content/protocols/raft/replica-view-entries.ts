import { chunkedListAt, chunkedListSharedLength, type ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeState, ReplicaChange, ReplicaEntry } from '../../../core/engine/protocol.ts'
import { findFirstCommitChange, findFirstLogChange } from '../../../core/protocol-kit/log-replica-accessors.ts'
import type { RaftServerState } from './definitions.ts'
import { getCompactedRaftEntries } from './compacted-entry-history.ts'
import { getEntriesAfterSnapshot, getLastIncludedIndex, type RaftEntry, type RaftLog } from './log.ts'
import { getRaftWrittenValue } from './view.ts'

/** Returns the writes in the snapshot and the log. Omits reads, no-ops and entries known to have had no effect. */
export const getRaftReplicaEntries = ({ context }: NodeState<RaftServerState>): readonly ReplicaEntry[] =>
  getWritesAfter(context, 0)

export function diffRaftReplicaEntries(
  { context: before }: NodeState<RaftServerState>,
  { context: after }: NodeState<RaftServerState>,
): ReplicaChange | undefined {
  const unchanged = Math.min(
    countUnchangedEntries(before.log, after.log),
    findFirstCommitChange(before.commitIndex, after.commitIndex),
    findFirstDifferentIndex(before.stateMachine.noEffectIndexes, after.stateMachine.noEffectIndexes) - 1,
  )
  return unchanged === Infinity ? undefined : [getWritesAfter(before, unchanged), getWritesAfter(after, unchanged)]
}

function countUnchangedEntries(before: RaftLog, after: RaftLog): number {
  if (before === after) return Infinity
  return before.snapshot === after.snapshot
    ? getLastIncludedIndex(before) + findFirstLogChange(getEntriesAfterSnapshot(before), getEntriesAfterSnapshot(after))
    : chunkedListSharedLength(getCompactedRaftEntries(before), getCompactedRaftEntries(after))
}

/** Returns the lowest log index that is in only one of two ascending lists, or Infinity. */
function findFirstDifferentIndex(before: readonly number[], after: readonly number[]): number {
  if (before === after) return Infinity
  let i = 0
  while (i < before.length && before[i] === after[i]) i++
  return Math.min(before[i] ?? Infinity, after[i] ?? Infinity)
}

function getWritesAfter(server: RaftServerState, index: number): readonly ReplicaEntry[] {
  const { log } = server
  const writes: ReplicaEntry[] = []
  if (log.snapshot) collectWrites(server, getCompactedRaftEntries(log), 0, index, writes)
  collectWrites(server, getEntriesAfterSnapshot(log), getLastIncludedIndex(log), index, writes)
  return writes
}

/** Adds the writes with a log index above `after` to `writes`. The first of `entries` has the index `offset` + 1. */
function collectWrites(
  { commitIndex, stateMachine: { noEffectIndexes } }: RaftServerState,
  entries: ChunkedList<RaftEntry>,
  offset: number,
  after: number,
  writes: ReplicaEntry[],
): void {
  let nextNoEffect = noEffectIndexes.findLastIndex((index) => index <= after) + 1
  for (let index = Math.max(offset, after) + 1; index <= offset + entries.length; index++) {
    while ((noEffectIndexes[nextNoEffect] ?? Infinity) < index) nextNoEffect++
    const command = chunkedListAt(entries, index - offset - 1)?.command
    if (!command || command.op === 'read' || noEffectIndexes[nextNoEffect] === index) continue
    const state = index <= commitIndex ? 'committed' : 'stored'
    writes.push({ key: command.key, value: getRaftWrittenValue(command), op: command.id, state })
  }
}
