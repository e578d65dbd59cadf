import type { NodeId } from '../../../core/engine/protocol.ts'
import type { DigraphEdge } from '../../../core/engine/protocol/figures/schedule.ts'
import type { TraceEventOf } from '../../../core/engine/trace.ts'
import { appendStep, type LockingStep } from '../../../core/protocol-kit/schedule-steps.ts'
import { createTraceReducer } from '../../../core/protocol-kit/trace-reducer.ts'
import { getTxnNumber, type AttemptName } from './lock-table.ts'

/** The recent transactions, for the figure. It is reset when a transaction is submitted after all others have ended. */
export interface History {
  readonly txns: readonly HistoryTxn[]
  readonly steps: readonly LockingStep[]
  /** The latest conflict between each two transactions. */
  readonly conflicts: readonly Pick<DigraphEdge, 'from' | 'to' | 'label' | 'isDashed'>[]
  readonly detection?: { readonly site: NodeId; readonly cycle: string; readonly victim: string }
}

export interface HistoryTxn {
  readonly txn: string
  readonly home: NodeId
  readonly hasEnded: boolean
  /** The attempt in progress, its latest request, and the reason for which it is about to abort. */
  readonly attempt?: AttemptName | undefined
  readonly request?: string
  readonly abortCause?: string | undefined
}

type Note = TraceEventOf<'note'>

const EMPTY_HISTORY: History = { txns: [], steps: [], conflicts: [] }
const MAX_TXNS = 64
const MAX_CONFLICTS = 64

/** The ends of the reasons in the note `aborts`. */
const ABORT_TEXTS = { 'timed out': 'timeout', died: 'died', wounded: 'wounded', detection: 'victim' }

/** Returns `T2` for any attempt of that transaction. */
export const getTxnName = (attempt: AttemptName): string => `T${getTxnNumber(attempt)}`

const updateTxn = (history: History, txn: string, changes: Partial<HistoryTxn>): History => ({
  ...history,
  txns: history.txns.map((one) => (one.txn === txn ? { ...one, ...changes } : one)),
})

const addStep = (history: History, step: LockingStep): History => ({
  ...history,
  steps: appendStep(history.steps, step),
})

/** An earlier abort remains the label of an edge, because it says more than the wait that follows it. */
function addConflict(history: History, conflict: History['conflicts'][number]): History {
  const same = history.conflicts.find(({ from, to }) => from === conflict.from && to === conflict.to)
  if (same?.isDashed && !conflict.isDashed) return history
  const conflicts = [...history.conflicts.filter((one) => one !== same), conflict]
  return { ...history, conflicts: conflicts.slice(-MAX_CONFLICTS) }
}

function addTxns(history: History, { node: home, values }: Note): History {
  const base = history.txns.every(({ hasEnded }) => hasEnded) ? EMPTY_HISTORY : history
  const added = String(values['txns'])
    .split(', ')
    .map((txn) => ({ txn, home, hasEnded: false }))
  const others = base.txns.filter(({ txn }) => added.every((one) => one.txn !== txn))
  return { ...base, txns: [...others, ...added].slice(-MAX_TXNS) }
}

function endAttempt(history: History, step: LockingStep, hasEnded: boolean): History {
  return updateTxn(addStep(history, step), step.txn, { hasEnded, attempt: undefined, abortCause: undefined })
}

/** Follows the notes of a lock manager. They may be about an attempt that has already ended on its home site. */
function applyConflict(history: History, { note, values }: Note, own: HistoryTxn): History {
  const { txn, request = '' } = own
  const { key, blockers = '', older = '' } = values
  const isCurrent = values['txn'] === own.attempt
  const rival = getTxnName(String(older))
  if (note === 'waits') {
    const names = String(blockers).split(', ').map(getTxnName)
    const label = [`waited for ${key}`]
    const next = names.reduce((state, to) => addConflict(state, { from: txn, to, label }), history)
    const isRequested = history.steps.some((step) => step.txn === txn && step.kind === 'requested')
    if (!isCurrent || !isRequested) return next
    return addStep(next, { txn, kind: 'blocked', text: `${request} waits`, detail: `for ${names.join(', ')}` })
  }
  const isDeath = note === 'dies'
  const [from, to] = isDeath ? [txn, rival] : [rival, txn]
  const next = addConflict(history, { from, to, label: [isDeath ? `${txn} died` : `wounded ${txn}`], isDashed: true })
  const abortCause = isDeath ? `younger than ${rival}` : `by the older ${rival}`
  return isCurrent ? updateTxn(next, txn, { abortCause }) : next
}

function applyNote(history: History, event: Note): History {
  const { note, node, values } = event
  if (note === 'plans') return addTxns(history, event)
  if (note === 'lostState') {
    const lost = history.txns.filter(({ home, hasEnded }) => home === node && !hasEnded)
    return lost.reduce((state, { txn }) => updateTxn(state, txn, { hasEnded: true }), history)
  }
  const attempt = String(values['txn'])
  const own = history.txns.find((one) => one.txn === getTxnName(attempt))
  if (!own) return history
  const { txn } = own
  const key = String(values['key'])
  switch (note) {
    case 'requests': {
      const request = String(values['step'])
      return updateTxn(addStep(history, { txn, kind: 'requested', text: request }), txn, { attempt, request })
    }
    case 'reads':
    case 'writes': {
      const text = `${note.charAt(0)}${getTxnNumber(txn)}(${key})`
      return addStep(history, { txn, kind: 'done', text, acquires: [{ key, isShared: note === 'reads' }] })
    }
    case 'unlocksEarly':
      return addStep(history, { txn, kind: 'done', text: `unlock ${key}`, releases: key })
    case 'waits':
    case 'dies':
    case 'wounds':
      return applyConflict(history, event, own)
    case 'detects':
      return { ...history, detection: { site: node, cycle: String(values['cycle']), victim: txn } }
    case 'commits':
      return endAttempt(history, { txn, kind: 'commit', text: 'commit' }, true)
    case 'clientAborts':
      return endAttempt(history, { txn, kind: 'abort', text: 'abort', detail: 'by its client' }, true)
    case 'aborts': {
      const cause = Object.entries(ABORT_TEXTS).find(([end]) => String(values['reason']).endsWith(end))?.[1]
      const text = cause ? `abort: ${cause}` : 'abort'
      return endAttempt(history, { txn, kind: 'abort', text, detail: own.abortCause }, false)
    }
    case 'givesUp':
      return updateTxn(history, txn, { hasEnded: true })
    default:
      return history
  }
}

export const getHistory = createTraceReducer(EMPTY_HISTORY, (history, event) =>
  event.kind === 'note' ? applyNote(history, event) : history,
)
