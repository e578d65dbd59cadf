/** Finds the anomaly in a schedule of two transactions. It decides which schedules `anomaly.v1.ts` accepts. */
import {
  findReadsFrom,
  findScheduleConflicts,
  getCommitOrAbortByTxn,
  sortTxnsTopologically,
  withoutAbortedTxns,
  type TxnScheduleConflict,
  type TxnScheduleStep,
  type TxnScheduleSteps,
} from '#practice/cases/schedule/conflicts.ts'
import { formatTxnOrder } from '#practice/cases/schedule/descriptions.ts'
import { formatTxnName } from '#practice/cases/schedule/notation.ts'

export type AnomalyId = 'dirty-read' | 'non-repeatable-read' | 'read-skew' | 'lost-update' | 'write-skew' | 'none'

export interface Finding {
  readonly anomaly: AnomalyId
  readonly reads: readonly TxnScheduleStep[]
  /** Another right choice of reads. */
  readonly otherReads?: readonly TxnScheduleStep[]
  /** Without an anomaly, the equivalent serial order of the committed transactions. */
  readonly serialOrder?: readonly number[]
  /** The step after which the finding is visible. */
  readonly last: TxnScheduleStep
  readonly reason: string
}

interface ReadAndWrite {
  readonly read: TxnScheduleStep
  readonly write: TxnScheduleStep
}

interface Dependencies {
  readonly steps: TxnScheduleSteps
  /** The reads that see a write, and those that come before a write of the other transaction. */
  readonly seen: readonly ReadAndWrite[]
  readonly missed: readonly ReadAndWrite[]
  readonly overwrites: readonly TxnScheduleConflict[]
  readonly abort: TxnScheduleStep | undefined
}

/** Returns `undefined` unless the steps have exactly one finding, with one clear choice of reads. */
export function findPairAnomaly(steps: TxnScheduleSteps): Finding | undefined {
  const dependencies = findDependencies(steps)
  const { seen, overwrites } = dependencies
  const ends = getCommitOrAbortByTxn(steps)
  const isUncommitted = (write: TxnScheduleStep, at: TxnScheduleStep) => at.time < (ends.get(write.txn)?.time ?? 0)

  // A database would make the second writer wait.
  if (overwrites.some(({ first, second }) => isUncommitted(first, second))) return undefined
  if (seen.some(({ read, write }) => isUncommitted(write, read))) return findDirtyRead(dependencies)

  const txns = [...ends.keys()].toSorted((a, b) => a - b)
  const { order, cycle } = sortTxnsTopologically(txns, findScheduleConflicts(withoutAbortedTxns(steps)))
  if (cycle.length === 0) return findHarmlessOverlap(dependencies, order)
  if (seen.length > 0) return findInconsistentReads(dependencies)
  if (overwrites.length > 0) return findLostUpdate(dependencies)
  return findWriteSkew(dependencies)
}

function findDependencies(steps: TxnScheduleSteps): Dependencies {
  const conflicts = findScheduleConflicts(steps)
  return {
    steps,
    seen: findReadsFrom(steps).flatMap(({ read, write }) => (write ? [{ read, write }] : [])),
    missed: conflicts
      .filter(({ first }) => first.action === 'r')
      .map(({ first, second }) => ({ read: first, write: second })),
    overwrites: conflicts.filter(({ first, second }) => first.action === 'w' && second.action === 'w'),
    abort: steps.find(({ action }) => action === 'a'),
  }
}

const getOnly = <Item>(items: readonly Item[]): Item | undefined => (items.length === 1 ? items[0] : undefined)
const toName = ({ txn }: TxnScheduleStep) => formatTxnName(txn)
const toFact = (step: TxnScheduleStep) => `${step.item} = ${step.value} (step ${step.position})`
const describeRead = (read: TxnScheduleStep) => `${toName(read)} reads ${toFact(read)}`

