import {
  findReadsFrom,
  getCommitOrAbortByTxn,
  withoutAbortedTxns,
  type TxnScheduleConflict,
  type TxnScheduleStep,
  type TxnScheduleSteps,
} from './conflicts.ts'

/** The dependencies between the transactions of a multiversion schedule (Adya 1999, §3.1). */

const toDependency = (first: TxnScheduleStep, second: TxnScheduleStep): TxnScheduleConflict[] =>
  first.txn === second.txn ? [] : [{ from: first.txn, to: second.txn, first, second }]

/** Returns the dependencies without aborted transactions. The versions of an item are in the order of their commits. */
export function findVersionDependencies(steps: TxnScheduleSteps): TxnScheduleConflict[] {
  const kept = withoutAbortedTxns(steps)
  const ends = getCommitOrAbortByTxn(steps)
  // Active transactions come last, in the order of their first operations.
  const getRank = ({ txn }: TxnScheduleStep) =>
    ends.get(txn)?.time ?? steps.length + steps.findIndex((step) => step.txn === txn)
  const writes = kept.filter(({ action }) => action === 'w')
  const listNewerWrites = (item: string, write: TxnScheduleStep | undefined) =>
    writes.filter((other) => other.item === item && (!write || getRank(write) < getRank(other)))

  const ofReads = findReadsFrom(steps).flatMap(({ read, write }) => {
    if (!kept.includes(read) || (write && !kept.includes(write))) return []
    const missed = listNewerWrites(read.item, write).flatMap((newer) => toDependency(read, newer))
    return write ? [...toDependency(write, read), ...missed] : missed
  })
  const ofWrites = writes.flatMap((write) =>
    listNewerWrites(write.item, write).flatMap((newer) => toDependency(write, newer)),
  )
  return [...ofReads, ...ofWrites]
}

/** Returns a read whose version it cannot see in any serial order, with the reason. */
export function findUnserializableRead(steps: TxnScheduleSteps) {
  const kept = withoutAbortedTxns(steps)
  for (const { read, write } of findReadsFrom(steps)) {
    if (!kept.includes(read) || write?.txn === read.txn) continue
    if (write && !kept.includes(write)) return { read, problem: 'reads the version of a transaction that aborts' }

    const writes = kept.filter(({ action, item }) => action === 'w' && item === read.item)
    if (writes.some(({ txn, time }) => txn === read.txn && time < read.time))
      return { read, problem: 'does not read the version that its own transaction has written' }
    if (writes.some(({ txn, time }) => txn === write?.txn && time > read.time))
      return { read, problem: 'reads a value that its writer later overwrites' }
  }
  return undefined
}
