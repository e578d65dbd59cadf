/** Names one attempt of a transaction: `T2`, and `T2#2` after its first restart. The number is the timestamp. */
export type TxnAttemptName = string
type LockMode = 'shared' | 'exclusive'

export const getTxnNumber = (txn: TxnAttemptName): number => Number.parseInt(txn.slice(1), 10)
export const isOlderTxn = (a: TxnAttemptName, b: TxnAttemptName): boolean => getTxnNumber(a) < getTxnNumber(b)
export const getYoungestTxn = (txns: readonly TxnAttemptName[]): TxnAttemptName =>
  txns.reduce((youngest, txn) => (isOlderTxn(youngest, txn) ? txn : youngest))

export interface TxnLockRequest {
  readonly txn: TxnAttemptName
  readonly key: string
  readonly mode: LockMode
}

export interface LockTableEntry extends TxnLockRequest {
  readonly isHeld: boolean
  /** The blockers of a waiting request to which the site has already applied its deadlock handling. */
  readonly handledBlockers: readonly TxnAttemptName[]
}

/** The held locks and the waiting requests of one site. The requests for a key are in queue order. */
export type LockTable = readonly LockTableEntry[]

export const areLocksInConflict = (a: TxnLockRequest, b: TxnLockRequest): boolean =>
  a.key === b.key && a.txn !== b.txn && (a.mode === 'exclusive' || b.mode === 'exclusive')

/** Returns the transactions that hold a conflicting lock, or whose conflicting request is ahead in the queue. */
export function getLockBlockers(table: LockTable, request: LockTableEntry): readonly TxnAttemptName[] {
  const position = table.indexOf(request)
  const blocking = table.filter((other, i) => (other.isHeld || i < position) && areLocksInConflict(request, other))
  return [...new Set(blocking.map(({ txn }) => txn))]
}

const isSameLock = (a: TxnLockRequest, b: TxnLockRequest): boolean => a.txn === b.txn && a.key === b.key

/** Adds a request to its key's queue. Upgrades go first, because the other requests wait for their shared locks. */
export function withQueuedLockRequest(table: LockTable, { txn, key, mode }: TxnLockRequest): LockTable {
  const entry = { txn, key, mode, isHeld: false, handledBlockers: [] }
  const isHolder = (one: TxnLockRequest) => table.some((other) => other.isHeld && isSameLock(other, one))
  if (!isHolder(entry)) return [...table, entry]
  return [...table.filter(isHolder), entry, ...table.filter((other) => !isHolder(other))]
}

/** Replaces the request, and the shared lock that it upgrades, with a held lock. */
export const withGrantedLock = (table: LockTable, { txn, key, mode }: TxnLockRequest): LockTable => [
  ...table.filter((other) => !isSameLock(other, { txn, key, mode })),
  { txn, key, mode, isHeld: true, handledBlockers: [] },
]

export const withoutWaitingLockRequest = (table: LockTable, txn: TxnAttemptName): LockTable =>
  table.filter((entry) => entry.isHeld || entry.txn !== txn)

/** Removes a transaction's lock on `key`, or else all its locks and its waiting request. */
export const withoutTxnLocks = (table: LockTable, txn: TxnAttemptName, key?: string): LockTable =>
  table.filter((entry) => entry.txn !== txn || (key !== undefined && entry.key !== key))

export interface WaitForEdge {
  readonly from: TxnAttemptName
  readonly to: TxnAttemptName
}

export const getWaitForEdges = (table: LockTable): readonly WaitForEdge[] =>
  table.flatMap((entry) => (entry.isHeld ? [] : getLockBlockers(table, entry).map((to) => ({ from: entry.txn, to }))))

export const hasWaitForEdge = (
  edges: readonly WaitForEdge[],
  from: TxnAttemptName,
  to: TxnAttemptName | undefined,
): boolean => edges.some((edge) => edge.from === from && edge.to === to)

/** Returns the transactions of a shortest cycle that starts with `edge`, if there is one. */
export function findCycleThroughEdge(
  edges: readonly WaitForEdge[],
  edge: WaitForEdge,
): readonly TxnAttemptName[] | undefined {
  const paths = new Map([[edge.to, [edge.from]]])
  for (const [txn, path] of paths) {
    if (txn === edge.from) return path
    for (const { from, to } of edges) if (from === txn && !paths.has(to)) paths.set(to, [...path, txn])
  }
  return undefined
}

export function findTxnCycle(edges: readonly WaitForEdge[]): readonly TxnAttemptName[] | undefined {
  for (const edge of edges) {
    const cycle = findCycleThroughEdge(edges, edge)
    if (cycle) return cycle
  }
  return undefined
}

export const formatTxnCycle = (cycle: readonly TxnAttemptName[]): string => [...cycle, cycle[0]].join(' → ')
export const formatWaitForEdges = (edges: readonly WaitForEdge[]): string =>
  edges.map(({ from, to }) => `${from}→${to}`).join(', ') || 'no edges'
