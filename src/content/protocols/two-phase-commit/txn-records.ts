import {
  chunkedListAt,
  chunkedListPush,
  chunkedListSlice,
  chunkedListTruncate,
  type ChunkedList,
} from '../../../core/engine/chunked-list.ts'

interface TxnRecord {
  readonly txn: number
}

/** One record per transaction, sorted by number. Using a recent record costs the same however many there are. */
export type TxnRecords<T extends TxnRecord> = ChunkedList<T>

/** The number of most recent transactions that the graph and the table show. */
export const MAX_SHOWN_TXNS = 40

/** Returns the number of records before `txn`. Searches backwards, because most messages concern a recent transaction. */
function countRecordsBefore(records: TxnRecords<TxnRecord>, txn: number): number {
  let count = records.length
  while (count > 0 && (chunkedListAt(records, count - 1)?.txn ?? 0) >= txn) count--
  return count
}

export function findTxnRecord<T extends TxnRecord>(records: TxnRecords<T>, txn: number): T | undefined {
  const record = chunkedListAt(records, countRecordsBefore(records, txn))
  return record?.txn === txn ? record : undefined
}

/** Adds a record, or replaces the one for the same transaction. */
export function withTxnRecord<T extends TxnRecord>(records: TxnRecords<T>, record: T): TxnRecords<T> {
  const index = countRecordsBefore(records, record.txn)
  const later = chunkedListSlice(records, index).filter(({ txn }) => txn !== record.txn)
  return [record, ...later].reduce((list, item) => chunkedListPush(list, item), chunkedListTruncate(records, index))
}

export const getRecentTxnRecords = <T extends TxnRecord>(records: TxnRecords<T>): readonly T[] =>
  chunkedListSlice(records, records.length - MAX_SHOWN_TXNS)

/** Returns the records that only `after` has. Both are versions of one server's list, so they share their beginning. */
export function findAddedTxnRecords<T extends TxnRecord>(before: TxnRecords<T>, after: TxnRecords<T>): readonly T[] {
  if (before === after) return []
  let shared = Math.min(before.length, after.length)
  while (shared > 0 && chunkedListAt(before, shared - 1) !== chunkedListAt(after, shared - 1)) shared--
  return chunkedListSlice(after, shared).filter(({ txn }) => !findTxnRecord(before, txn))
}
