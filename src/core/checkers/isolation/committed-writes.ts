import type { FanOutTarget } from './dependency-graph.ts'
import type { Txn } from './transactions.ts'
import type { TxnHistoryIndex } from './txn-history-index.ts'
import type { TxnWrite } from './write-index.ts'

/**
 * Returns true unless the transaction aborted. Including an indeterminate transaction is safe: if none of its writes
 * was read, it is on no cycle, and if one was, it is assumed to have committed.
 */
export const mayHaveCommitted = ({ outcome }: Txn): boolean => outcome !== 'failed'

/** Returns the writes to `key` that may have committed and have a unique value. */
export const getTraceableWrites = (key: string, { writes }: TxnHistoryIndex): readonly TxnWrite[] =>
  (writes.byKey.get(key) ?? []).filter(
    (write) => mayHaveCommitted(write.txn) && writes.findUnique(key, write.value) === write,
  )

export const writesToFanOutTargets = (writes: readonly TxnWrite[]): readonly FanOutTarget[] =>
  writes.map(({ txn, value }) => ({ to: txn.index, evidence: { written: value, at: txnEndOrZero(txn) } }))

/** Returns the transaction's end position, or 0 if it is unknown, so that `Math.max` ignores it. */
export const txnEndOrZero = ({ end }: Txn): number => (end < Infinity ? end : 0)
