import { msToMicros } from '../../../../core/engine/protocol.ts'
import { txnLockingSpec, type HomeSiteTxn, type TxnLockingMessageOf } from '../definitions.ts'
import {
  formatTxnOperation,
  getTxnHomeSite,
  getSiteOfKey,
  parseLockSchedule,
  type ScheduledTxnOperation,
} from '../parse-schedule-and-placement.ts'
import { scheduleDeadlockProbe } from './edge-chasing.ts'
import { getRequestedLockKey, isTxnUnfinished, type TxnLockingStepBuilder } from './step-builder.ts'

/** The home site's part: it runs a transaction's operations in order and requests their locks. */

const { note } = txnLockingSpec

const NOT_WAITING = { waitsFor: [], forwardedProbes: [] } as const
const ABORT_REASONS = { died: 'it died', wounded: 'it was wounded', victim: 'it is the victim of a deadlock detection' }

/** Creates the transactions of `steps` whose home is this site, and sets a deadline for each of their steps. */
function planTransactions(
  step: TxnLockingStepBuilder,
  steps: readonly ScheduledTxnOperation[],
  firstSlot: number,
): void {
  const { self, placement, transactions, highestNumber } = step.site
  const own = steps.filter(({ txnNumber }) => getTxnHomeSite(placement, txnNumber) === self)
  const planned = [...new Set(own.map(({ txnNumber }) => txnNumber))].map((number): HomeSiteTxn => ({
    number,
    attempt: 1,
    name: `T${number}`,
    status: 'planned',
    operations: own.flatMap(({ txnNumber, operation }) => (txnNumber === number ? [operation] : [])),
    issued: 0,
    completed: 0,
    locks: [],
    probeRound: 0,
    ...NOT_WAITING,
  }))
  step.update({ highestNumber: Math.max(highestNumber, ...steps.map(({ txnNumber }) => txnNumber)) })
  if (planned.length === 0) return
  step.update({ transactions: [...transactions, ...planned] })
  step.emit(note('plans', { txns: planned.map(({ name }) => name).join(', ') }, 'routine'))
  for (const { txnNumber, slot } of own) step.addDeadline('step', txnNumber, (firstSlot + slot) * step.config.stepMs)
}

export function loadTxnSchedule(step: TxnLockingStepBuilder): void {
  const steps = parseLockSchedule(step.config.schedule)
  if (step.site.hasCrashed) return step.emit(note('lostState'))
  if ('found' in steps) return
  planTransactions(step, steps, 1)
  const lastAccess = steps.findLast(({ operation }) => operation.key !== undefined)
  if (lastAccess) step.update({ lastAccessEndsAt: step.now + msToMicros((lastAccess.slot + 2) * step.config.stepMs) })
}

/** Starts the transactions that the user entered on this site. Steps without a number form a new transaction. */
export function submitTransactions(step: TxnLockingStepBuilder, text: string): void {
  const { self, placement, transactions, highestNumber } = step.site
  const reject = (reason: string) => step.emit(note('rejects', { reason }))
  const candidates = Array.from(
    { length: placement.sites.length * (placement.placed.length + 1) },
    (_, i) => highestNumber + 1 + i,
  )
  const steps = parseLockSchedule(
    text,
    candidates.find((number) => getTxnHomeSite(placement, number) === self),
  )
  if ('found' in steps) return reject(`it found ${steps.found} but expected ${steps.expected}`)
  if (steps.length === 0) return reject('a transaction needs steps, such as r(x) w(y)')
  for (const { txnNumber } of steps) {
    const home = getTxnHomeSite(placement, txnNumber)
    if (home !== self)
      return reject(`the home of T${txnNumber} is ${home}. Enter steps for several sites in the Schedule setting`)
    if (transactions.some(({ number }) => number === txnNumber)) return reject(`T${txnNumber} already exists`)
  }
  planTransactions(step, steps, 0)
}

