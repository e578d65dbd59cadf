import {
  chunkedListAt,
  chunkedListLast,
  chunkedListPush,
  chunkedListSlice,
  chunkedListTruncate,
  type ChunkedList,
  type Value,
} from '#kit'

interface Write {
  readonly id: string
  readonly session: string
  readonly serial: number
  readonly key: string
  readonly value: Value
}

export interface Entry {
  readonly epoch: number
  /** The client's write, or `null` in the no-op entry that a new primary appends. */
  readonly write: Write | null
}

/** The replicated log. The value of a key is the last write to it in the log. */
export type Log = ChunkedList<Entry>

/** Returns the epoch of entry number `length` (1-based), or 0 if there is no such entry. */
export const getEpochAt = (log: Log, length: number): number => chunkedListAt(log, length - 1)?.epoch ?? 0

const lastEpoch = (log: Log): number => chunkedListLast(log)?.epoch ?? 0

export interface LogEndPosition {
  readonly length: number
  readonly lastEpoch: number
}

export const getLogEndPosition = (log: Log): LogEndPosition => ({
  length: log.length,
  lastEpoch: lastEpoch(log),
})

/** Returns true if the candidate's log is at least as up to date: by last epoch, then length (Raft §5.4.1). */
export function isLogUpToDate(candidate: LogEndPosition, log: Log): boolean {
  const own = lastEpoch(log)
  return candidate.lastEpoch > own || (candidate.lastEpoch === own && candidate.length >= log.length)
}

export const isSameLogEnd = ({ length, lastEpoch: epoch }: LogEndPosition, log: Log): boolean =>
  length === log.length && epoch === lastEpoch(log)

/**
 * Returns an upper bound on the length of the common prefix of `log` and another log. In the other log, entry number
 * `length` has epoch `epoch`. Epochs never decrease along a log, so entries with a higher epoch are not in the prefix.
 */
export function getCommonPrefixBound(log: Log, length: number, epoch: number): number {
  let common = Math.min(length, log.length)
  while (common > 0 && getEpochAt(log, common) > epoch) common--
  return common
}

interface LogMergeResult {
  readonly log: Log
  readonly removed: readonly Entry[]
}

/** Inserts `entries` after the first `length` entries. Truncates the log only from the first conflicting entry. */
export function mergeEntries(log: Log, length: number, entries: readonly Entry[]): LogMergeResult {
  const firstNew = entries.findIndex((entry, i) => !isSameEntry(chunkedListAt(log, length + i), entry))
  if (firstNew < 0) return { log, removed: [] }
  const common = length + firstNew
  const merged = entries
    .slice(firstNew)
    .reduce<Log>((list, entry) => chunkedListPush(list, entry), chunkedListTruncate(log, common))
  return { log: merged, removed: chunkedListSlice(log, common) }
}

const isSameEntry = (a: Entry | undefined, b: Entry): boolean =>
  a === b || (a?.epoch === b.epoch && a.write?.id === b.write?.id)

/** The database state that results from applying a log. */
export interface Database {
  readonly values: Readonly<Record<string, Value>>
  /** For each client session, the serial number and log position of its last write. Used to deduplicate retries. */
  readonly sessions: Readonly<Record<string, { readonly serial: number; readonly length: number }>>
}

export const isRowId = (key: string): boolean => /^\d{1,12}$/.test(key)

/** Returns the highest numeric key, or 0 if there are no rows. */
export const highestRowId = ({ values }: Database): number =>
  Object.keys(values)
    .filter(isRowId)
    .reduce((highest, id) => Math.max(highest, Number(id)), 0)

/** Applies the whole log to an empty database, as a standby does before it serves requests. */
export function rebuildDatabase(log: Log): Database {
  const values: Record<string, Value> = {}
  const sessions: Record<string, { serial: number; length: number }> = {}
  chunkedListSlice(log).forEach(({ write }, i) => {
    if (!write) return
    values[write.key] = write.value
    sessions[write.session] = { serial: write.serial, length: i + 1 }
  })
  return { values, sessions }
}

/** Applies a write to the database. `length` is the write's 1-based position in the log. */
export const applyWrite = ({ values, sessions }: Database, write: Write, length: number): Database => ({
  values: { ...values, [write.key]: write.value },
  sessions: { ...sessions, [write.session]: { serial: write.serial, length } },
})
