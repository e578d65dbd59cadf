import type { EngineEffect, Micros, Value } from '../../../core/engine/protocol.ts'
import { getLatestCommittedVersion, isTxnActive } from './definitions.ts'
import type {
  Config,
  Decision,
  DatabaseDisk,
  FinishedTxn,
  Event,
  DatabaseIsolationLevel,
  DatabaseServer,
  DatabaseTxn,
  RowVersion,
} from './definitions.ts'

/** A mutable working copy of the database for one step. `closeMvccStore` turns it into the server's new state. */
export interface MvccStore {
  readonly config: Config
  readonly mono: Micros
  readonly rows: Map<string, readonly RowVersion[]>
  readonly txns: Map<number, DatabaseTxn>
  readonly effects: EngineEffect[]
  disk: DatabaseDisk
  commits: number
  finished: readonly FinishedTxn[]
}

export function openMvccStore(server: DatabaseServer, { config, mono }: Event): MvccStore {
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

export const closeMvccStore = (store: MvccStore): Required<Decision> => ({
  patch: {
    disk: store.disk,
    commits: store.commits,
    versions: Object.fromEntries(store.rows),
    txns: [...store.txns.values()],
    finished: store.finished,
  },
  effects: store.effects,
})

export function updateTxn(store: MvccStore, { number }: DatabaseTxn, patch: Partial<DatabaseTxn>): DatabaseTxn {
  const txn = { ...(store.txns.get(number) as DatabaseTxn), ...patch }
  store.txns.set(number, txn)
  return txn
}

export const getOtherTxns = (store: MvccStore, { number }: DatabaseTxn): readonly DatabaseTxn[] =>
  [...store.txns.values()].filter((txn) => txn.number !== number)

export const getActiveTxns = (store: MvccStore): readonly DatabaseTxn[] => [...store.txns.values()].filter(isTxnActive)

/** Returns whether a level reads a snapshot and never overwrites newer versions (Berenson et al. 1995, §4.2). */
export const usesSnapshotIsolation = (level: DatabaseIsolationLevel): boolean =>
  level === 'snapshot' || level === 'serializable'

/** MySQL's repeatable read also reads from a snapshot, although its writes do not use it. */
const readsSnapshot = (level: DatabaseIsolationLevel): boolean =>
  level === 'repeatable read' || usesSnapshotIsolation(level)

export const getRowVersions = (store: MvccStore, key: string): readonly RowVersion[] => store.rows.get(key) ?? []

export function readVisibleValue(store: MvccStore, txn: DatabaseTxn, key: string): Value {
  const row = getRowVersions(store, key)
  const own = row.findLast((version) => version.txn === txn.number)
  if (own) return own.value
  if (txn.level === 'read uncommitted') return row.at(-1)?.value ?? null
  if (!readsSnapshot(txn.level)) return getLatestCommittedVersion(row)?.value ?? null
  return row.findLast((version) => isVersionInSnapshot(version, txn))?.value ?? null
}

export const isVersionInSnapshot = ({ committedAt }: RowVersion, { snapshot }: DatabaseTxn): boolean =>
  committedAt !== null && snapshot !== null && committedAt <= snapshot

/** Returns the transaction's own write to the row, or else the latest committed value. */
export const readLatestValue = (store: MvccStore, txn: DatabaseTxn, key: string): Value => {
  const row = getRowVersions(store, key)
  return (row.findLast((version) => version.txn === txn.number) ?? getLatestCommittedVersion(row))?.value ?? null
}

export const isChangedSinceSnapshot = (store: MvccStore, txn: DatabaseTxn, key: string): boolean => {
  const newest = getLatestCommittedVersion(getRowVersions(store, key))
  return newest !== undefined && !isVersionInSnapshot(newest, txn)
}

/** Returns the row keys in scan order. */
export const getSortedRowKeys = (store: MvccStore): readonly string[] => [...store.rows.keys()].sort()

export function writeRowVersion(store: MvccStore, txn: DatabaseTxn, key: string, value: Value): void {
  const version: RowVersion = { value, txn: txn.number, op: txn.op, committedAt: null }
  store.rows.set(key, [...getRowVersions(store, key).filter((other) => other.txn !== txn.number), version])
  if (!txn.writeSet.includes(key)) updateTxn(store, txn, { writeSet: [...txn.writeSet, key] })
}

export function commitRowVersions(store: MvccStore, { number, writeSet }: DatabaseTxn, committedAt: number): void {
  for (const key of writeSet) {
    const row = getRowVersions(store, key).map((version) =>
      version.txn === number ? { ...version, committedAt } : version,
    )
    store.rows.set(key, row)
  }
}

export function discardRowVersions(store: MvccStore, { number, writeSet }: DatabaseTxn): void {
  for (const key of writeSet) {
    store.rows.set(
      key,
      getRowVersions(store, key).filter((version) => version.txn !== number),
    )
  }
}

/** Removes the versions that no transaction can see any more, and deleted rows. */
export function vacuumRowVersions(store: MvccStore): void {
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

export function getLockHolders(store: MvccStore, { number }: DatabaseTxn, key: string): readonly DatabaseTxn[] {
  return [...store.txns.values()].filter(
    (other) => other.number !== number && isTxnActive(other) && other.locks.includes(key),
  )
}