export function issueNextTxnOperation(step: TxnLockingStepBuilder): void {
  const due = step.takeDueTxn('step')
  const operation = due?.operations[due.issued]
  if (!due || !operation) return
  if (due.status === 'planned') step.emit(note('begins', { txn: due.name, timestamp: due.number }))
  const txn = step.updateTxn(due, { issued: due.issued + 1, ...(due.status === 'planned' && { status: 'running' }) })
  if (operation.action === 'a') return abortForClient(step, txn)
  if (txn.status === 'running') return runOperations(step, txn)
  const status = txn.status === 'restarting' ? 'waiting to restart' : 'waiting for a lock'
  step.emit(note('defers', { txn: txn.name, status, step: formatTxnOperation(operation, txn.number) }, 'routine'))
}

/** Runs the issued operations, until one needs a lock that the transaction does not hold. */
function runOperations(step: TxnLockingStepBuilder, txn: HomeSiteTxn): void {
  const operation = txn.completed < txn.issued ? txn.operations[txn.completed] : undefined
  if (!operation) return
  const { name } = txn
  if (operation.key === undefined) {
    step.emit(note('commits', { txn: name }))
    return endAttempt(step, txn, 'committed')
  }
  const { key, action } = operation
  if (hasLockFor(txn, operation)) {
    step.emit(note(action === 'r' ? 'reads' : 'writes', { txn: name, key }))
    return runOperations(step, releaseLocksEarly(step, step.updateTxn(txn, { completed: txn.completed + 1 })))
  }
  const mode = action === 'r' ? 'shared' : 'exclusive'
  const site = getSiteOfKey(step.site.placement, key)
  step.updateTxn(txn, { status: 'requesting' })
  step.emit(note('requests', { txn: name, key, mode, site, step: formatTxnOperation(operation, txn.number) }))
  step.send(site, { type: 'lock', txn: name, key, mode })
}

const hasLockFor = ({ locks }: HomeSiteTxn, { action, key }: ScheduledTxnOperation['operation']): boolean =>
  key === undefined || locks.some((lock) => lock.key === key && (action === 'r' || lock.mode === 'exclusive'))

/** Releases the locks that the safety rules no longer require. With both rules on, there are none. */
function releaseLocksEarly(step: TxnLockingStepBuilder, txn: HomeSiteTxn): HomeSiteTxn {
  const { strict, 'two-phase': isTwoPhase } = step.config.rules
  if (strict && isTwoPhase) return txn
  const remaining = txn.operations.slice(txn.completed)
  const hasAllLocks = remaining.every((operation) => hasLockFor(txn, operation))
  const released = txn.locks.filter(({ key, mode }) =>
    isTwoPhase ? hasAllLocks && remaining.every((operation) => operation.key !== key) : !strict || mode === 'shared',
  )
  for (const { key } of released) {
    step.emit(note('unlocksEarly', { txn: txn.name, key }))
    step.send(getSiteOfKey(step.site.placement, key), { type: 'release', txn: txn.name, key })
  }
  return step.updateTxn(txn, { locks: txn.locks.filter((lock) => !released.includes(lock)) })
}

/** Returns the transaction that a `granted` or `wait` responds to, unless it has stopped waiting for that key. */
function findRequester(step: TxnLockingStepBuilder, message: TxnLockingMessageOf<'granted' | 'wait'>) {
  const txn = step.findAttempt(message.txn)
  if (txn && txn.status !== 'running' && getRequestedLockKey(txn) === message.key) return txn
  const reason = txn ? 'is not waiting for that lock' : 'has ended'
  step.emit(note('ignores', { message: message.type.toUpperCase(), txn: message.txn, reason }))
  return undefined
}

export function receiveLockGrant(step: TxnLockingStepBuilder, message: TxnLockingMessageOf<'granted'>): void {
  const txn = findRequester(step, message)
  if (!txn) return
  const { key, mode } = message
  const locks = [...txn.locks.filter((lock) => lock.key !== key), { txn: txn.name, key, mode }]
  step.cancelDeadlines(txn.number, 'lockWait', 'probe')
  runOperations(step, step.updateTxn(txn, { status: 'running', locks, ...NOT_WAITING }))
}

