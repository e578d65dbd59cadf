import type {
  MessageCardField,
  StateTable,
  StateTableCell,
  StateTableDefinition,
  StateTableInput,
  StateTableRow,
} from '../../../core/engine/state-table-types.ts'
import { formatRowValue, isTxnActive } from './definitions.ts'
import type {
  MvccConfig,
  MvccDatabaseState,
  RowVersion,
  ServerSideTxn,
  MvccMessage,
  TxnAbortReason,
} from './definitions.ts'
import { usesSnapshotReads } from './mvcc-store.ts'
import { formatTxnStatement } from './view.ts'

const MAX_ROWS = 40
const MAX_VERSIONS = 8
/** Finished transactions are listed only while the table has fewer rows than this. */
const MIN_TRANSACTIONS = 3

function getVersionCell({ value, txn, committedAt }: RowVersion): StateTableCell {
  const text = value === null ? 'deleted' : formatRowValue(value)
  if (committedAt === null) return { text, detail: `by T${txn}`, status: 'open' }
  return { text, detail: txn === 0 ? 'from disk' : `commit ${committedAt}`, status: 'sure' }
}

function getVersionTable({ versions, txns }: MvccDatabaseState): StateTable {
  const rows = Object.keys(versions)
    .toSorted()
    .slice(0, MAX_ROWS)
    .map((key) => [key, (versions[key] ?? []).slice(-MAX_VERSIONS)] as const)
  const length = Math.max(2, ...rows.map(([, row]) => row.length))
  return {
    title: 'Row versions, oldest first',
    columns: [
      ...Array.from({ length }, (_, i) => ({ label: String(i + 1), isSeries: true as const })),
      { label: 'lock' },
    ],
    rows: rows.map(([key, row]) => ({
      label: key,
      cells: [
        ...Array.from({ length }, (_, i) => (row[i] ? getVersionCell(row[i]) : null)),
        formatTxns(txns.filter(({ locks }) => locks.includes(key)).map(({ number }) => number)),
      ],
    })),
    legend: { sure: 'committed', open: 'uncommitted' },
  }
}

const formatTxns = (numbers: readonly number[]): string => numbers.map((number) => `T${number}`).join(' ') || '–'

function getStatus({ waiting, doomed }: ServerSideTxn): string {
  if (waiting) return `waits for ${waiting.remainingKeys[0] ?? 'a lock'}`
  return doomed ? 'must abort' : 'open'
}

function getTransactionTable({ txns, finished }: MvccDatabaseState, isSerializable: boolean): StateTable {
  const active = txns.filter(isTxnActive).slice(-MAX_ROWS)
  const ended = finished.slice(Math.max(0, finished.length + active.length - MIN_TRANSACTIONS))
  const hasConflicts = isSerializable || txns.some(({ level }) => level === 'serializable')
  const getRow = (number: number, status: string): StateTableRow => {
    const txn = txns.find((other) => other.number === number)
    const snapshot = txn && usesSnapshotReads(txn.level) ? txn.snapshot : null
    const conflicts = hasConflicts ? [formatTxns(txn?.outConflicts ?? [])] : []
    return { label: `T${number}`, cells: [txn?.client ?? '–', status, String(snapshot ?? '–'), ...conflicts] }
  }
  return {
    title: 'Transactions',
    columns: ['client', 'status', 'snapshot', ...(hasConflicts ? ['rw →'] : [])].map((label) => ({ label })),
    rows: [
      ...ended.map(({ number, committed }) => [number, committed ? 'committed' : 'rolled back'] as const),
      ...active.map((txn) => [txn.number, getStatus(txn)] as const),
    ]
      .toSorted(([a], [b]) => a - b)
      .map(([number, status]) => getRow(number, status)),
  }
}

const ABORT_REASONS: Readonly<Record<TxnAbortReason, string>> = {
  changed: 'write conflict',
  pivot: 'serialization failure',
  deadlock: 'deadlock',
  idle: 'idle timeout',
  malformed: 'invalid statement',
}

function getMessageFields(message: MvccMessage): readonly MessageCardField[] {
  const txn: MessageCardField = ['transaction', message.txn === 0 ? 'new' : `T${message.txn}`]
  switch (message.type) {
    case 'statement':
      return [txn, ['statement', message.whole ? 'the whole transaction' : formatTxnStatement(message)]]
    case 'result':
      return [txn, ['result', message.told.map(formatRowValue).join(', ') || 'OK']]
    case 'aborted':
      return [txn, ['reason', ABORT_REASONS[message.reason]]]
    case 'unknown':
      return [txn]
  }
}

export const stateTables: StateTableDefinition = {
  tables({ servers, selected, config }: StateTableInput<MvccDatabaseState, MvccConfig>) {
    const database = (servers.find(({ id }) => id === selected) ?? servers[0])?.context
    return database ? [getVersionTable(database), getTransactionTable(database, config.level === 'serializable')] : []
  },
  messageFields: getMessageFields,
}
