import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, Op, Outcome } from '../../../../core/engine/protocol.ts'
import { transactions } from '../definitions.ts'
import type { Config, Event, On, Session, SessionDecision, StatementMessage, Task, Told } from '../definitions.ts'
import { firstPlace, isEnd, lastPlace, nameOf, onward, stepAt, wordsOf } from './steps.ts'
import type { Step } from './steps.ts'

const { note, reply, send, startTimer, startTimerUntil, stopTimer } = transactions

/** A session: it sends the steps of a transaction one after the other, each when the one before is answered and its time has come. */

// ---------------------------------------------------------------- going on

export function begin({ self, servers, serial }: Session, event: On<'op'>): SessionDecision {
  const { op, config, mono } = event
  const task: Task = {
    op,
    database: op.to ?? servers[0] ?? self,
    run: op.id,
    serial: serial + 1,
    runsLeft: config.runsAgain,
    txn: 0,
    place: startOf(op, config),
    sent: 0,
    askedAt: mono,
    told: [],
    counts: {},
  }
  return sendStep(task, event)
}

/** Who sends a transaction whole waits for its end from the start. */
const startOf = (op: Op, { sentAs }: Config): number => (sentAs === 'whole' ? lastPlace(op) : firstPlace(op))

const isWhole = ({ op, place, sent }: Task): boolean => sent === 0 && place !== firstPlace(op)

const sendStep = (task: Task, { mono, config }: Event): Required<SessionDecision> => ({
  patch: { task: { ...task, askedAt: mono, sent: task.sent + 1 }, serial: task.serial },
  effects: [
    send(task.database, isWhole(task) ? wholeOf(task) : statementOf(task)),
    startTimer('request', config.clientTimeoutMs),
  ],
})

const statementOf = (task: Task): StatementMessage => ({
  type: 'statement',
  run: task.run,
  serial: task.serial,
  txn: task.txn,
  n: task.sent,
  op: task.op.id,
  ...wordsOf(stepAt(task)),
})

const wholeOf = (task: Task): StatementMessage => ({
  ...statementOf({ ...task, place: firstPlace(task.op) }),
  whole: task.op,
})

/** An answer to what is asked now, in this run. */
export const isAwaited = ({ task }: Session, { message }: On<'result' | 'aborted' | 'unknown'>): boolean =>
  message.run === task?.run && (message.type === 'aborted' || message.n === task.sent - 1)

export const endsIt = (session: Session, event: On<'result'>): boolean =>
  isAwaited(session, event) && session.task !== null && isEnd(stepAt(session.task))

/** The task with what the step has told, at the next step that is meant. */
function heard(task: Task, { message }: On<'result'>): { readonly task: Task; readonly skipped: readonly Step[] } {
  const { next, skipped } = onward(task, message)
  return { task: { ...next, txn: message.txn }, skipped }
}

/** When the next step is due, on the session's own clock. */
const dueAt = (task: Task): Micros => msToMicros(stepAt(task).atMs ?? 0)

export const mustWait = (session: Session, event: On<'result'>): boolean =>
  isAwaited(session, event) && session.task !== null && dueAt(heard(session.task, event).task) > event.mono

export function goOn({ task }: Session, event: On<'result'>): SessionDecision {
  if (!task) return {}
  const { task: next, skipped } = heard(task, event)
  const { patch, effects } = sendStep(next, event)
  return { patch, effects: [...skippedNotes(next, skipped), ...effects] }
}

export function think({ task }: Session, event: On<'result'>): SessionDecision {
  if (!task) return {}
  const { task: next, skipped } = heard(task, event)
  return {
    patch: { task: next },
    effects: [...skippedNotes(next, skipped), stopTimer('request'), startTimerUntil('step', dueAt(next), event.mono)],
  }
}

const skippedNotes = ({ txn }: Task, skipped: readonly Step[]): readonly EngineEffect[] =>
  skipped.map((step) => note('skips', { txn, step: nameOf(step) }))

export const sendNext = ({ task }: Session, event: On<'stepTimeout'>): SessionDecision =>
  task ? sendStep(task, event) : {}

// ---------------------------------------------------------------- ending

export const mayRunAgain = (session: Session, event: On<'aborted'>): boolean =>
  isAwaited(session, event) && session.task !== null && session.task.runsLeft > 0

/** From the start: what it had seen may be otherwise by now. */
export function runAgain({ task }: Session, event: On<'aborted'>): SessionDecision {
  if (!task) return {}
  const { op, runsLeft } = task
  const used = event.config.runsAgain - runsLeft + 1
  const again: Task = {
    ...task,
    run: `${op.id}/${used + 1}`,
    serial: task.serial + 1,
    runsLeft: runsLeft - 1,
    txn: 0,
    place: startOf(op, event.config),
    sent: 0,
    told: [],
    counts: {},
  }
  const { patch, effects } = sendStep(again, event)
  return { patch, effects: [note('runsAgain', { txn: event.message.txn }), ...effects] }
}

/** What became of a transaction that was sent whole only its answer tells. */
const ended = ({ op, txn, told }: Task, outcome: Outcome, ...effects: readonly EngineEffect[]): SessionDecision => ({
  patch: { task: null },
  effects: [
    stopTimer('request'),
    stopTimer('step'),
    ...effects,
    reply(op.id, outcome, outcome === 'unknown' && txn === 0 ? undefined : told),
  ],
})

export function finish({ task }: Session, { message }: On<'result'>): SessionDecision {
  if (!task) return {}
  const told = [...task.told, ...message.told]
  return ended({ ...task, told }, stepAt(task).do === 'commit' ? 'ok' : 'failed')
}

export const acceptAbort = ({ task }: Session): SessionDecision => (task ? ended(task, 'failed') : {})

/** Whether a commit without an answer has happened nobody can tell from here; without one nothing has. */
export function giveUp({ task }: Session, { mono }: On<'requestTimeout'>): SessionDecision {
  if (!task) return {}
  const isInDoubt = stepAt(task).do === 'commit'
  const waitedMs = Math.round(microsToMs(mono - task.askedAt))
  const told = note(isInDoubt ? 'givesUpCommit' : 'givesUp', { server: task.database, waitedMs })
  const farewell = send(task.database, { ...statementOf(task), do: 'abort' })
  return isInDoubt ? ended(task, 'unknown', told) : ended(withAsked(task), 'failed', farewell, told)
}

/** The database was down in between. */
export function admitLoss({ task }: Session): SessionDecision {
  if (!task) return {}
  const isInDoubt = stepAt(task).do === 'commit'
  return ended(
    withAsked(task),
    isInDoubt ? 'unknown' : 'failed',
    note('isForgotten', { server: task.database, txn: task.txn }),
  )
}

/** A write that was never answered may have been seen. */
function withAsked(task: Task): Task {
  const { do: what, key, value } = stepAt(task)
  const asked: readonly Told[] = what === 'write' && key !== undefined ? [['write', key, value ?? null]] : []
  return { ...task, told: [...task.told, ...asked] }
}