export function receiveLockWaitNotice(step: TxnLockingStepBuilder, message: TxnLockingMessageOf<'wait'>): void {
  const requester = findRequester(step, message)
  if (!requester) return
  const { algorithm, timeoutMs } = step.config
  const txn = step.updateTxn(requester, { status: 'blocked', waitsFor: message.waitsFor })
  step.emit(note('blocks', { txn: txn.name, blockers: txn.waitsFor.join(', ') }, 'routine'))
  if (algorithm === 'timeout' && requester.status !== 'blocked') step.addDeadline('lockWait', txn.number, timeoutMs)
  if (algorithm === 'edge-chasing') scheduleDeadlockProbe(step, txn)
}

export function abortTimedOutTxn(step: TxnLockingStepBuilder): void {
  const txn = step.takeDueTxn('lockWait')
  if (!txn) return
  step.emit(note('timesOut', { txn: txn.name, key: getRequestedLockKey(txn) }))
  abortAttempt(step, txn, 'it timed out')
}

export function receiveTxnAbort(step: TxnLockingStepBuilder, { txn: name, cause }: TxnLockingMessageOf<'abort'>): void {
  const txn = step.findAttempt(name)
  if (!txn) return step.emit(note('ignores', { message: 'ABORT', txn: name, reason: 'has ended' }))
  // The site that made the transaction die has already removed its request.
  abortAttempt(step, cause === 'died' ? { ...txn, status: 'running' } : txn, ABORT_REASONS[cause])
}

function abortAttempt(step: TxnLockingStepBuilder, txn: HomeSiteTxn, reason: string): void {
  const { restart } = step.config
  step.emit(note('aborts', { txn: txn.name, reason }))
  endAttempt(step, txn, restart ? 'restarting' : 'aborted')
  if (restart) step.addDeadline('restart', txn.number, step.drawRetryDelayMs(txn))
  else step.emit(note('givesUp', { txn: txn.name }, 'routine'))
}

function abortForClient(step: TxnLockingStepBuilder, txn: HomeSiteTxn): void {
  step.emit(note('clientAborts', { txn: txn.name }))
  endAttempt(step, txn, 'aborted')
}

/** Aborts the transaction with the given number, or else the youngest one, as if its client had given up. */
export function abortTxnOnCommand(step: TxnLockingStepBuilder, txnNumber: number | undefined): void {
  const unfinished = step.site.transactions.filter(isTxnUnfinished).toSorted((a, b) => b.number - a.number)
  const txn = unfinished.find(({ number }) => number === (txnNumber ?? number))
  if (txn) abortForClient(step, txn)
  else
    step.emit(note('rejects', { reason: `${txnNumber ? `T${txnNumber} is not` : 'no transaction is'} running here` }))
}

/** Sends one `release` to every site on which the attempt holds or awaits a lock. */
function endAttempt(step: TxnLockingStepBuilder, txn: HomeSiteTxn, status: HomeSiteTxn['status']): void {
  const isWaiting = txn.status === 'requesting' || txn.status === 'blocked'
  const keys = [...txn.locks.map(({ key }) => key), ...(isWaiting ? [getRequestedLockKey(txn)] : [])]
  for (const site of new Set(keys.map((key) => getSiteOfKey(step.site.placement, key))))
    step.send(site, { type: 'release', txn: txn.name })
  step.cancelDeadlines(txn.number, 'lockWait', 'probe', 'restart')
  if (status !== 'restarting') step.cancelDeadlines(txn.number, 'step')
  step.updateTxn(txn, { status, locks: [], completed: 0, ...NOT_WAITING })
}

export function restartTransaction(step: TxnLockingStepBuilder): void {
  const txn = step.takeDueTxn('restart')
  if (!txn) return
  const attempt = txn.attempt + 1
  const name = `T${txn.number}#${attempt}`
  step.emit(note('restarts', { txn: name, timestamp: txn.number }))
  runOperations(step, step.updateTxn(txn, { attempt, name, status: 'running' }))
}
