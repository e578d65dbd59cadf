import { multiPaxosSpec } from '../definitions.ts'
import type { AmountsByAccount, GroupTxn, GroupTxnOutcome, GroupTxnRecord } from '../bank-transaction-model.ts'
import { getGroupTxnNoteValues, findGroupLeaderTxn, findLoggedTxnOutcome } from './leader-transaction-helpers.ts'
import { getNextTxnRetryTime, queueTxnForLock, rememberGroupLeader } from './leader-transaction-helpers.ts'
import { removeGroupLeaderTxn, replicateTxnRecord } from './leader-transaction-helpers.ts'
import { sendToGroupLeaders, setGroupLeaderTxn } from './leader-transaction-helpers.ts'
import { defineMultiPaxosAction, type MultiPaxosStepBuilder } from './step-builder.ts'

/** The leader of a group that does not coordinate. It logs a PREPARE record and the outcome (Spanner, §4.2.1). */

const { note, send } = multiPaxosSpec

const sendVote = (step: MultiPaxosStepBuilder, txn: GroupTxn, yes: boolean): void =>
  sendToGroupLeaders(step, txn.groups.slice(0, 1), { type: 'vote', txn, yes })

export const queueTxnPrepare = defineMultiPaxosAction<'txnPrepare'>((step, { from, message: { txn } }) => {
  rememberGroupLeader(step, from)
  const entry = findGroupLeaderTxn(step.server, txn)
  if (entry?.phase === 'prepared') sendVote(step, txn, true)
  else if (!entry && !findLoggedTxnOutcome(step.server, txn)) queueTxnForLock(step, txn)
})

/** Prepares a transaction whose lock is free. `writes` is undefined if it would overdraw an account. */
export function startPreparingTxn(
  step: MultiPaxosStepBuilder,
  txn: GroupTxn,
  writes: AmountsByAccount | undefined,
): void {
  const values = getGroupTxnNoteValues(step, txn)
  if (!writes) {
    removeGroupLeaderTxn(step, txn)
    step.emit(note('votesNo', values))
    sendVote(step, txn, false)
    return
  }
  step.emit(note('locks', values))
  replicateTxnRecord(step, 'prepare', { txn, phase: 'preparing', holdsLock: true, writes })
  if (step.config.rules['replicate-before-voting']) return
  step.emit(note('votesEarly', values, 'surprising'))
  sendVote(step, txn, true)
}

function awaitDecision(
  step: MultiPaxosStepBuilder,
  { txn, writes }: GroupTxnRecord,
  holdsLock: boolean,
  retryAt: number,
) {
  setGroupLeaderTxn(step, { txn, phase: 'prepared', holdsLock, writes, waitingFor: txn.groups.slice(0, 1), retryAt })
}

/** Votes yes once the PREPARE record is chosen, unless the decision has already arrived. */
export function finishPreparingTxn(step: MultiPaxosStepBuilder, record: GroupTxnRecord): void {
  if (findGroupLeaderTxn(step.server, record.txn)?.phase !== 'preparing') return
  awaitDecision(step, record, true, getNextTxnRetryTime(step))
  if (!step.config.rules['replicate-before-voting']) return
  step.emit(note('votesYes', getGroupTxnNoteValues(step, record.txn)))
  sendVote(step, record.txn, true)
}

export const replicateTxnDecision = defineMultiPaxosAction<'decision'>((step, { from, message: { txn, outcome } }) => {
  rememberGroupLeader(step, from)
  const entry = findGroupLeaderTxn(step.server, txn)
  const values = getGroupTxnNoteValues(step, txn, outcome)
  if (entry?.phase === 'preparing' || entry?.phase === 'prepared') {
    step.emit(note('logsOutcome', values))
    replicateTxnRecord(step, outcome, { ...entry, phase: 'finishing' })
  } else if (outcome === 'abort') {
    if (entry?.phase === 'waiting') removeGroupLeaderTxn(step, txn)
  } else if (findLoggedTxnOutcome(step.server, txn)) step.emit(send(from, { type: 'ack', txn }))
  // A stale leader may lack the record, so it must not acknowledge.
  else if (entry?.phase !== 'finishing') step.emit(note('hasNoRecord', values))
})

/** Releases the lock and acknowledges a commit, once the outcome is chosen in the group's log. */
export function finishParticipatingInTxn(step: MultiPaxosStepBuilder, txn: GroupTxn, outcome: GroupTxnOutcome): void {
  if (findGroupLeaderTxn(step.server, txn)?.holdsLock)
    step.emit(note('unlocks', getGroupTxnNoteValues(step, txn, outcome)))
  removeGroupLeaderTxn(step, txn)
  if (outcome === 'commit') sendToGroupLeaders(step, txn.groups.slice(0, 1), { type: 'ack', txn })
}

/** Rebuilds the lock table from the log on a new leader, because only the old leader's memory held it. */
export const restorePreparedTxns = defineMultiPaxosAction((step) => {
  const holdsLock = step.config.rules['restore-locks']
  for (const record of step.server.shard.prepared) {
    const values = getGroupTxnNoteValues(step, record.txn)
    step.emit(holdsLock ? note('restoresLock', values) : note('forgetsLock', values, 'surprising'))
    awaitDecision(step, record, holdsLock, getNextTxnRetryTime(step))
  }
})
