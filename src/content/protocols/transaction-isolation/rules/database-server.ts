import { msToMicros, microsToMs, type EngineEffect, type Micros } from '../../../../core/engine/protocol.ts'
import {
  updateTxn,
  mvccChangesToHandlerResult,
  commitRowVersions,
  getRowLockHolders,
  createMvccWorkingCopy,
  getActiveTxns,
  discardRowVersions,
  vacuumRowVersions,
} from '../mvcc-store.ts'
import type { MvccWorkingCopy } from '../mvcc-store.ts'
import {
  getLatestCommittedVersion,
  isTxnActive,
  mvccIsolationLevels,
  transactionIsolationSpec,
  formatRowValue,
  type MvccHandlerResult as Result,
  type MvccDatabaseDisk,
  type MvccIsolationLevel,
  type MvccEventOf as EventOf,
  type TxnProgress,
  type TxnAbortReason,
  type StatementResultMessage,
  type MvccDatabaseState as State,
  type TxnStatement,
  type TxnMicroOp,
  type ServerSideTxn,
  type BlockedStatement,
} from '../definitions.ts'
import { pruneCommittedTxns, trackSsiCommit } from './ssi-conflict-tracking.ts'
import { runTxnStatement } from './run-statement.ts'
import {
  getFirstTxnStepIndex,
  isCommitOrAbortStep,
  formatTxnStep,
  advanceTxnStep,
  getCurrentTxnStep,
  txnStepToStatementFields,
} from './txn-steps.ts'

const { note, send, startTimer, startTimerUntil } = transactionIsolationSpec

export const hasTxnWaitingForLock = ({ txns }: State): boolean => txns.some(({ waiting }) => waiting !== null)

export const hasNoActiveTxns = ({ txns }: State): boolean => !txns.some(isTxnActive)

export const hasOnlyUnblockedTxns = (server: State): boolean =>
  !hasNoActiveTxns(server) && !hasTxnWaitingForLock(server)

export function noteDatabaseRecovery({ disk }: State): Result {
  const { begun, commits } = disk
  return begun === 0 ? {} : { effects: [note('comesBack', { begun, commits })] }
}

export const isBeginStatement = (_server: State, { message }: EventOf<'statement'>): boolean => message.do === 'begin'

/**
 * Begins a transaction, ignoring a duplicated or outdated `begin` as a real connection would. The transaction number is
 * persisted first, so that none is reused after a crash.
 */
export function beginServerTxn(server: State, event: EventOf<'statement'>): Result {
  const { message, from } = event
  const { run: attemptId, serial, value, whole } = message
  if (serial <= (server.serials[from] ?? 0)) return {}
  const store = createMvccWorkingCopy(server, event)
  const number = store.disk.begun + 1
  const level = mvccIsolationLevels.find((candidate) => candidate === value) ?? event.config.level
  store.disk = { ...store.disk, begun: number }
  store.effects.push(
    ...(hasNoActiveTxns(server) ? [startTimer('idle', event.config.idleMs)] : []),
    ...(whole ? [] : [send(from, { type: 'result', run: attemptId, txn: number, n: 0, told: [], count: 0 })]),
    note('begins', { txn: number, client: from, level }, 'routine'),
  )
  const txn = createTxn(number, message, from, level, event.mono)
  store.txns.set(number, txn)
  if (whole) {
    const progress = { op: whole, stepIndex: getFirstTxnStepIndex(whole), results: [], counts: {} }
    runNextStep(store, txn, progress, EMPTY_RESULT)
  }
  const { patch, effects } = mvccChangesToHandlerResult(store)
  return { patch: { ...patch, serials: { ...server.serials, [from]: serial } }, effects }
}

const createTxn = (
  number: number,
  { op, run: attemptId }: TxnStatement,
  client: string,
  level: MvccIsolationLevel,
  lastActiveAt: number,
): ServerSideTxn => ({
  number,
  op,
  attemptId,
  client,
  level,
  n: 0,
  lastActiveAt,
  snapshot: null,
  locks: [],
  writeSet: [],
  waiting: null,
  committedAt: null,
  readSet: [],
  predicateReads: [],
  inConflicts: [],
  outConflicts: [],
  earliestOutCommit: null,
  doomed: false,
})

const findTxn = ({ txns }: State, { message, from }: EventOf<'statement'>): ServerSideTxn | undefined =>
  txns.find((txn) => txn.number === message.txn && txn.client === from && isTxnActive(txn))

/** Returns true if a statement names a transaction that is neither active nor recently finished. */
export const isStatementForUnknownTxn = (server: State, event: EventOf<'statement'>): boolean =>
  findTxn(server, event) === undefined && !server.finished.some(({ number }) => number === event.message.txn)

