import type { NodeId } from '../../../core/engine/protocol.ts'
import type { HandlerResult } from '../../../core/protocol-kit/protocol-spec.ts'
import {
  txnLockingSpec,
  type TxnLockingConfig,
  type TxnLockingEvent,
  type TxnLockingEventOf,
  type TxnLockingMessage,
  type TxnLockingSiteState,
} from './definitions.ts'
import { formatTxnCycle } from './lock-table.ts'
import * as detector from './rules/central-detector.ts'
import { receiveDeadlockProbe, startDeadlockProbe, startManualDeadlockProbes } from './rules/edge-chasing.ts'
import * as locks from './rules/lock-manager.ts'
import { TxnLockingStepBuilder } from './rules/step-builder.ts'
import * as home from './rules/transaction-manager.ts'
import { getDeadlockDetectorSite } from './parse-schedule-and-placement.ts'

/** The statechart's actions and guards. The algorithms themselves are in the folder `rules`. */

const toAction =
  <Event extends TxnLockingEvent = TxnLockingEvent>(handle: (step: TxnLockingStepBuilder, event: Event) => void) =>
  (site: TxnLockingSiteState, event: Event): HandlerResult<TxnLockingSiteState> => {
    const step = new TxnLockingStepBuilder(site, event)
    handle(step, event)
    return { patch: step.site, effects: step.effects }
  }

const uses =
  (algorithm: TxnLockingConfig['algorithm']) =>
  (_site: TxnLockingSiteState, { config }: TxnLockingEvent): boolean =>
    config.algorithm === algorithm

export const usesDeadlockTimeouts = uses('timeout')
export const usesCentralDeadlockDetector = uses('central')
export const usesEdgeChasing = uses('edge-chasing')
export const usesWaitDie = uses('wait-die')
export const usesWoundWait = uses('wound-wait')
export const isCentralDeadlockDetector = (site: TxnLockingSiteState, event: TxnLockingEvent): boolean =>
  usesCentralDeadlockDetector(site, event) && getDeadlockDetectorSite(site.placement) === site.self

// Transactions

export const planTxnSchedule = toAction(home.loadTxnSchedule)
export const issueTxnOperation = toAction(home.issueNextTxnOperation)
export const restartAbortedTxn = toAction(home.restartTransaction)

export const handleTxnLockingCommand = toAction((step, { op: { op, value } }: TxnLockingEventOf<'op'>) => {
  if (op === 'run') home.submitTransactions(step, String(value ?? ''))
  else if (op === 'probe') startManualDeadlockProbes(step)
  else home.abortTxnOnCommand(step, value === undefined ? undefined : Number(String(value).replace(/^T/i, '')))
})

// Messages

function deliver(step: TxnLockingStepBuilder, message: TxnLockingMessage, from: NodeId): void {
  switch (message.type) {
    case 'lock':
      return locks.receiveLockRequest(step, message)
    case 'release':
      return locks.receiveLockRelease(step, message)
    case 'granted':
      return home.receiveLockGrant(step, message)
    case 'wait':
      return home.receiveLockWaitNotice(step, message)
    case 'abort':
      return home.receiveTxnAbort(step, message)
    case 'probe':
      return receiveDeadlockProbe(step, message)
    case 'edges':
      return detector.receiveWaitForEdges(step, message, from)
    case 'confirm':
      return detector.sendLocalWaitForEdges(step, message.round)
  }
}

export const handleTxnLockingMessage = toAction(
  (step, { message, from }: TxnLockingEventOf<TxnLockingMessage['type']>) => deliver(step, message, from),
)

export const hasMessageToSelf = ({ localMessages }: TxnLockingSiteState): boolean => localMessages.length > 0

/** Delivers a site's messages to itself. Stops at a lock conflict, which the statechart must handle first. */
export const handleMessagesToSelf = toAction((step) => {
  do {
    const [message, ...localMessages] = step.site.localMessages
    step.update({ localMessages })
    if (message) deliver(step, message, step.site.self)
  } while (hasMessageToSelf(step.site) && !hasLockConflict(step.site))
})

// Lock conflicts

export const hasLockConflict = (site: TxnLockingSiteState): boolean => locks.findNewLockConflict(site) !== undefined

const toConflictAction = (handle: typeof locks.blockLockRequester) =>
  toAction((step) => {
    const conflict = locks.findNewLockConflict(step.site)
    if (conflict) handle(step, conflict)
  })

export const waitForLock = toConflictAction(locks.blockLockRequester)
export const waitOrDie = toConflictAction(locks.applyWaitDie)
export const woundOrWait = toConflictAction(locks.applyWoundWait)

// Timeouts and edge chasing

export const abortOnLockTimeout = toAction(home.abortTimedOutTxn)

export const startDelayedDeadlockProbe = toAction((step) => {
  const txn = step.takeDueTxn('probe')
  if (txn) startDeadlockProbe(step, txn)
})

// Central detector

const isLockTableSettled = (site: TxnLockingSiteState): boolean => !hasMessageToSelf(site) && !hasLockConflict(site)
const isOwnReportCurrent = (site: TxnLockingSiteState): boolean =>
  isLockTableSettled(site) && !detector.haveWaitForEdgesChanged(site)

export const hasUnreportedWaitForEdges = (site: TxnLockingSiteState): boolean =>
  isLockTableSettled(site) && detector.haveWaitForEdgesChanged(site)
export const reportWaitForEdges = toAction((step) => detector.sendLocalWaitForEdges(step))

export const hasWaitForCycle = (site: TxnLockingSiteState): boolean =>
  isOwnReportCurrent(site) && detector.findReportedDeadlock(site) !== undefined
export const hasUnconfirmedDeadlock = (site: TxnLockingSiteState, { config }: TxnLockingEvent): boolean =>
  config.rules['confirm-cycle'] && hasWaitForCycle(site)
export const isSuspectedDeadlockGone = (site: TxnLockingSiteState): boolean => !detector.isDeadlockStillReported(site)
export const isDeadlockConfirmed = (site: TxnLockingSiteState): boolean =>
  site.confirmation.awaited.length === 0 && isOwnReportCurrent(site)

export const requestDeadlockConfirmation = toAction(detector.requestFreshWaitForEdges)
export const abortConfirmedVictim = toAction((step) =>
  detector.abortYoungestInCycle(step, step.site.confirmation.cycle),
)
export const abortUnconfirmedVictim = toAction((step) =>
  detector.abortYoungestInCycle(step, detector.findReportedDeadlock(step.site) ?? []),
)
export const dismissPhantomDeadlock = ({ confirmation }: TxnLockingSiteState): HandlerResult<TxnLockingSiteState> => ({
  effects: [txnLockingSpec.note('dismisses', { cycle: formatTxnCycle(confirmation.cycle) })],
})
