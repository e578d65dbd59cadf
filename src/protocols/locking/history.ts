import {
  appendStep,
  createTraceReducer,
  microsToMs,
  type DigraphEdge,
  type LockingStep,
  type Micros,
  type NodeId,
  type NoteEvent,
  type TraceEvent,
} from '#kit'
import { getTxnName, getTxnNumber, type AttemptName } from './lock-table.ts'
import type { NoteName } from './spec.ts'

/** The recent transactions, for the figure. It is reset when a transaction is submitted after all others have ended. */
export interface History {
  readonly txns: readonly HistoryTxn[]
  readonly steps: readonly LockingStep[]
  /** The latest conflict between each two transactions. */
  readonly conflicts: readonly Conflict[]
  readonly detection?: Detection
}

/** The latest deadlock that was declared. Several sites can declare the same one, and choose different victims. */
interface Detection {
  readonly site: NodeId
  readonly cycle: string
  readonly victims: readonly string[]
}

function addDetection(last: Detection | undefined, site: NodeId, cycle: string, victim: string): Detection {
  const attempts = new Set(cycle.split(' → '))
  const lastAttempts = new Set(last?.cycle.split(' → '))
  const isSameCycle = attempts.size === lastAttempts.size && [...attempts].every((name) => lastAttempts.has(name))
  const earlier = last && isSameCycle ? last.victims : []
  return { site, cycle, victims: [...new Set([...earlier, victim])] }
}

interface Conflict extends Pick<DigraphEdge, 'from' | 'to' | 'label' | 'action' | 'isBroken'> {
  /** The site on which one transaction waited for the other. Undefined if one of them was to abort instead. */
  readonly site?: NodeId
}

export interface HistoryTxn {
  readonly txn: string
  readonly home: NodeId
  readonly hasEnded: boolean
  /** The attempt in progress, its latest request, and the reason for which it is about to abort. */
  readonly attempt?: AttemptName | undefined
  readonly request?: string
  readonly abortCause?: string | undefined
  /** The blockers of the latest request, the time at which its home site learned of them, and the one that it wounded. */
  readonly blockers?: readonly string[]
  readonly blockedAt?: Micros | undefined
  readonly wounded?: string | undefined
}

type Note = NoteEvent<NoteName>

const EMPTY_HISTORY: History = { txns: [], steps: [], conflicts: [] }
const NOT_BLOCKED = { blockers: [], blockedAt: undefined, wounded: undefined }
const MAX_TXNS = 64
const MAX_CONFLICTS = 64

/** The ends of the reasons in the note `aborts`. */
const ABORT_TEXTS = { 'timed out': 'timeout', died: 'died', wounded: 'wounded', detection: 'victim' }

const toTxnNames = (attempts: unknown): readonly string[] => String(attempts).split(', ').map(getTxnName)

export const formatProbe = (path: readonly string[]): string => `probe [${path.join(', ')}]`

const updateTxn = (history: History, txn: string, changes: Partial<HistoryTxn>): History => ({
  ...history,
  txns: history.txns.map((one) => (one.txn === txn ? { ...one, ...changes } : one)),
})

const addStep = (history: History, step: LockingStep): History => ({
  ...history,
  steps: appendStep(history.steps, step),
})

/** An earlier abort remains the label of an edge, because it says more than the wait that follows it. */
function addConflict(history: History, conflict: Conflict): History {
  const same = history.conflicts.find(({ from, to }) => from === conflict.from && to === conflict.to)
  if (same && !same.site && conflict.site) return history
  const conflicts = [...history.conflicts.filter((one) => one !== same), conflict]
  return { ...history, conflicts: conflicts.slice(-MAX_CONFLICTS) }
}

/** Changes the edges along which a transaction waits. */
const updateWaits = (
  history: History,
  txn: string,
  blockers: readonly string[],
  changes: Partial<Conflict>,
): History => ({
  ...history,
  conflicts: history.conflicts.map((one) =>
    one.site && one.from === txn && blockers.includes(one.to) ? { ...one, ...changes } : one,
  ),
})

/** An abort removes the edges along which the transaction waited, and those along which it was wounded. */
function breakConflicts(history: History, txn: string, blockers: readonly string[]): History {
  const conflicts = history.conflicts.map((one) => (!one.site && one.to === txn ? { ...one, isBroken: true } : one))
  return updateWaits({ ...history, conflicts }, txn, blockers, { isBroken: true })
}

/** A vertex is named after the latest attempt, so the edges of earlier attempts must say that they are older. */
function markRestart(history: History, txn: string): History {
  const line = `before ${txn} restarted`
  const conflicts = history.conflicts.map((one) =>
    [one.from, one.to].includes(txn) && !one.label.includes(line) ? { ...one, label: [...one.label, line] } : one,
  )
  return { ...history, conflicts }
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
  return updateTxn(addStep(history, step), step.txn, {
    hasEnded,
    attempt: undefined,
    abortCause: undefined,
    blockers: [],
  })
}

/** A lock manager's note may be about an attempt that has already ended on its home site. */
const isAboutCurrentAttempt = ({ values }: Note, { attempt }: HistoryTxn): boolean => values['txn'] === attempt

