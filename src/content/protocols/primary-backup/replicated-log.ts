import {
  chunkedListAt,
  chunkedListLast,
  chunkedListPush,
  chunkedListSlice,
  chunkedListTruncate,
} from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { Value } from '../../../core/engine/protocol.ts'

export interface PrimaryLogWrite {
  readonly id: string
  readonly session: string
  readonly serial: number
  readonly key: string
  readonly value: Value
}

export interface PrimaryLogEntry {
  readonly epoch: number
  /** The client's write, or `null` in the no-op entry that a new primary appends. */
  readonly write: PrimaryLogWrite | null
}

/** The replicated log. The value of a key is the last write to it in the log. */
export type PrimaryLog = ChunkedList<PrimaryLogEntry>

/** Returns the epoch of entry number `length` (1-based), or 0 if there is no such entry. */
export const getLogEntryEpoch = (log: PrimaryLog, length: number): number => chunkedListAt(log, length - 1)?.epoch ?? 0

const lastEpoch = (log: PrimaryLog): number => chunkedListLast(log)?.epoch ?? 0

export interface LogEndPosition {
  readonly length: number
  readonly lastEpoch: number
}

export const getLogEndPosition = (log: PrimaryLog): LogEndPosition => ({
  length: log.length,
  lastEpoch: lastEpoch(log),
})

/** Returns true if the candidate's log is at least as up to date: by last epoch, then length (Raft §5.4.1). */
export function isLogUpToDate(candidate: LogEndPosition, log: PrimaryLog): boolean {
  const own = lastEpoch(log)
  return candidate.lastEpoch > own || (candidate.lastEpoch === own && candidate.length >= log.length)
}

export const isSameLogEnd = ({ length, lastEpoch: epoch }: LogEndPosition, log: PrimaryLog): boolean =>
  length === log.length && epoch === lastEpoch(log)

/**
 * Returns an upper bound on the length of the common prefix of `log` and another log. In the other log, entry number
 * `length` has epoch `epoch`. Epochs never decrease along a log, so entries with a higher epoch are not in the prefix.
 */
export function getCommonLogPrefixBound(log: PrimaryLog, length: number, epoch: number): number {
  let common = Math.min(length, log.length)
  while (common > 0 && getLogEntryEpoch(log, common) > epoch) common--
  return common
}

interface LogMergeResult {
  readonly log: PrimaryLog
  readonly removed: readonly PrimaryLogEntry[]
}

/** Inserts `entries` after the first `length` entries. Truncates the log only from the first conflicting entry. */
export function mergeShippedLogEntries(
  log: PrimaryLog,
  length: number,
  entries: readonly PrimaryLogEntry[],
): LogMergeResult {
  const firstNew = entries.findIndex((entry, i) => !isSameEntry(chunkedListAt(log, length + i), entry))
  if (firstNew < 0) return { log, removed: [] }
  const common = length + firstNew
  const merged = entries
    .slice(firstNew)
    .reduce<PrimaryLog>((list, entry) => chunkedListPush(list, entry), chunkedListTruncate(log, common))
  return { log: merged, removed: chunkedListSlice(log, common) }
}

const isSameEntry = (a: PrimaryLogEntry | undefined, b: PrimaryLogEntry): boolean =>
  a === b || (a?.epoch === b.epoch && a.write?.id === b.write?.id)

/** The database state that results from applying a log. */
export interface PrimaryBackupDatabase {
  readonly values: Readonly<Record<string, Value>>
  /** For each client session, the serial number and log position of its last write. Used to deduplicate retries. */
  readonly sessions: Readonly<Record<string, { readonly serial: number; readonly length: number }>>
}

export const isRowId = (key: string): boolean => /^\d{1,12}$/.test(key)

/** Returns the highest numeric key, or 0 if there are no rows. */
export const highestRowId = ({ values }: PrimaryBackupDatabase): number =>
  Object.keys(values)
    .filter(isRowId)
    .reduce((highest, id) => Math.max(highest, Number(id)), 0)

/** Applies the whole log to an empty database, as a standby does before it serves requests. */
export function rebuildStoreFromLog(log: PrimaryLog): PrimaryBackupDatabase {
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
export const applyLoggedWrite = (
  { values, sessions }: PrimaryBackupDatabase,
  write: PrimaryLogWrite,
  length: number,
): PrimaryBackupDatabase => ({
  values: { ...values, [write.key]: write.value },
  sessions: { ...sessions, [write.session]: { serial: write.serial, length } },
})