/** Returns whether the statement is next in sequence and the previous one is done. `abort` is always accepted. */
export const isNextTxnStatement = (server: State, event: EventOf<'statement'>): boolean => {
  const txn = findTxn(server, event)
  const { message } = event
  return txn !== undefined && (message.do === 'abort' || (message.n === txn.n + 1 && txn.waiting === null))
}

export const replyUnknownTxn = (_server: State, { from, message }: EventOf<'statement'>): Result => ({
  effects: [send(from, { type: 'unknown', run: message.run, txn: message.txn, n: message.n })],
})

export function handleTxnStatement(server: State, event: EventOf<'statement'>): Result {
  const store = createMvccWorkingCopy(server, event)
  const txn = findTxn(server, event)
  if (!txn) return {}
  const { message } = event
  dispatchStatement(store, updateTxn(store, txn, { n: message.n, lastActiveAt: event.mono }), message)
  return mvccChangesToHandlerResult(store)
}

function dispatchStatement(store: MvccWorkingCopy, txn: ServerSideTxn, message: TxnStatement): void {
  if (message.do === 'abort') {
    respond(store, txn, message, EMPTY_RESULT)
    store.effects.push(note('rollsBack', { txn: txn.number, client: txn.client }))
    rollBack(store, txn)
  } else if (txn.doomed) abort(store, txn, 'pivot')
  else if (message.do === 'commit') commit(store, txn, message)
  else tryStatement(store, txn, message)
}

type StepResult = Pick<StatementResultMessage, 'told' | 'count'>
const EMPTY_RESULT: StepResult = { told: [], count: 0 }

function respond(store: MvccWorkingCopy, txn: ServerSideTxn, statement: TxnStatement, result: StepResult): void {
  const { client, number, whole } = txn
  if (whole && !isCommitOrAbortStep(statement)) return runNextStep(store, txn, whole, result)
  const { run: attemptId, n } = statement
  const told = whole ? [...whole.results, ...result.told] : result.told
  store.effects.push(send(client, { type: 'result', run: attemptId, txn: number, n, told, count: result.count }))
}

/** Runs the next step of a transaction that was sent as one message. */
function runNextStep(store: MvccWorkingCopy, txn: ServerSideTxn, before: TxnProgress, result: StepResult): void {
  const { next, skipped } = advanceTxnStep(before, result)
  const { number, op, attemptId } = txn
  store.effects.push(...skipped.map((step) => note('skips', { txn: number, step: formatTxnStep(step) })))
  const statement = { run: attemptId, txn: number, n: 0, op, ...txnStepToStatementFields(getCurrentTxnStep(next)) }
  dispatchStatement(store, updateTxn(store, txn, { whole: next }), statement)
}

/** Runs or resumes a statement, then responds to the client, waits for a lock, or aborts the transaction. */
function tryStatement(store: MvccWorkingCopy, txn: ServerSideTxn, statement: TxnStatement): void {
  const result = runTxnStatement(store, txn, statement)
  const current = store.txns.get(txn.number) ?? txn
  if (result.status === 'blocked') {
    const { key, remainingKeys, changes } = result
    blockOnLock(store, current, key, { statement, remainingKeys, changes, since: txn.waiting?.since ?? store.mono })
  } else if (result.status === 'aborted') abort(store, current, result.reason, result.key)
  else if (current.doomed) abort(store, current, 'pivot')
  else {
    if (txn.waiting) {
      const waitedMs = Math.round(microsToMs(store.mono - txn.waiting.since))
      store.effects.push(note('goesOn', { txn: txn.number, client: txn.client, waitedMs }))
    }
    store.effects.push(...statementNotes(txn, result.told))
    respond(store, updateTxn(store, current, { waiting: null, lastActiveAt: store.mono }), statement, result)
  }
}

function statementNotes({ number, client }: ServerSideTxn, results: readonly TxnMicroOp[]): readonly EngineEffect[] {
  const seen = results.flatMap(([kind, key = null, value = null]): readonly TxnMicroOp[] =>
    kind === 'select' ? (value as readonly TxnMicroOp[]) : kind === 'read' ? [[key, value]] : [],
  )
  const written = results.flatMap(([kind, ...row]) => (kind === 'write' ? [row] : []))
  const values = { txn: number, client }
  return [
    ...(seen.length > 0 || written.length === 0 ? [note('looks', { ...values, rows: formatRows(seen) })] : []),
    ...(written.length > 0 ? [note('writes', { ...values, rows: formatRows(written) })] : []),
  ]
}

const formatRows = (rows: readonly TxnMicroOp[]): string =>
  rows.length === 0 ? 'nothing' : rows.map((row) => row.map((value) => formatRowValue(value)).join(' = ')).join(', ')

function blockOnLock(store: MvccWorkingCopy, txn: ServerSideTxn, key: string, waiting: BlockedStatement): void {
  const waiter = updateTxn(store, txn, { waiting })
  if (isDeadlocked(store, waiter)) return abort(store, waiter, 'deadlock', key)
  if (txn.waiting) return
  const [holder] = getRowLockHolders(store, waiter, key)
  store.effects.push(note('waits', { txn: txn.number, client: txn.client, key, holder: holder?.number ?? 0 }))
}

