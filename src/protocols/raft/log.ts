import {
  chunkedListAt,
  chunkedListPush,
  chunkedListTruncate,
  emptyChunkedList,
  formatFlatValue,
  type ChunkedList,
  type NodeId,
  type Value,
} from '#kit'
import { parseCasArgs, type Command, type KeyValueStore } from './key-value-store.ts'

/** A request that names no key accesses the empty key. */
const formatKey = (key: string): string => key || '""'

/** Formats a command for display, such as `append x to list`, `write x = 7` or `read x`. */
export function formatCommand({ op, key: name, value }: Pick<Command, 'op' | 'key' | 'value'>): string {
  const key = formatKey(name)
  switch (op) {
    case 'read':
      return `read ${key}`
    case 'append':
      return `append ${formatFlatValue(value)} to ${key}`
    case 'cas': {
      const [expected, next] = parseCasArgs(value)
      return `set ${key} from ${formatFlatValue(expected)} to ${formatFlatValue(next)}`
    }
    default:
      return `${op} ${key} = ${formatFlatValue(value)}`
  }
}

export const getWrittenValue = ({ op, value }: Command): Value => (op === 'cas' ? parseCasArgs(value)[1] : value)

/** Formats a write as `x = 7` and an append as `append 7`. */
export function formatWrite(command: Command): string {
  const value = formatFlatValue(getWrittenValue(command))
  return command.op === 'append' ? `append ${value}` : `${formatKey(command.key)} = ${value}`
}

export interface Entry {
  readonly term: number
  /** The client's command, or `null` in a new leader's no-op entry and in a configuration entry. */
  readonly command: Command | null
  /** Set on a configuration entry: the cluster's members from this entry on (thesis §4.1). */
  readonly members?: readonly NodeId[]
}

/** The state that the entries up to `lastIncludedIndex` produced. It replaces them (§7). */
export interface Snapshot {
  readonly lastIncludedIndex: number
  readonly lastIncludedTerm: number
  /** The latest configuration as of `lastIncludedIndex`. */
  readonly members: readonly NodeId[]
  readonly stateMachine: KeyValueStore
}

/**
 * A Raft log. Indexes start at 1, as in the paper; index 0 means "before the first entry". `length` is the last index,
 * also after compaction. The snapshot is part of the log, so that one disk write saves both.
 */
export type Log =
  | (ChunkedList<Entry> & { readonly snapshot?: never })
  | { readonly length: number; readonly snapshot: Snapshot; readonly entries: ChunkedList<Entry> }

export const createLog = (snapshot: Snapshot | undefined, entries: ChunkedList<Entry>): Log =>
  snapshot ? { length: snapshot.lastIncludedIndex + entries.length, snapshot, entries } : entries

/** Returns the index of the last entry that the log's snapshot replaces, or 0. */
export const getLastIncludedIndex = (log: Log): number => log.snapshot?.lastIncludedIndex ?? 0

/** Returns the entries after the log's snapshot. */
export const getEntriesAfterSnapshot = (log: Log): ChunkedList<Entry> => (log.snapshot ? log.entries : log)

export const appendEntry = (log: Log, entry: Entry): Log =>
  createLog(log.snapshot, chunkedListPush(getEntriesAfterSnapshot(log), entry))

export const truncateLog = (log: Log, lastIndex: number): Log =>
  createLog(log.snapshot, chunkedListTruncate(getEntriesAfterSnapshot(log), lastIndex - getLastIncludedIndex(log)))

/** Returns the entry at `index`, unless it does not exist or the snapshot has replaced it. */
export function getEntry(log: Log, index: number): Entry | undefined {
  const lastIncludedIndex = getLastIncludedIndex(log)
  const isAfterSnapshot = index > lastIncludedIndex
  return isAfterSnapshot ? chunkedListAt(getEntriesAfterSnapshot(log), index - lastIncludedIndex - 1) : undefined
}

