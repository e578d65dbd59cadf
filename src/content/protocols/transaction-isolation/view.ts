import type {
  ReplicaEntry,
  MessageLabel,
  NodeState,
  Op,
  Value,
  NodeRoleDisplay,
} from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import { getTxnSteps } from './rules/txn-steps.ts'
import { getLatestCommittedVersion, isTxnActive, formatRowValue } from './definitions.ts'
import type {
  FinishedTxn,
  MvccDatabaseState,
  MvccClientSession,
  TxnStatement,
  MvccMessage,
  ServerSideTxn,
} from './definitions.ts'

export function viewMvccNode({ context }: NodeState<MvccDatabaseState>): NodeRoleDisplay {
  const open = context.txns.filter(isTxnActive)
  const waiting = open.filter((txn) => txn.waiting).length
  return {
    kind: 'other',
    label: open.length === 0 ? 'IDLE' : `${open.length} OPEN`,
    ...(waiting > 0 && { badge: `${waiting} waiting` }),
  }
}

export function getMvccVisuals({ context }: NodeState<MvccDatabaseState>): readonly ProtocolVisual[] {
  const rows = Object.entries(context.versions).toSorted(([a], [b]) => (a < b ? -1 : 1))
  const txns = [...context.finished.map(finishedTxnItem), ...context.txns.filter(isTxnActive).map(activeTxnItem)]
  return [
    createCollectionRowVisual('rows', 'Rows', rows.map(rowItem)),
    createCollectionRowVisual('transactions', 'Transactions', txns),
  ]
}

function rowItem([key, row]: readonly [string, MvccDatabaseState['versions'][string]]): CollectionVisualItem {
  const text = formatRowValue(getLatestCommittedVersion(row)?.value ?? null)
  const open = row.findLast((version) => version.committedAt === null)
  if (!open) return { at: key, text, state: 'sure', description: `${key} is ${text}.` }
  const next = formatRowValue(open.value)
  const description = `${key} is ${text}. T${open.txn} has written ${next} but has not committed.`
  return { at: key, text: `${text}→${next}?`, state: 'open', description, op: open.op }
}

function finishedTxnItem({ number, op, committed }: FinishedTxn): CollectionVisualItem {
  const text = committed ? 'committed' : 'rolled back'
  return { at: `T${number}`, text, state: committed ? 'sure' : 'out', description: `T${number}: ${text}.`, op }
}

function activeTxnItem({ number, op, client, waiting, locks, doomed }: ServerSideTxn): CollectionVisualItem {
  const key = waiting?.remainingKeys[0]
  const text = key !== undefined ? `waiting for ${key}` : doomed ? 'must abort' : 'open'
  const lockText = locks.length === 0 ? '' : ` Locks held: ${locks.join(', ')}.`
  return { at: `T${number}`, text, state: 'open', description: `T${number} (${client}): ${text}.${lockText}`, op }
}

export function getCommittedRowEntries({ context }: NodeState<MvccDatabaseState>): readonly ReplicaEntry[] {
  const { rows, by } = context.disk
  return Object.entries(rows).map(([key, value]) => ({
    key,
    value,
    ...(by[key] !== undefined && by[key] !== '' && { op: by[key] }),
    state: 'committed',
  }))
}

export function viewMvccClient({ leaf, context: { current } }: NodeState<MvccClientSession>): NodeRoleDisplay {
  const last = current?.results.at(-1)
  return {
    kind: 'client',
    label: current && current.txn > 0 ? `T${current.txn}` : leaf.path,
    ...(last && { badge: formatResult(last) }),
  }
}

export function labelMvccMessage(message: MvccMessage): MessageLabel {
  switch (message.type) {
    case 'statement':
      return message.whole
        ? { text: formatTransaction(message.whole), routine: false }
        : { text: formatTxnStatement(message), routine: message.do === 'begin' }
    case 'unknown':
      return { text: `T${message.txn}?`, routine: false }
    case 'aborted':
      return { text: 'rollback', routine: false }
    case 'result': {
      const result = message.told.at(-1)
      return result === undefined ? { text: 'done', routine: true } : { text: formatResult(result), routine: false }
    }
  }
}

const formatTransaction = (op: Op): string =>
  [...getTxnSteps(op).filter(({ do: kind }) => kind !== 'begin' && kind !== 'commit'), { do: 'commit' } as const]
    .map(formatTxnStatement)
    .join(', ')

export function formatTxnStatement({ do: kind, key, value }: Pick<TxnStatement, 'do' | 'key' | 'value'>): string {
  if (key === undefined) return kind === 'select' && value !== undefined ? `select ${formatPredicate(value)}` : kind
  if (kind !== 'write') return `${kind} ${key}`
  const [sign, addend] = Array.isArray(value) ? (value as readonly Value[]) : []
  if (sign !== '+' || typeof addend !== 'number') return `${key} = ${formatRowValue(value ?? null)}`
  return addend < 0 ? `${key} − ${-addend}` : `${key} + ${addend}`
}

const formatPredicate = (value: Value): string =>
  Array.isArray(value) ? `value ${value.map(formatRowValue).join(' ')}` : 'all'

/** Formats a result as `key = value`, or as a row count for a select. */
function formatResult([kind, key = null, value = null]: readonly Value[]): string {
  if (kind === 'select') return `${Array.isArray(value) ? value.length : 0} found`
  return `${formatRowValue(key)} = ${formatRowValue(value)}`
}
