import { groupBy } from '#engine/lib/lists.ts'
import { findShortestPath } from '../order-search.ts'
import { getVersionNumber, type TxnScheduleOperation } from './notation.ts'

/** An operation of the schedule, or a commit that the schedule implies. */
export interface TxnScheduleStep extends TxnScheduleOperation {
  /** The index among all steps. */
  readonly time: number
  /** Counts the operations as written, from 1. An implied commit has none. */
  readonly position?: number
  /** Marks a read that takes an exclusive lock. Only the steps for locking have it. */
  readonly isForUpdate?: boolean
}

export type TxnScheduleSteps = readonly TxnScheduleStep[]

export const hasImplicitTxnCommits = (operations: readonly TxnScheduleOperation[]): boolean =>
  operations.every(({ item }) => item !== '')

export function toTxnScheduleSteps(operations: readonly TxnScheduleOperation[]): TxnScheduleSteps {
  const lastIndexes = new Map(hasImplicitTxnCommits(operations) ? operations.map(({ txn }, i) => [txn, i]) : [])
  return operations
    .flatMap((operation, i) => [
      { ...operation, position: i + 1 },
      ...(lastIndexes.get(operation.txn) === i
        ? [{ action: 'c' as const, txn: operation.txn, item: '', line: 0 }]
        : []),
    ])
    .map((step, time) => ({ ...step, time }))
}

/** Maps each transaction to its commit or abort. */
export const getCommitOrAbortByTxn = (steps: TxnScheduleSteps): ReadonlyMap<number, TxnScheduleStep> =>
  new Map(steps.filter(({ item }) => item === '').map((step) => [step.txn, step]))

export function withoutAbortedTxns(steps: TxnScheduleSteps): TxnScheduleSteps {
  const ends = getCommitOrAbortByTxn(steps)
  return steps.filter(({ txn }) => ends.get(txn)?.action !== 'a')
}

/** Pairs each read with the write that it reads from. A read of the initial value has no write. */
export function findReadsFrom(
  steps: TxnScheduleSteps,
): { read: TxnScheduleStep; write: TxnScheduleStep | undefined }[] {
  const ends = getCommitOrAbortByTxn(steps)
  const isVisible = (write: TxnScheduleStep, read: TxnScheduleStep) => {
    const { item, time } = read
    if (write.action !== 'w' || write.item !== item || write.time > time) return false
    if (read.version !== undefined) return getVersionNumber(write) === getVersionNumber(read)
    const end = ends.get(write.txn)
    return end?.action !== 'a' || end.time > time
  }
  return steps
    .filter(({ action }) => action === 'r')
    .map((read) => ({ read, write: steps.findLast((write) => isVisible(write, read)) }))
}

/** Two conflicting operations, and their transactions `from` and `to`. */
export interface TxnScheduleConflict {
  readonly from: number
  readonly to: number
  readonly first: TxnScheduleStep
  readonly second: TxnScheduleStep
}

type Access = Omit<TxnScheduleStep, 'time'>

export const isExclusiveAccess = ({ action, isForUpdate = false }: Access): boolean => action === 'w' || isForUpdate

export const areOperationsInConflict = (a: Access, b: Access): boolean =>
  a.txn !== b.txn && a.item === b.item && (isExclusiveAccess(a) || isExclusiveAccess(b))

/** Keeps the first of the conflicts that have the same second operation. */
export const keepFirstConflicts = <Conflict extends TxnScheduleConflict>(conflicts: readonly Conflict[]): Conflict[] =>
  [...groupBy(conflicts, ({ second }) => second).values()].flatMap((group) => group.slice(0, 1))

/** Returns all conflicts, sorted by their second operation and then by their first. */
export const findScheduleConflicts = (steps: TxnScheduleSteps): TxnScheduleConflict[] =>
  steps.flatMap((second, i) =>
    steps
      .slice(0, i)
      .filter((first) => areOperationsInConflict(first, second))
      .map((first) => ({ from: first.txn, to: second.txn, first, second })),
  )

/** Returns the earliest conflict behind each edge of the precedence graph, sorted by transaction numbers. */
export const toPrecedenceEdges = (conflicts: readonly TxnScheduleConflict[]): TxnScheduleConflict[] =>
  [...groupBy(conflicts, ({ from, to }) => `${from} ${to}`).values()]
    .flatMap((group) => group.slice(0, 1))
    .toSorted((a, b) => a.from - b.from || a.to - b.to)

/** Sorts the transactions topologically. If that is impossible, returns the edges of a cycle instead. */
export function sortTxnsTopologically<Edge extends { readonly from: number; readonly to: number }>(
  txns: readonly number[],
  edges: readonly Edge[],
): { readonly order: readonly number[]; readonly cycle: readonly Edge[] } {
  const incoming = groupBy(edges, ({ to }) => to)
  const done = new Set<number>()
  const findBlocking = (txn: number) => incoming.get(txn)?.find(({ from }) => !done.has(from))
  const findNext = () => txns.find((txn) => !done.has(txn) && !findBlocking(txn))
  for (let next = findNext(); next !== undefined; next = findNext()) done.add(next)
  // Following edges backwards among the remaining transactions ends up on a cycle.
  let edge = edges.find(({ from }) => !done.has(from))
  for (let i = 0; edge && i < txns.length; i++) edge = findBlocking(edge.from)
  if (!edge) return { order: [...done], cycle: [] }
  const outgoing = groupBy(edges, ({ from }) => from)
  const cycle = [edge, ...(findShortestPath(outgoing, edge.to, edge.from) ?? [])]
  const start = cycle.findIndex(({ from }) => cycle.every((other) => other.from >= from))
  return { order: [], cycle: [...cycle.slice(start), ...cycle.slice(0, start)] }
}

/** Returns further cycles, until each edge that lies on a cycle is in `first` or in one of them. */
export function findOtherCycles(edges: readonly TxnScheduleConflict[], first: readonly TxnScheduleConflict[]) {
  const outgoing = groupBy(edges, ({ from }) => from)
  const covered = new Set(first)
  return edges.flatMap((edge) => {
    const back = covered.has(edge) ? undefined : findShortestPath(outgoing, edge.to, edge.from)
    if (!back) return []
    for (const other of back) covered.add(other)
    return [[edge, ...back]]
  })
}
