import { txnLockingSpec, type TxnLockingMessageOf, type TxnLockingSiteState } from '../definitions.ts'
import {
  getLockBlockers,
  getTxnNumber,
  isOlderTxn,
  withGrantedLock,
  withoutTxnLocks,
  withoutWaitingLockRequest,
  withQueuedLockRequest,
  type TxnAttemptName,
  type LockTable,
  type LockTableEntry,
} from '../lock-table.ts'
import type { TxnLockingStepBuilder } from './step-builder.ts'

/** The part of a site that manages the locks on its own keys. */

const { note } = txnLockingSpec

export function receiveLockRequest(step: TxnLockingStepBuilder, request: TxnLockingMessageOf<'lock'>): void {
  const { txn, key, mode } = request
  const table = withQueuedLockRequest(step.site.lockTable, request)
  const entry = table.find((other) => !step.site.lockTable.includes(other)) as LockTableEntry
  const blockers = getLockBlockers(table, entry).join(', ')
  if (blockers !== '') step.emit(note('conflicts', { txn, key, mode, blockers }, 'routine'))
  if (getTxnNumber(txn) > step.site.highestNumber) step.update({ highestNumber: getTxnNumber(txn) })
  grantUnblockedRequests(step, table)
}

export function receiveLockRelease(step: TxnLockingStepBuilder, { txn, key }: TxnLockingMessageOf<'release'>): void {
  step.emit(key === undefined ? note('releasesAll', { txn }, 'routine') : note('releases', { txn, key }, 'routine'))
  grantUnblockedRequests(step, withoutTxnLocks(step.site.lockTable, txn, key))
}

function grantUnblockedRequests(step: TxnLockingStepBuilder, table: LockTable): void {
  const request = table.find((entry) => !entry.isHeld && getLockBlockers(table, entry).length === 0)
  if (!request) return step.update({ lockTable: table })
  const { txn, key, mode } = request
  step.emit(note('grants', { txn, key, mode }))
  step.sendToHome(txn, { type: 'granted', txn, key, mode })
  grantUnblockedRequests(step, withGrantedLock(table, request))
}

interface LockConflict {
  readonly request: LockTableEntry
  readonly blockers: readonly TxnAttemptName[]
}

/** Finds a request that has just been queued, or that has a new blocker because an upgrade has passed it. */
export function findNewLockConflict({ lockTable }: TxnLockingSiteState): LockConflict | undefined {
  for (const request of lockTable) {
    const blockers = request.isHeld ? [] : getLockBlockers(lockTable, request)
    if (blockers.some((txn) => !request.handledBlockers.includes(txn))) return { request, blockers }
  }
  return undefined
}

export function blockLockRequester(step: TxnLockingStepBuilder, { request, blockers }: LockConflict): void {
  const { txn, key } = request
  const waiting = { ...request, handledBlockers: blockers }
  step.update({ lockTable: step.site.lockTable.map((entry) => (entry === request ? waiting : entry)) })
  step.emit(note('waits', { txn, key, blockers: blockers.join(', ') }))
  step.sendToHome(txn, { type: 'wait', txn, key, waitsFor: blockers })
}

// Rosenkrantz, Stearns & Lewis 1978

/** A transaction may wait only for younger ones. */
export function applyWaitDie(step: TxnLockingStepBuilder, conflict: LockConflict): void {
  const { txn, key } = conflict.request
  const older = conflict.blockers.find((blocker) => isOlderTxn(blocker, txn))
  if (older === undefined) return blockLockRequester(step, conflict)
  step.emit(note('dies', { txn, key, older }))
  step.sendToHome(txn, { type: 'abort', txn, cause: 'died' })
  grantUnblockedRequests(step, withoutWaitingLockRequest(step.site.lockTable, txn))
}

/** A transaction aborts the younger ones that block it. It waits for the older ones, and for the aborts to complete. */
export function applyWoundWait(step: TxnLockingStepBuilder, conflict: LockConflict): void {
  const { txn: older, key, handledBlockers } = conflict.request
  for (const txn of conflict.blockers) {
    if (!isOlderTxn(older, txn) || handledBlockers.includes(txn)) continue
    step.emit(note('wounds', { txn, key, older }))
    step.sendToHome(txn, { type: 'abort', txn, cause: 'wounded' })
  }
  blockLockRequester(step, conflict)
}
