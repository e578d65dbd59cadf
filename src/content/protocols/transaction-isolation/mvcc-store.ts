import type { EngineEffect, Micros, Value } from '../../../core/engine/protocol.ts'
import { getLatestCommittedVersion, isTxnActive } from './definitions.ts'
import type {
  MvccConfig,
  MvccHandlerResult,
  MvccDatabaseDisk,
  FinishedTxn,
  MvccInputEvent,
  MvccIsolationLevel,
  MvccDatabaseState,
  ServerSideTxn,
  RowVersion,
} from './definitions.ts'

/** A mutable copy of the database, which a handler changes and then returns as the server's new state. */
export interface MvccWorkingCopy {
  readonly config: MvccConfig
  readonly mono: Micros
  readonly rows: Map<string, readonly RowVersion[]>
  readonly txns: Map<number, ServerSideTxn>
  readonly effects: EngineEffect[]
  disk: MvccDatabaseDisk
  commits: number
  finished: readonly FinishedTxn[]
}

export function createMvccWorkingCopy(server: MvccDatabaseState, { config, mono }: MvccInputEvent): MvccWorkingCopy {
  const { disk, commits, finished } = server
  const rows = new Map(Object.entries(server.versions))
  const txns = new Map(server.txns.map((txn) => [txn.number, txn]))
  return { config, mono, rows, txns, effects: [], disk, commits, finished }
}

export function mvccChangesToHandlerResult(store: MvccWorkingCopy): Required<MvccHandlerResult> {
  const { disk, commits, rows, txns, finished, effects } = store
  return { patch: { disk, commits, versions: Object.fromEntries(rows), txns: [...txns.values()], finished }, effects }
}

export function updateTxn(store: MvccWorkingCopy, txn: ServerSideTxn, patch: Partial<ServerSideTxn>): ServerSideTxn {
  const updated = { ...(store.txns.get(txn.number) as ServerSideTxn), ...patch }
  store.txns.set(txn.number, updated)
  return updated
}

export const getOtherTxns = (store: MvccWorkingCopy, { number }: ServerSideTxn): readonly ServerSideTxn[] =>
  [...store.txns.values()].filter((txn) => txn.number !== number)

export const getActiveTxns = (store: MvccWorkingCopy): readonly ServerSideTxn[] =>
  [...store.txns.values()].filter(isTxnActive)

/** Returns whether a level reads a snapshot and never overwrites newer versions (Berenson et al. 1995, §4.2). */
export const usesSnapshotIsolation = (level: MvccIsolationLevel): boolean =>
  level === 'snapshot' || level === 'serializable'

/** Returns true if reads at this isolation level use a snapshot. Includes MySQL's repeatable read. */
export const usesSnapshotReads = (level: MvccIsolationLevel): boolean =>
  level === 'repeatable read' || usesSnapshotIsolation(level)

export const getRowVersions = (store: MvccWorkingCopy, key: string): readonly RowVersion[] => store.rows.get(key) ?? []

export function readRowVisibleToTxn(store: MvccWorkingCopy, txn: ServerSideTxn, key: string): Value {
  const row = getRowVersions(store, key)
  const own = row.findLast((version) => version.txn === txn.number)
  if (own) return own.value
  if (txn.level === 'read uncommitted') return row.at(-1)?.value ?? null
  if (!usesSnapshotReads(txn.level)) return getLatestCommittedVersion(row)?.value ?? null
  return row.findLast((version) => isVersionInSnapshot(version, txn))?.value ?? null
}

export const isVersionInSnapshot = ({ committedAt }: RowVersion, { snapshot }: ServerSideTxn): boolean =>
  committedAt !== null && snapshot !== null && committedAt <= snapshot

/** Returns the transaction's own write to the row, or else the latest committed value. */
export const readOwnOrLatestCommitted = (store: MvccWorkingCopy, txn: ServerSideTxn, key: string): Value => {
  const row = getRowVersions(store, key)
  return (row.findLast((version) => version.txn === txn.number) ?? getLatestCommittedVersion(row))?.value ?? null
}

export const isChangedSinceSnapshot = (store: MvccWorkingCopy, txn: ServerSideTxn, key: string): boolean => {
  const newest = getLatestCommittedVersion(getRowVersions(store, key))
  return newest !== undefined && !isVersionInSnapshot(newest, txn)
}

export const getSortedRowKeys = (store: MvccWorkingCopy): readonly string[] => [...store.rows.keys()].sort()

export function writeRowVersion(store: MvccWorkingCopy, txn: ServerSideTxn, key: string, value: Value): void {
  const version: RowVersion = { value, txn: txn.number, op: txn.op, committedAt: null }
  store.rows.set(key, [...getRowVersions(store, key).filter((other) => other.txn !== txn.number), version])
  if (!txn.writeSet.includes(key)) updateTxn(store, txn, { writeSet: [...txn.writeSet, key] })
}

export function commitRowVersions(store: MvccWorkingCopy, txn: ServerSideTxn, committedAt: number): void {
  const commit = (version: RowVersion) => (version.txn === txn.number ? { ...version, committedAt } : version)
  for (const key of txn.writeSet) store.rows.set(key, getRowVersions(store, key).map(commit))
}

export function discardRowVersions(store: MvccWorkingCopy, { number, writeSet }: ServerSideTxn): void {
  const isByOtherTxn = (version: RowVersion) => version.txn !== number
  for (const key of writeSet) store.rows.set(key, getRowVersions(store, key).filter(isByOtherTxn))
}

/** Removes the versions that no transaction can see any more, and deleted rows. */
export function vacuumRowVersions(store: MvccWorkingCopy): void {
  const oldest = getActiveTxns(store)
    .filter(({ level }) => usesSnapshotReads(level))
    .reduce((min, { snapshot }) => Math.min(min, snapshot ?? min), store.commits)
  for (const [key, row] of store.rows) {
    const from = row.findLastIndex(({ committedAt }) => committedAt !== null && committedAt <= oldest)
    const live = from > 0 ? row.slice(from) : row
    if (live.every(({ value, committedAt }) => value === null && committedAt !== null)) store.rows.delete(key)
    else if (live !== row) store.rows.set(key, live)
  }
}

export const getRowLockHolders = (store: MvccWorkingCopy, txn: ServerSideTxn, key: string): readonly ServerSideTxn[] =>
  getOtherTxns(store, txn).filter((other) => isTxnActive(other) && other.locks.includes(key))
