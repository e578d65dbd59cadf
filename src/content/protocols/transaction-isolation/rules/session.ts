import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, Op, Outcome } from '../../../../core/engine/protocol.ts'
import { transactionsSpec } from '../definitions.ts'
import type {
  Config,
  Event,
  On,
  DatabaseSession,
  SessionDecision,
  StatementMessage,
  SessionTxn,
  TxnMicroOp,
} from '../definitions.ts'
import {
  getFirstStepIndex,
  isCommitOrAbort,
  getLastStepIndex,
  formatTxnStep,
  advanceTxnStep,
  getCurrentTxnStep,
  toStatementFields,
} from './txn-steps.ts'
import type { TxnStep } from './txn-steps.ts'

const { note, reply, send, startTimer, startTimerUntil, stopTimer } = transactionsSpec

/** A session sends each step of a transaction once the previous one is answered and the step's `atMs` has come. */

export function beginTxn({ self, servers, serial }: DatabaseSession, event: On<'op'>): SessionDecision {
  const { op, config, mono } = event
  const current: SessionTxn = {
    op,
    database: op.to ?? servers[0] ?? self,
    attemptId: op.id,
    serial: serial + 1,
    retriesLeft: config.runsAgain,
    txn: 0,
    stepIndex: getStartIndex(op, config),
    sentCount: 0,
    sentAt: mono,
    results: [],
    counts: {},
  }
  return sendStatement(current, event)
}

/** Returns the first step to wait for. For a transaction sent as one message, that is its last step. */
const getStartIndex = (op: Op, { sentAs }: Config): number =>
  sentAs === 'whole' ? getLastStepIndex(op) : getFirstStepIndex(op)

const isSentAsOneMessage = ({ op, stepIndex, sentCount }: SessionTxn): boolean =>
  sentCount === 0 && stepIndex !== getFirstStepIndex(op)

const sendStatement = (current: SessionTxn, { mono, config }: Event): Required<SessionDecision> => ({
  patch: { current: { ...current, sentAt: mono, sentCount: current.sentCount + 1 }, serial: current.serial },
  effects: [
    send(current.database, isSentAsOneMessage(current) ? createWholeStatement(current) : createStatement(current)),
    startTimer('request', config.clientTimeoutMs),
  ],
})

const createStatement = (current: SessionTxn): StatementMessage => ({
  type: 'statement',
  run: current.attemptId,
  serial: current.serial,
  txn: current.txn,
  n: current.sentCount,
  op: current.op.id,
  ...toStatementFields(getCurrentTxnStep(current)),
})

const createWholeStatement = (current: SessionTxn): StatementMessage => ({
  ...createStatement({ ...current, stepIndex: getFirstStepIndex(current.op) }),
  whole: current.op,
})

export const isAwaitedReply = (
  { current }: DatabaseSession,
  { message }: On<'result' | 'aborted' | 'unknown'>,
): boolean => message.run === current?.attemptId && (message.type === 'aborted' || message.n === current.sentCount - 1)

export const isFinalResult = (session: DatabaseSession, event: On<'result'>): boolean =>
  isAwaitedReply(session, event) && session.current !== null && isCommitOrAbort(getCurrentTxnStep(session.current))

function applyResult(
  current: SessionTxn,
  { message }: On<'result'>,
): { readonly current: SessionTxn; readonly skipped: readonly TxnStep[] } {
  const { next, skipped } = advanceTxnStep(current, message)
  return { current: { ...next, txn: message.txn }, skipped }
}

/** Returns the time at which the current step is due, on the session's clock. */
const getStepTime = (current: SessionTxn): Micros => msToMicros(getCurrentTxnStep(current).atMs ?? 0)

export const mustDelayNextStep = (session: DatabaseSession, event: On<'result'>): boolean =>
  isAwaitedReply(session, event) &&
  session.current !== null &&
  getStepTime(applyResult(session.current, event).current) > event.mono

export function sendNextStatement({ current }: DatabaseSession, event: On<'result'>): SessionDecision {
  if (!current) return {}
  const { current: next, skipped } = applyResult(current, event)
  const { patch, effects } = sendStatement(next, event)
  return { patch, effects: [...skippedNotes(next, skipped), ...effects] }
}