const hasOpenRequest = ({ steps }: History, txn: string): boolean =>
  steps.some((step) => step.txn === txn && step.kind === 'requested')

const getOlderTxn = ({ values: { older = '' } }: Note): string => getTxnName(String(older))

function applyWait(history: History, event: Note, own: HistoryTxn): History {
  const { txn, request = '', wounded } = own
  const { key, blockers = '' } = event.values
  const names = toTxnNames(blockers)
  const label = [`waited for ${key}`]
  const next = names.reduce((state, to) => addConflict(state, { from: txn, to, label, site: event.node }), history)
  if (!isAboutCurrentAttempt(event, own) || !hasOpenRequest(history, txn)) return next

  const texts =
    names.join() === wounded
      ? { text: `${request} wounds`, detail: `the younger ${wounded}` }
      : { text: `${request} waits`, textAfterWait: `${request} waited`, detail: `for ${names.join(', ')}` }
  return addStep(updateTxn(next, txn, { blockers: names }), { txn, kind: 'blocked', ...texts })
}

function applyWound(history: History, event: Note, own: HistoryTxn): History {
  const { txn } = own
  const older = getOlderTxn(event)
  const withConflict = addConflict(history, { from: older, to: txn, label: [], action: `wounded ${txn}` })
  const next = updateTxn(withConflict, older, { wounded: txn })
  if (!isAboutCurrentAttempt(event, own)) return next

  return updateTxn(next, txn, { abortCause: `by the older ${older}` })
}

function applyDeath(history: History, event: Note, own: HistoryTxn): History {
  const { txn, request = '' } = own
  const older = getOlderTxn(event)
  const next = addConflict(history, { from: txn, to: older, label: [], action: `${txn} died`, isBroken: true })
  if (!isAboutCurrentAttempt(event, own)) return next

  const refusal: LockingStep = { txn, kind: 'wasBlocked', text: `${request} refused` }
  const withRefusal = hasOpenRequest(history, txn) ? addStep(next, refusal) : next
  return updateTxn(withRefusal, txn, { abortCause: `younger than ${older}` })
}

function applyNote(history: History, event: Note): History {
  const { note, node, values, at } = event
  if (note === 'plans') return addTxns(history, event)
  if (note === 'lostState') {
    const lost = history.txns.filter(({ home, hasEnded }) => home === node && !hasEnded)
    return lost.reduce((state, { txn }) => updateTxn(state, txn, { hasEnded: true }), history)
  }
  const attempt = String(values['txn'])
  const own = history.txns.find((one) => one.txn === getTxnName(attempt))
  if (!own) return history
  const { txn, blockers = [] } = own
  const key = String(values['key'])
  switch (note) {
    case 'requests': {
      const request = String(values['step'])
      return updateTxn(addStep(history, { txn, kind: 'requested', text: request }), txn, {
        attempt,
        request,
        ...NOT_BLOCKED,
      })
    }
    case 'reads':
    case 'writes': {
      const text = `${note.charAt(0)}${getTxnNumber(txn)}(${key})`
      return addStep(updateTxn(history, txn, NOT_BLOCKED), {
        txn,
        kind: 'done',
        text,
        acquires: [{ key, isShared: note === 'reads' }],
      })
    }
    case 'unlocksEarly':
      return addStep(history, { txn, kind: 'done', text: `unlock ${key}`, releases: key })
    case 'waits':
      return applyWait(history, event, own)
    case 'dies':
      return applyDeath(history, event, own)
    case 'wounds':
      return applyWound(history, event, own)
    case 'blocks':
      return updateTxn(history, txn, { blockedAt: own.blockedAt ?? at })
    case 'timesOut': {
      const abortCause = `after ${Math.round(microsToMs(at - (own.blockedAt ?? at)))} ms`
      return updateTxn(updateWaits(history, txn, blockers, { action: `timed out ${abortCause}` }), txn, { abortCause })
    }
    case 'startsProbe':
    case 'forwardsProbe': {
      const path = note === 'startsProbe' ? [] : toTxnNames(values['path'])
      return updateWaits(history, txn, toTxnNames(values['blockers']), { action: formatProbe([...path, txn]) })
    }
    case 'restarts':
      return addStep(markRestart(history, txn), { txn, kind: 'restart', text: `restart as ${attempt}` })
    case 'detects':
      return { ...history, detection: addDetection(history.detection, node, String(values['cycle']), txn) }
    case 'commits':
      return endAttempt(history, { txn, kind: 'commit', text: 'commit' }, true)
    case 'clientAborts':
      return endAttempt(history, { txn, kind: 'abort', text: 'abort', detail: 'by its client' }, true)
    case 'aborts': {
      const cause = Object.entries(ABORT_TEXTS).find(([end]) => String(values['reason']).endsWith(end))?.[1]
      const text = cause ? `abort: ${cause}` : 'abort'
      const next = breakConflicts(history, txn, blockers)
      return endAttempt(next, { txn, kind: 'abort', text, detail: own.abortCause }, false)
    }
    case 'givesUp':
      return updateTxn(history, txn, { hasEnded: true })
    default:
      return history
  }
}

export const getHistory = createTraceReducer(EMPTY_HISTORY, (history, event: TraceEvent<NoteName>) =>
  event.kind === 'note' ? applyNote(history, event) : history,
)
