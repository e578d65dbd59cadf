import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, Op, OpOutcome } from '../../../../core/engine/protocol.ts'
import { transactionIsolationSpec } from '../definitions.ts'
import type {
  MvccConfig,
  MvccInputEvent,
  MvccEventOf as EventOf,
  MvccClientSession,
  MvccClientHandlerResult as Result,
  TxnStatementMessage,
  ClientSideTxn,
  TxnMicroOp,
} from '../definitions.ts'
import {
  getFirstTxnStepIndex,
  isCommitOrAbortStep,
  getLastTxnStepIndex,
  formatTxnStep,
  advanceTxnStep,
  getCurrentTxnStep,
  txnStepToStatementFields,
} from './txn-steps.ts'

const { note, reply, send, startTimer, startTimerUntil, stopTimer } = transactionIsolationSpec

/** Starts a transaction on a client by sending its first statement to the database. */
export function beginClientTxn({ self, servers, serial }: MvccClientSession, event: EventOf<'op'>): Result {
  const { op, config, mono } = event
  const current: ClientSideTxn = {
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

/** Returns the index of the first step that gets a response. If all steps are sent at once, this is the last step. */
const getStartIndex = (op: Op, { sentAs }: MvccConfig): number =>
  sentAs === 'whole' ? getLastTxnStepIndex(op) : getFirstTxnStepIndex(op)

const isSentAsOneMessage = ({ op, stepIndex, sentCount }: ClientSideTxn): boolean =>
  sentCount === 0 && stepIndex !== getFirstTxnStepIndex(op)

const sendStatement = (current: ClientSideTxn, { mono, config }: MvccInputEvent): Required<Result> => ({
  patch: { current: { ...current, sentAt: mono, sentCount: current.sentCount + 1 }, serial: current.serial },
  effects: [
    send(current.database, isSentAsOneMessage(current) ? createWholeStatement(current) : createStatement(current)),
    startTimer('request', config.clientTimeoutMs),
  ],
})

const createStatement = (current: ClientSideTxn): TxnStatementMessage => ({
  type: 'statement',
  run: current.attemptId,
  serial: current.serial,
  txn: current.txn,
  n: current.sentCount,
  op: current.op.id,
  ...txnStepToStatementFields(getCurrentTxnStep(current)),
})

const createWholeStatement = (current: ClientSideTxn): TxnStatementMessage => ({
  ...createStatement({ ...current, stepIndex: getFirstTxnStepIndex(current.op) }),
  whole: current.op,
})

export const isAwaitedStatementReply = (
  { current }: MvccClientSession,
  { message }: EventOf<'result' | 'aborted' | 'unknown'>,
): boolean => message.run === current?.attemptId && (message.type === 'aborted' || message.n === current.sentCount - 1)

export const isCommitOrAbortResult = (session: MvccClientSession, event: EventOf<'result'>): boolean =>
  isAwaitedStatementReply(session, event) &&
  session.current !== null &&
  isCommitOrAbortStep(getCurrentTxnStep(session.current))

function applyResult(current: ClientSideTxn, { message }: EventOf<'result'>) {
  const { next, skipped } = advanceTxnStep(current, message)
  const { txn } = message
  return { next: { ...next, txn }, notes: skipped.map((step) => note('skips', { txn, step: formatTxnStep(step) })) }
}

/** Returns the time at which the current step is due, on the session's clock. */
const getStepTime = (current: ClientSideTxn): Micros => msToMicros(getCurrentTxnStep(current).atMs ?? 0)

export const mustDelayNextTxnStep = (session: MvccClientSession, event: EventOf<'result'>): boolean =>
  isAwaitedStatementReply(session, event) &&
  session.current !== null &&
  getStepTime(applyResult(session.current, event).next) > event.mono

export function sendNextStatement({ current }: MvccClientSession, event: EventOf<'result'>): Result {
  if (!current) return {}
  const { next, notes } = applyResult(current, event)
  const { patch, effects } = sendStatement(next, event)
  return { patch, effects: [...notes, ...effects] }
}

export function delayNextTxnStep({ current }: MvccClientSession, event: EventOf<'result'>): Result {
  if (!current) return {}
  const { next, notes } = applyResult(current, event)
  const stepTimer = startTimerUntil('step', getStepTime(next), event.mono)
  return { patch: { current: next }, effects: [...notes, stopTimer('request'), stepTimer] }
}

export const sendDelayedStatement = ({ current }: MvccClientSession, event: EventOf<'stepTimeout'>): Result =>
  current ? sendStatement(current, event) : {}

export const canRetryTxn = (session: MvccClientSession, event: EventOf<'aborted'>): boolean =>
  isAwaitedStatementReply(session, event) && session.current !== null && session.current.retriesLeft > 0

/** Restarts the transaction from its first step, because the values that it read may have changed. */
export function retryTxn({ current }: MvccClientSession, event: EventOf<'aborted'>): Result {
  if (!current) return {}
  const { op, retriesLeft } = current
  const retries = event.config.runsAgain - retriesLeft + 1
  const retry: ClientSideTxn = {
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

/** Ends the client's transaction and records its outcome, with any known reads and writes, in the history. */
const endOperation = (
  { op, txn, results }: ClientSideTxn,
  outcome: OpOutcome,
  ...effects: readonly EngineEffect[]
): Result => ({
  patch: { current: null },
  effects: [
    stopTimer('request'),
    stopTimer('step'),
    ...effects,
    reply(op.id, outcome, outcome === 'unknown' && txn === 0 ? undefined : results),
  ],
})

export function finishClientTxn({ current }: MvccClientSession, { message }: EventOf<'result'>): Result {
  if (!current) return {}
  const results = [...current.results, ...message.told]
  return endOperation({ ...current, results }, getCurrentTxnStep(current).do === 'commit' ? 'ok' : 'failed')
}

export const handleTxnAborted = ({ current }: MvccClientSession): Result =>
  current ? endOperation(current, 'failed') : {}

/** Handles a timeout. An unanswered commit has an unknown outcome; any other statement aborts the transaction. */
export function handleStatementTimeout({ current }: MvccClientSession, { mono }: EventOf<'requestTimeout'>): Result {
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
export function endTxnUnknownToDatabase({ current }: MvccClientSession): Result {
  if (!current) return {}
  const isInDoubt = getCurrentTxnStep(current).do === 'commit'
  const reason = note('isForgotten', { server: current.database, txn: current.txn })
  return endOperation(withPendingWrite(current), isInDoubt ? 'unknown' : 'failed', reason)
}

/** Adds a write that got no response to the transaction's results, since others may have read it. */
function withPendingWrite(current: ClientSideTxn): ClientSideTxn {
  const { do: kind, key, value } = getCurrentTxnStep(current)
  const pending: readonly TxnMicroOp[] = kind === 'write' && key !== undefined ? [['write', key, value ?? null]] : []
  return { ...current, results: [...current.results, ...pending] }
}