/** Returns the term of entry `index`, or 0 if the log does not know it. A snapshot keeps the term of its last entry. */
export function getTermAtLogIndex(log: Log, index: number): number {
  if (index === log.snapshot?.lastIncludedIndex) return log.snapshot.lastIncludedTerm
  return getEntry(log, index)?.term ?? 0
}

/** Serializes an entry's command for comparison. Equal ids are not enough, since messages can be tampered with. */
const contentOf = ({ command }: Entry): string => JSON.stringify([command?.op, command?.key, command?.value])

const membersOf = ({ members }: Entry): string => String(members?.toSorted())

export function isSameEntry(a: Entry | undefined, b: Entry | undefined): boolean {
  if (a === b) return true
  if (a === undefined || b === undefined) return false

  const hasSameOrigin = a.term === b.term && a.command?.id === b.command?.id
  return hasSameOrigin && contentOf(a) === contentOf(b) && membersOf(a) === membersOf(b)
}

/** Returns the members of the latest configuration from index `from` to `to`, if any. A snapshot has one. */
export function findLatestConfig(log: Log, from: number, to = log.length): readonly NodeId[] | undefined {
  for (let index = to; index >= from; index--) {
    if (index <= getLastIncludedIndex(log)) return log.snapshot?.members
    const members = getEntry(log, index)?.members
    if (members) return members
  }
  return undefined
}

export function wasEverClusterMember(log: Log, id: NodeId): boolean {
  for (let index = log.length; index > getLastIncludedIndex(log); index--) {
    if (getEntry(log, index)?.members?.includes(id)) return true
  }
  return false
}

/** Returns true if a candidate's log is at least as up-to-date as `log`: by last term, then by length (§5.4.1). */
export function isCandidateLogUpToDate(log: Log, lastLogTerm: number, lastLogIndex: number): boolean {
  const ownTerm = getTermAtLogIndex(log, log.length)
  return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= log.length)
}

/** Returns the first index at which a leader's `entries` (after `prevIndex`) conflict with `log`, or 0. */
export function findLogConflictIndex(log: Log, prevIndex: number, entries: readonly Entry[]): number {
  let index = prevIndex
  for (const entry of entries) {
    index++
    if (index > log.length) return 0

    const isAfterSnapshot = index > getLastIncludedIndex(log)
    if (isAfterSnapshot && getTermAtLogIndex(log, index) !== entry.term) return index
  }
  return 0
}

/**
 * The entries that each snapshot replaced. The checkers need them, to compare logs across a snapshot and to know which
 * writes it holds. They are in no server's state, disk or messages, and no handler may read them.
 */
const discardedEntries = new WeakMap<Snapshot, ChunkedList<Entry>>()

export const getCompactedEntries = ({ snapshot }: Log): ChunkedList<Entry> =>
  (snapshot && discardedEntries.get(snapshot)) ?? emptyChunkedList()

/** Records for the checkers that a new snapshot replaces the beginning of `log`. */
export function recordCompactedEntries(snapshot: Snapshot, log: Log): void {
  let entries = getCompactedEntries(log)
  while (entries.length < snapshot.lastIncludedIndex) {
    const entry = getEntry(log, entries.length + 1)
    if (!entry) break
    entries = chunkedListPush(entries, entry)
  }

  discardedEntries.set(snapshot, entries)
}

/** Returns the entry at `index`, even if the log's snapshot has replaced it. */
export const getEntryEvenIfCompacted = (log: Log, index: number): Entry | undefined =>
  getEntry(log, index) ?? chunkedListAt(getCompactedEntries(log), index - 1)

/**
 * Returns the first index at which two versions of one server's log differ, or one past the shorter log. Searches
 * backwards and stops at the first entry object that both share.
 */
export function findFirstLogDifference(before: Log, after: Log): number {
  let first = Math.min(before.length, after.length) + 1
  for (let index = first - 1; index > 0; index--) {
    const old = getEntryEvenIfCompacted(before, index)
    const entry = getEntryEvenIfCompacted(after, index)
    if (old === entry) break
    if (!isSameEntry(old, entry)) first = index
  }
  return first
}