function findDirtyRead({ steps, seen, abort }: Dependencies): Finding | undefined {
  const dirty = getOnly(seen)
  if (!dirty || abort?.txn !== dirty.write.txn) return undefined

  const { read, write } = dirty
  const readsOfItem = steps.filter(({ action, txn, item }) => action === 'r' && txn === read.txn && item === read.item)
  if (readsOfItem.length > 1) return undefined

  const reason = `${describeRead(read)}, which ${toName(write)} has written but not committed. ${toName(write)} then aborts, so ${toName(read)} has used a value that was never committed.`
  return { anomaly: 'dirty-read', reads: [read], last: abort, reason }
}

/** Finds a reader that continues after its item was overwritten, in a schedule that is serializable in `order`. */
function findHarmlessOverlap({ steps, missed, abort }: Dependencies, order: readonly number[]): Finding | undefined {
  const [old] = missed
  const last = steps.at(-1)
  if (!old || !last) return undefined

  const { read, write } = old
  const continues = steps.some(({ txn, item, time }) => txn === read.txn && item !== '' && time > write.time)
  if (!continues || (abort && abort.txn !== write.txn)) return undefined

  const reason = abort
    ? `${toName(abort)} aborts, but ${toName(read)} reads none of its writes. The result is the same as if ${toName(abort)} had never run.`
    : `${describeRead(read)} before ${toName(write)} overwrites it, but the serial order ${formatTxnOrder(order)} gives the same reads and the same final values.`
  return { anomaly: 'none', reads: [], serialOrder: order.filter((txn) => txn !== abort?.txn), last, reason }
}

/** Finds a transaction that reads once before and once after the other's writes. */
function findInconsistentReads({ seen, missed, overwrites }: Dependencies): Finding | undefined {
  const old = getOnly(missed)
  const fresh = getOnly(seen)
  if (!old || !fresh) return undefined
  if (old.read.txn !== fresh.read.txn || overwrites.length > 0) return undefined

  const reads = [old.read, fresh.read]
  const writer = toName(old.write)
  if (old.read.item === fresh.read.item) {
    const reason = `${describeRead(old.read)}. ${writer} changes ${old.read.item} and commits. Then ${toName(old.read)} reads the same item again and gets ${toFact(fresh.read)}.`
    return { anomaly: 'non-repeatable-read', reads, last: fresh.read, reason }
  }

  const reason = `${describeRead(old.read)} from before ${writer}’s writes, and ${toFact(fresh.read)} from after them. These two values never belonged to the same committed state.`
  return { anomaly: 'read-skew', reads, last: fresh.read, reason }
}

function findLostUpdate({ missed, overwrites }: Dependencies): Finding | undefined {
  const overwrite = getOnly(overwrites)
  if (!overwrite) return undefined

  const { first: lost, second: last } = overwrite
  const read = missed.find(({ write }) => write === lost)?.read
  const involvesOtherItem = missed.some(({ write }) => write.item !== lost.item)
  if (!read || involvesOtherItem) return undefined

  const bothReads = missed.length > 1 && { otherReads: missed.slice(0, 2).map((pair) => pair.read) }
  const reason = `${describeRead(read)}. ${toName(lost)} writes ${toFact(lost)} and commits. ${toName(last)} has not seen that write and replaces it with ${toFact(last)}.`
  return { anomaly: 'lost-update', reads: [read], ...bothReads, last, reason }
}

function findWriteSkew({ steps, missed }: Dependencies): Finding | undefined {
  const [a, b] = missed.length === 2 ? missed : []
  const last = steps.at(-1)
  if (!a || !b || !last) return undefined
  // Each write can depend on the read that misses the other write.
  if (a.read.time > b.write.time || b.read.time > a.write.time) return undefined

  const describeMiss = ({ read, write }: ReadAndWrite) =>
    `${describeRead(read)} and misses ${toName(write)}’s write of ${read.item}.`
  const reason = `${describeMiss(a)} ${describeMiss(b)} They write different items and both commit, but in a serial order one would see the other’s write.`
  return { anomaly: 'write-skew', reads: [a.read, b.read], last, reason }
}
