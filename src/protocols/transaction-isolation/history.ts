import {
  appendStep,
  countWithNoun,
  createTraceReducer,
  MAX_SCHEDULE_TXNS,
  parseRowPredicate,
  type ByNote,
  type LockingStep,
  type NodeId,
  type NoteEvent,
  type RowPredicate,
  type TraceEvent,
} from '#kit'
import type { IsolationLevel, Message, NoteName, Statement } from './spec.ts'

/**
 * The recent transactions of one database, for the figure. It is reset when a client returns to an idle database, and
 * when a wiped database numbers its transactions from 1 again.
 */
export interface History {
  readonly database: NodeId | undefined
  readonly txns: readonly HistoryTxn[]
  readonly steps: readonly HistoryStep[]
}

export interface HistoryTxn {
  readonly txn: string
  readonly client: NodeId
  readonly level: IsolationLevel
  readonly status: 'open' | 'waiting' | 'committed' | 'aborted'
  readonly isRetried?: true
  /** The latest statement. It is unknown if the transaction was sent as one message. */
  readonly statement?: Pick<Statement, 'do' | 'value'>
}

export interface RowValue {
  readonly key: string
  readonly value: string
}

interface HistoryStep extends LockingStep {
  readonly reads?: readonly RowValue[]
  readonly predicate?: RowPredicate | undefined
  readonly writes?: readonly RowValue[]
  /** The row of a write that was blocked or rejected. */
  readonly attemptedKey?: string | undefined
}

type Note = NoteEvent<NoteName>

const EMPTY_HISTORY: History = { database: undefined, txns: [], steps: [] }

const ABORTS: ByNote<NoteName, (key: string) => Pick<HistoryStep, 'text' | 'detail'>> = {
  rollsBack: () => ({ text: 'abort', detail: 'by its client' }),
  abortsChanged: (key) => ({ text: 'abort: conflict', detail: `${key} has changed` }),
  abortsPivot: () => ({ text: 'abort: conflict', detail: 'may not be serializable' }),
  abortsDeadlock: (key) => ({ text: 'abort: deadlock', detail: `waiting for ${key}` }),
  abortsIdle: () => ({ text: 'abort: idle' }),
  abortsMalformed: () => ({ text: 'abort: invalid' }),
}

const isOpen = ({ status }: HistoryTxn): boolean => status === 'open' || status === 'waiting'

/** Parses the rows of a note, such as `x = 1, y = 2` or `nothing`. */
const parseRows = (text: string): readonly RowValue[] =>
  [...text.matchAll(/(?:^|, )(.+?) = (.*?)(?=, |$)/g)].map(([, key = '', value = '']) => ({ key, value }))

const lockRows = (rows: readonly RowValue[]) => rows.map(({ key }) => ({ key, isShared: false }))

const updateTxn = (history: History, txn: string, changes: Partial<HistoryTxn>): History => ({
  ...history,
  txns: history.txns.map((one) => (one.txn === txn ? { ...one, ...changes } : one)),
})

const addStep = (history: History, step: HistoryStep, status: HistoryTxn['status']): History =>
  updateTxn({ ...history, steps: appendStep(history.steps, step) }, step.txn, { status })

export const abortOpenTxns = (history: History): History =>
  history.txns
    .filter(isOpen)
    .reduce((state, { txn }) => addStep(state, { txn, kind: 'abort', text: 'abort: crash' }, 'aborted'), history)

function beginTxn(history: History, { node, values }: Note): History {
  const txn = `T${values['txn']}`
  const client = String(values['client'])
  const level = values['level'] as IsolationLevel
  const previous = history.txns.findLast((one) => one.client === client)
  const isWiped =
    node === history.database && history.txns.some((one) => Number(one.txn.slice(1)) >= Number(values['txn']))
  const isReset = isWiped || (previous !== undefined && !previous.isRetried && !history.txns.some(isOpen))
  const { txns: earlier, steps, database = node } = isReset ? EMPTY_HISTORY : history
  if (database !== node) return history
  const dropped = earlier.length < MAX_SCHEDULE_TXNS ? undefined : (earlier.find((one) => !isOpen(one)) ?? earlier[0])
  const txns = [...earlier.filter((one) => one !== dropped), { txn, client, level, status: 'open' as const }]
  return { database, txns, steps: steps.filter((step) => step.txn !== dropped?.txn) }
}

function toReadStep({ txn, statement }: HistoryTxn, text: string): HistoryStep {
  const reads = parseRows(text)
  const isLocking = statement?.do === 'write' || statement?.value === 'for update'
  const step = { txn, kind: 'done', reads, acquires: isLocking ? lockRows(reads) : [] } as const
  const [row] = reads
  if (row && reads.length === 1 && statement?.do !== 'select')
    return { ...step, text: `read ${row.key} → ${row.value}` }
  const predicate = statement?.do === 'select' ? parseRowPredicate(statement.value ?? true) : undefined
  return { ...step, predicate, text: `select → ${countWithNoun(reads.length, 'row')}`, detail: row && text }
}

function applyNote(history: History, event: Note): History {
  const { note, node, values } = event
  if (note === 'begins') return beginTxn(history, event)
  if (note === 'runsAgain') return updateTxn(history, `T${values['txn']}`, { isRetried: true })
  if (node !== history.database) return history
  if (note === 'comesBack') return abortOpenTxns(history)
  const own = history.txns.find((one) => one.txn === `T${values['txn']}`)
  if (!own) return history
  const { txn, statement } = own
  const key = String(values['key'] ?? '')
  const rows = String(values['rows'])
  const attemptedKey = statement?.do === 'write' && key !== '' ? key : undefined
  switch (note) {
    case 'looks':
      return addStep(history, toReadStep(own, rows), 'open')
    case 'writes': {
      const writes = parseRows(rows)
      return addStep(history, { txn, kind: 'done', text: `write ${rows}`, writes, acquires: lockRows(writes) }, 'open')
    }
    case 'waits': {
      const request = `${statement?.do ?? 'lock'} ${key}`
      const texts = { text: `${request} waits`, textAfterWait: `${request} waited` }
      return addStep(
        history,
        { txn, kind: 'blocked', ...texts, detail: `for T${values['holder']}`, attemptedKey },
        'waiting',
      )
    }
    case 'commits':
      return addStep(history, { txn, kind: 'commit', text: 'commit' }, 'committed')
    default: {
      const abort = ABORTS[note]?.(key)
      return abort ? addStep(history, { txn, kind: 'abort', ...abort, attemptedKey }, 'aborted') : history
    }
  }
}

function applyEvent(history: History, event: TraceEvent<NoteName>): History {
  if (event.kind === 'note') return applyNote(history, event)
  if (event.kind !== 'deliver' || event.node !== history.database) return history
  const statement = event.message as Message
  if (statement.type !== 'statement') return history
  const own = history.txns.find(({ txn }) => txn === `T${statement.txn}`)
  return own?.status === 'open' ? updateTxn(history, own.txn, { statement }) : history
}

export const getHistory = createTraceReducer(EMPTY_HISTORY, applyEvent)