/** Returns whether the waits-for graph has a cycle through `txn`. */
function isDeadlocked(store: MvccWorkingCopy, txn: ServerSideTxn): boolean {
  const visited = new Set<number>()
  const stack = [...getBlockers(store, txn)]
  for (let blocker = stack.pop(); blocker !== undefined; blocker = stack.pop()) {
    if (blocker.number === txn.number) return true
    if (visited.has(blocker.number)) continue
    visited.add(blocker.number)
    stack.push(...getBlockers(store, blocker))
  }
  return false
}

const getBlockers = (store: MvccWorkingCopy, txn: ServerSideTxn): readonly ServerSideTxn[] => {
  const key = txn.waiting?.remainingKeys[0]
  return key === undefined ? [] : getRowLockHolders(store, txn, key)
}

/** Retries the blocked statements after locks were released, longest waiter first. */
function wakeWaiters(store: MvccWorkingCopy): void {
  const queue = getActiveTxns(store)
    .flatMap((txn) => (txn.waiting ? [{ txn, waiting: txn.waiting }] : []))
    .toSorted((a, b) => a.waiting.since - b.waiting.since)
  for (const { txn, waiting } of queue) {
    const current = store.txns.get(txn.number)
    if (!current?.waiting) continue
    if (current.doomed) abort(store, current, 'pivot')
    else tryStatement(store, current, waiting.statement)
  }
}

const MAX_FINISHED_TXNS = 12

function commit(store: MvccWorkingCopy, txn: ServerSideTxn, statement: TxnStatement): void {
  const at = store.commits + 1
  store.commits = at
  commitRowVersions(store, txn, at)
  updateTxn(store, txn, { committedAt: at, locks: [] })
  store.disk = applyToDisk(store, txn)
  store.effects.push(note('commits', { txn: txn.number, client: txn.client }))
  respond(store, txn, statement, EMPTY_RESULT)
  trackSsiCommit(store, txn, at)
  if (txn.level !== 'serializable') store.txns.delete(txn.number)
  finishTxn(store, txn, true)
}

function applyToDisk(store: MvccWorkingCopy, { writeSet }: ServerSideTxn): MvccDatabaseDisk {
  const { disk, commits } = store
  const rows = { ...disk.rows }
  const by = { ...disk.by }
  for (const key of writeSet) {
    const version = getLatestCommittedVersion(store.rows.get(key) ?? [])
    if (version === undefined || version.value === null) {
      delete rows[key]
      delete by[key]
    } else {
      rows[key] = version.value
      by[key] = version.op
    }
  }
  return { ...disk, commits, rows, by }
}

const ABORT_NOTES = {
  changed: 'abortsChanged',
  pivot: 'abortsPivot',
  deadlock: 'abortsDeadlock',
  idle: 'abortsIdle',
  malformed: 'abortsMalformed',
} as const satisfies Readonly<Record<TxnAbortReason, string>>

function abort(store: MvccWorkingCopy, txn: ServerSideTxn, reason: TxnAbortReason, key = ''): void {
  const { number, client, attemptId } = txn
  store.effects.push(
    note(ABORT_NOTES[reason], { txn: number, client, key }),
    send(client, { type: 'aborted', run: attemptId, txn: number, reason }),
  )
  rollBack(store, txn)
}

function rollBack(store: MvccWorkingCopy, txn: ServerSideTxn): void {
  discardRowVersions(store, store.txns.get(txn.number) ?? txn)
  store.txns.delete(txn.number)
  finishTxn(store, txn, false)
}

function finishTxn(store: MvccWorkingCopy, { number, op }: ServerSideTxn, committed: boolean): void {
  store.finished = [...store.finished, { number, op, committed }].slice(-MAX_FINISHED_TXNS)
  wakeWaiters(store)
  vacuumRowVersions(store)
  pruneCommittedTxns(store)
}

/** Aborts the transactions that have been idle for `idleMs`. Waiting for a lock does not count as idle. */
export function abortIdleTxns(server: State, event: EventOf<'idleTimeout'>): Result {
  const store = createMvccWorkingCopy(server, event)
  const { mono, config } = event
  const idleAt = ({ waiting, lastActiveAt }: ServerSideTxn): Micros =>
    (waiting ? mono : lastActiveAt) + msToMicros(config.idleMs)
  for (const { number } of getActiveTxns(store)) {
    const txn = store.txns.get(number)
    if (txn && idleAt(txn) <= mono) abort(store, txn, 'idle')
  }
  const deadlines = getActiveTxns(store).map(idleAt)
  if (deadlines.length > 0) store.effects.push(startTimerUntil('idle', Math.min(...deadlines), mono))
  return mvccChangesToHandlerResult(store)
}