export function delayNextStep({ current }: DatabaseSession, event: On<'result'>): SessionDecision {
  if (!current) return {}
  const { current: next, skipped } = applyResult(current, event)
  return {
    patch: { current: next },
    effects: [
      ...skippedNotes(next, skipped),
      stopTimer('request'),
      startTimerUntil('step', getStepTime(next), event.mono),
    ],
  }
}

const skippedNotes = ({ txn }: SessionTxn, skipped: readonly TxnStep[]): readonly EngineEffect[] =>
  skipped.map((step) => note('skips', { txn, step: formatTxnStep(step) }))

export const handleStepTimeout = ({ current }: DatabaseSession, event: On<'stepTimeout'>): SessionDecision =>
  current ? sendStatement(current, event) : {}

export const canRetryTxn = (session: DatabaseSession, event: On<'aborted'>): boolean =>
  isAwaitedReply(session, event) && session.current !== null && session.current.retriesLeft > 0

/** Restarts the transaction from its first step, because the values that it read may have changed. */
export function retryTxn({ current }: DatabaseSession, event: On<'aborted'>): SessionDecision {
  if (!current) return {}
  const { op, retriesLeft } = current
  const retries = event.config.runsAgain - retriesLeft + 1
  const retry: SessionTxn = {
    ...current,
    attemptId: `${op.id}/${retries + 1}`,
    serial: current.serial + 1,
    retriesLeft: retriesLeft - 1,
    txn: 0,
    stepIndex: getStartIndex(op, event.config),
    sentCount: 0,
    results: [],
    counts: {},
  }
  const { patch, effects } = sendStatement(retry, event)
  return { patch, effects: [note('runsAgain', { txn: event.message.txn }), ...effects] }
}

/** Reports the outcome to the history. An unanswered one-message transaction has no known reads or writes. */
const endOperation = (
  { op, txn, results }: SessionTxn,
  outcome: Outcome,
  ...effects: readonly EngineEffect[]
): SessionDecision => ({
  patch: { current: null },
  effects: [
    stopTimer('request'),
    stopTimer('step'),
    ...effects,
    reply(op.id, outcome, outcome === 'unknown' && txn === 0 ? undefined : results),
  ],
})

export function finishSessionTxn({ current }: DatabaseSession, { message }: On<'result'>): SessionDecision {
  if (!current) return {}
  const results = [...current.results, ...message.told]
  return endOperation({ ...current, results }, getCurrentTxnStep(current).do === 'commit' ? 'ok' : 'failed')
}

export const handleTxnAborted = ({ current }: DatabaseSession): SessionDecision =>
  current ? endOperation(current, 'failed') : {}

/** Handles a timeout. An unanswered commit has an unknown outcome; any other statement aborts the transaction. */
export function handleStatementTimeout({ current }: DatabaseSession, { mono }: On<'requestTimeout'>): SessionDecision {
  if (!current) return {}
  const isInDoubt = getCurrentTxnStep(current).do === 'commit'
  const waitedMs = Math.round(microsToMs(mono - current.sentAt))
  const timeoutNote = note(isInDoubt ? 'givesUpCommit' : 'givesUp', { server: current.database, waitedMs })
  const abortMessage = send(current.database, { ...createStatement(current), do: 'abort' })
  return isInDoubt
    ? endOperation(current, 'unknown', timeoutNote)
    : endOperation(withPendingWrite(current), 'failed', abortMessage, timeoutNote)
}

/** Ends a transaction that the database no longer knows, usually because it restarted. */
export function handleUnknownTxn({ current }: DatabaseSession): SessionDecision {
  if (!current) return {}
  const isInDoubt = getCurrentTxnStep(current).do === 'commit'
  return endOperation(
    withPendingWrite(current),
    isInDoubt ? 'unknown' : 'failed',
    note('isForgotten', { server: current.database, txn: current.txn }),
  )
}

/** Adds an unanswered write to the results, because another transaction may have read it. */
function withPendingWrite(current: SessionTxn): SessionTxn {
  const { do: kind, key, value } = getCurrentTxnStep(current)
  const pending: readonly TxnMicroOp[] = kind === 'write' && key !== undefined ? [['write', key, value ?? null]] : []
  return { ...current, results: [...current.results, ...pending] }
}
