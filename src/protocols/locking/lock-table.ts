/** Names one attempt of a transaction: `T2`, and `T2#2` after its first restart. The number is the timestamp. */
export type AttemptName = string
type LockMode = 'shared' | 'exclusive'

export const getTxnNumber = (txn: AttemptName): number => Number.parseInt(txn.slice(1), 10)
/** Returns `T2` for any attempt of that transaction. */
export const getTxnName = (attempt: AttemptName): string => `T${getTxnNumber(attempt)}`
export const isOlder = (a: AttemptName, b: AttemptName): boolean => getTxnNumber(a) < getTxnNumber(b)
export const getYoungest = (txns: readonly AttemptName[]): AttemptName =>
  txns.reduce((youngest, txn) => (isOlder(youngest, txn) ? txn : youngest))

export interface LockRequest {
  readonly txn: AttemptName
  readonly key: string
  readonly mode: LockMode
}

export interface LockTableEntry extends LockRequest {
  readonly isHeld: boolean
  /** The blockers of a waiting request to which the site has already applied its deadlock handling. */
  readonly handledBlockers: readonly AttemptName[]
}

/** The held locks and the waiting requests of one site. The requests for a key are in queue order. */
export type LockTable = readonly LockTableEntry[]

export const areLocksInConflict = (a: LockRequest, b: LockRequest): boolean =>
  a.key === b.key && a.txn !== b.txn && (a.mode === 'exclusive' || b.mode === 'exclusive')

/** Returns the transactions that hold a conflicting lock, or whose conflicting request is ahead in the queue. */
export function getBlockers(table: LockTable, request: LockTableEntry): readonly AttemptName[] {
  const position = table.indexOf(request)
  const blocking = table.filter((other, i) => (other.isHeld || i < position) && areLocksInConflict(request, other))
  return [...new Set(blocking.map(({ txn }) => txn))]
}

const isSameLock = (a: LockRequest, b: LockRequest): boolean => a.txn === b.txn && a.key === b.key

/** Adds a request to its key's queue. Upgrades go first, because the other requests wait for their shared locks. */
export function withQueuedRequest(table: LockTable, { txn, key, mode }: LockRequest): LockTable {
  const entry = { txn, key, mode, isHeld: false, handledBlockers: [] }
  const isHolder = (one: LockRequest) => table.some((other) => other.isHeld && isSameLock(other, one))
  if (!isHolder(entry)) return [...table, entry]
  return [...table.filter(isHolder), entry, ...table.filter((other) => !isHolder(other))]
}

/** Replaces the request, and the shared lock that it upgrades, with a held lock. */
export const withGrantedLock = (table: LockTable, { txn, key, mode }: LockRequest): LockTable => [
  ...table.filter((other) => !isSameLock(other, { txn, key, mode })),
  { txn, key, mode, isHeld: true, handledBlockers: [] },
]

export const withoutWaitingRequest = (table: LockTable, txn: AttemptName): LockTable =>
  table.filter((entry) => entry.isHeld || entry.txn !== txn)

/** Removes a transaction's lock on `key`, or else all its locks and its waiting request. */
export const withoutLocks = (table: LockTable, txn: AttemptName, key?: string): LockTable =>
  table.filter((entry) => entry.txn !== txn || (key !== undefined && entry.key !== key))

export interface WaitForEdge {
  readonly from: AttemptName
  readonly to: AttemptName
}

export const getWaitForEdges = (table: LockTable): readonly WaitForEdge[] =>
  table.flatMap((entry) => (entry.isHeld ? [] : getBlockers(table, entry).map((to) => ({ from: entry.txn, to }))))

export const hasWaitForEdge = (
  edges: readonly WaitForEdge[],
  from: AttemptName,
  to: AttemptName | undefined,
): boolean => edges.some((edge) => edge.from === from && edge.to === to)

export const formatCycle = (cycle: readonly AttemptName[]): string => [...cycle, cycle[0]].join(' → ')
export const formatWaitForEdges = (edges: readonly WaitForEdge[]): string =>
  edges.map(({ from, to }) => `${from}→${to}`).join(', ') || 'no edges'
