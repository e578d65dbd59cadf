import type { TxnGraphHubTarget } from '../graph/dependency-graph.ts'
import type { Txn } from '../transactions.ts'
import type { TxnHistoryIndex } from './history-index.ts'
import type { TxnWrite } from './write-index.ts'

/**
 * Returns true unless the transaction aborted. Counting an unknown outcome as committed is safe, because such a
 * transaction is on a dependency cycle only if one of its writes was read.
 */
export const mayHaveCommitted = ({ outcome }: Txn): boolean => outcome !== 'failed'

/** Returns the writes to `key` that may have committed and have a unique value. */
export const getUniqueUnabortedWrites = (key: string, { writes }: TxnHistoryIndex): readonly TxnWrite[] =>
  (writes.byKey.get(key) ?? []).filter(
    (write) => mayHaveCommitted(write.txn) && writes.findUnique(key, write.value) === write,
  )

export const txnWritesToHubTargets = (writes: readonly TxnWrite[]): readonly TxnGraphHubTarget[] =>
  writes.map(({ txn, value }) => ({ to: txn.index, evidence: { written: value, at: getTxnEndTimeOrZero(txn) } }))

/** Returns the logical time at which the transaction ended, or 0 if that is unknown. */
export const getTxnEndTimeOrZero = ({ end }: Txn): number => (end < Infinity ? end : 0)
