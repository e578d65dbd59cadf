import type { EngineEffect, Micros, Value } from '../../../core/engine/protocol.ts'
import { getLatestCommittedVersion, isTxnActive } from './definitions.ts'
import type {
  Config,
  Decision,
  DatabaseDisk,
  FinishedTxn,
  Event,
  DatabaseIsolationLevel,
  MvccDatabaseState,
  ServerSideTxn,
  RowVersion,
} from './definitions.ts'

/** A mutable working copy of the database for one step. `mvccWorkingCopyToDecision` turns it into the server's new state. */
export interface MvccWorkingCopy {
  readonly config: Config
  readonly mono: Micros
  readonly rows: Map<string, readonly RowVersion[]>
  readonly txns: Map<number, ServerSideTxn>
  readonly effects: EngineEffect[]
  disk: DatabaseDisk
  commits: number
  finished: readonly FinishedTxn[]
}

export function createMvccWorkingCopy(server: MvccDatabaseState, { config, mono }: Event): MvccWorkingCopy {
  return {
    config,
    mono,
    rows: new Map(Object.entries(server.versions)),
    txns: new Map(server.txns.map((txn) => [txn.number, txn])),
    effects: [],
    disk: server.disk,
    commits: server.commits,
    finished: server.finished,
  }
}

export const mvccWorkingCopyToDecision = (store: MvccWorkingCopy): Required<Decision> => ({
  patch: {
    disk: store.disk,
    commits: store.commits,
    versions: Object.fromEntries(store.rows),
    txns: [...store.txns.values()],
    finished: store.finished,
  },
  effects: store.effects,
})

export function updateTxn(
  store: MvccWorkingCopy,
  { number }: ServerSideTxn,
  patch: Partial<ServerSideTxn>,
): ServerSideTxn {
  const txn = { ...(store.txns.get(number) as ServerSideTxn), ...patch }
  store.txns.set(number, txn)
  return txn
}

export const getOtherTxns = (store: MvccWorkingCopy, { number }: ServerSideTxn): readonly ServerSideTxn[] =>
  [...store.txns.values()].filter((txn) => txn.number !== number)

export const getActiveTxns = (store: MvccWorkingCopy): readonly ServerSideTxn[] =>
  [...store.txns.values()].filter(isTxnActive)

/** Returns whether a level reads a snapshot and never overwrites newer versions (Berenson et al. 1995, §4.2). */
export const usesSnapshotIsolation = (level: DatabaseIsolationLevel): boolean =>
  level === 'snapshot' || level === 'serializable'

/** MySQL's repeatable read also reads from a snapshot, although its writes do not use it. */
const readsSnapshot = (level: DatabaseIsolationLevel): boolean =>
  level === 'repeatable read' || usesSnapshotIsolation(level)

export const getRowVersions = (store: MvccWorkingCopy, key: string): readonly RowVersion[] => store.rows.get(key) ?? []

export function readRowVisibleToTxn(store: MvccWorkingCopy, txn: ServerSideTxn, key: string): Value {
  const row = getRowVersions(store, key)
  const own = row.findLast((version) => version.txn === txn.number)
  if (own) return own.value
  if (txn.level === 'read uncommitted') return row.at(-1)?.value ?? null
  if (!readsSnapshot(txn.level)) return getLatestCommittedVersion(row)?.value ?? null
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

/** Returns the row keys in scan order. */
export const getSortedRowKeys = (store: MvccWorkingCopy): readonly string[] => [...store.rows.keys()].sort()

export function writeRowVersion(store: MvccWorkingCopy, txn: ServerSideTxn, key: string, value: Value): void {
  const version: RowVersion = { value, txn: txn.number, op: txn.op, committedAt: null }
  store.rows.set(key, [...getRowVersions(store, key).filter((other) => other.txn !== txn.number), version])
  if (!txn.writeSet.includes(key)) updateTxn(store, txn, { writeSet: [...txn.writeSet, key] })
}

export function commitRowVersions(
  store: MvccWorkingCopy,
  { number, writeSet }: ServerSideTxn,
  committedAt: number,
): void {
  for (const key of writeSet) {
    const row = getRowVersions(store, key).map((version) =>
      version.txn === number ? { ...version, committedAt } : version,
    )
    store.rows.set(key, row)
  }
}

export function discardRowVersions(store: MvccWorkingCopy, { number, writeSet }: ServerSideTxn): void {
  for (const key of writeSet) {
    store.rows.set(
      key,
      getRowVersions(store, key).filter((version) => version.txn !== number),
    )
  }
}

/** Removes the versions that no transaction can see any more, and deleted rows. */
export function vacuumRowVersions(store: MvccWorkingCopy): void {
  const oldest = getActiveTxns(store)
    .filter(({ level }) => readsSnapshot(level))
    .reduce((min, { snapshot }) => Math.min(min, snapshot ?? min), store.commits)
  for (const [key, row] of store.rows) {
    const from = row.findLastIndex(({ committedAt }) => committedAt !== null && committedAt <= oldest)
    const live = from > 0 ? row.slice(from) : row
    if (live.every(({ value, committedAt }) => value === null && committedAt !== null)) store.rows.delete(key)
    else if (live !== row) store.rows.set(key, live)
  }
}

export function getRowLockHolders(
  store: MvccWorkingCopy,
  { number }: ServerSideTxn,
  key: string,
): readonly ServerSideTxn[] {
  return [...store.txns.values()].filter(
    (other) => other.number !== number && isTxnActive(other) && other.locks.includes(key),
  )
}
