import {
  chunkedListAt,
  chunkedListPush,
  chunkedListSlice,
  chunkedListTruncate,
  emptyChunkedList,
  type ChunkedList,
  type Micros,
  type NodeId,
} from '#kit'
import type { PreDecision } from './spec.ts'

/** The records that the coordinator and the participants keep in their logs. */

/** One bank's part of a transfer. `change` is negative for the payer. */
export interface Leg {
  readonly bank: NodeId
  readonly change: number
}

export interface Transfer {
  /** The id of the client's operation. */
  readonly id: string
  readonly client: NodeId
  readonly session: string
  readonly serial: number
  readonly legs: readonly Leg[]
}

interface CommitRecord {
  readonly txn: number
  /** The id of the client's operation. */
  readonly id: string
}

/** A committed transaction, with the banks that have not acknowledged it. */
export interface UnackedCommit {
  readonly txn: number
  readonly banks: readonly NodeId[]
}

interface OutcomeRecord {
  readonly txn: number
  readonly change: number
  readonly committed: boolean
}

export interface Disk {
  /** Coordinator state: the last transaction number used (persisted lazily) and the commit records. */
  readonly lastTxn: number
  readonly commits: TxnRecords<CommitRecord>
  readonly unackedCommits: readonly UnackedCommit[]
  /** The highest serial number that each client session has committed. A request with a higher one is not a retry. */
  readonly committedSerials: Readonly<Record<string, number>>
  /** In three-phase commit, the undecided transaction for which the coordinator has sent PRE-COMMIT. */
  readonly preCommitted?: VotingRound | null
  /** Participant state: the account balance, the prepared transaction, and the outcomes. */
  readonly balance: number
  readonly prepared: PreparedRecord | null
  readonly outcomes: TxnRecords<OutcomeRecord>
}

export interface PreparedRecord {
  /** The time at which this bank voted yes, on its own clock. */
  readonly since: Micros
  readonly txn: number
  readonly change: number
  /** The other banks that take part in the transaction. */
  readonly others: readonly NodeId[]
  /** Set in three-phase commit once the bank is no longer uncertain. */
  readonly state?: PreDecision
}

export interface VotingRound extends Transfer {
  readonly txn: number
  readonly yesVoters: readonly NodeId[]
}

export const createDisk = (balance: number): Disk => ({
  lastTxn: 0,
  commits: emptyChunkedList(),
  unackedCommits: [],
  committedSerials: {},
  balance,
  prepared: null,
  outcomes: emptyChunkedList(),
})

// Transaction numbers

/**
 * How many transaction numbers the coordinator reserves with one disk write. After a restart it skips to the next
 * multiple, such as from 142 to 200, so it never reuses a number (Mohan, Lindsay & Obermarck 1986, §3).
 */
export const TXN_BLOCK_SIZE = 100

export const getNextBlockStart = (lastTxn: number): number =>
  (Math.floor(lastTxn / TXN_BLOCK_SIZE) + 1) * TXN_BLOCK_SIZE

/** Returns the transaction numbers after the last multiple of 100, up to `lastTxn`: 203 gives 201, 202, 203. */
export function getTxnsInCurrentBlock(lastTxn: number): readonly number[] {
  const first = getNextBlockStart(lastTxn) - TXN_BLOCK_SIZE + 1
  return Array.from({ length: Math.max(0, lastTxn - first + 1) }, (_, i) => first + i)
}

// Lists of records

interface TxnRecord {
  readonly txn: number
}

/** One record per transaction, sorted by number. Using a recent record costs the same however many there are. */
type TxnRecords<T extends TxnRecord> = ChunkedList<T>

/** The number of most recent transactions that the graph and the table show. */
export const MAX_SHOWN_TXNS = 40

/** Returns the number of records before `txn`. Searches backwards, because most messages concern a recent transaction. */
function countRecordsBefore(records: TxnRecords<TxnRecord>, txn: number): number {
  let count = records.length
  while (count > 0 && (chunkedListAt(records, count - 1)?.txn ?? 0) >= txn) count--
  return count
}

export function findRecord<T extends TxnRecord>(records: TxnRecords<T>, txn: number): T | undefined {
  const record = chunkedListAt(records, countRecordsBefore(records, txn))
  return record?.txn === txn ? record : undefined
}

/** Adds a record, or replaces the one for the same transaction. */
export function withRecord<T extends TxnRecord>(records: TxnRecords<T>, record: T): TxnRecords<T> {
  const index = countRecordsBefore(records, record.txn)
  const later = chunkedListSlice(records, index).filter(({ txn }) => txn !== record.txn)
  return [record, ...later].reduce((list, item) => chunkedListPush(list, item), chunkedListTruncate(records, index))
}

export const getRecentRecords = <T extends TxnRecord>(records: TxnRecords<T>): readonly T[] =>
  chunkedListSlice(records, records.length - MAX_SHOWN_TXNS)

/** Returns the records that only `after` has. Both are versions of one server's list, so they share their beginning. */
export function findAddedRecords<T extends TxnRecord>(before: TxnRecords<T>, after: TxnRecords<T>): readonly T[] {
  if (before === after) return []
  let shared = Math.min(before.length, after.length)
  while (shared > 0 && chunkedListAt(before, shared - 1) !== chunkedListAt(after, shared - 1)) shared--
  return chunkedListSlice(after, shared).filter(({ txn }) => !findRecord(before, txn))
}
