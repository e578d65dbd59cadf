import { chunkedListAt, chunkedListPush, emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import { getRaftEntry, isSameRaftEntry, type RaftEntry, type RaftLog, type RaftSnapshot } from './log.ts'

/**
 * The entries that each snapshot replaced. The checkers need them, to compare logs across a snapshot and to know which
 * writes it holds. They are in no server's state, disk or messages, and no handler may read them.
 */
const discardedEntries = new WeakMap<RaftSnapshot, ChunkedList<RaftEntry>>()

export const getCompactedRaftEntries = ({ snapshot }: RaftLog): ChunkedList<RaftEntry> =>
  (snapshot && discardedEntries.get(snapshot)) ?? emptyChunkedList()

/** Records for the checkers that a new snapshot replaces the beginning of `log`. */
export function recordCompactedRaftEntries(snapshot: RaftSnapshot, log: RaftLog): void {
  let entries = getCompactedRaftEntries(log)
  while (entries.length < snapshot.lastIncludedIndex) {
    const entry = getRaftEntry(log, entries.length + 1)
    if (!entry) break
    entries = chunkedListPush(entries, entry)
  }
  discardedEntries.set(snapshot, entries)
}

/** Returns the entry at `index`, even if the log's snapshot has replaced it. */
export const getEntryEvenIfCompacted = (log: RaftLog, index: number): RaftEntry | undefined =>
  getRaftEntry(log, index) ?? chunkedListAt(getCompactedRaftEntries(log), index - 1)

/**
 * Returns the first index at which two versions of one server's log differ, or one past the shorter log. Searches
 * backwards and stops at the first entry object that both share.
 */
export function findFirstLogDifference(before: RaftLog, after: RaftLog): number {
  let first = Math.min(before.length, after.length) + 1
  for (let index = first - 1; index > 0; index--) {
    const old = getEntryEvenIfCompacted(before, index)
    const entry = getEntryEvenIfCompacted(after, index)
    if (old === entry) break
    if (!isSameRaftEntry(old, entry)) first = index
  }
  return first
}
