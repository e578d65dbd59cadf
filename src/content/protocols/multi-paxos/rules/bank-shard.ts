import { multiPaxosSpec, type MultiPaxosMessage } from '../definitions.ts'
import type { GroupLeaderTxn, MultiPaxosServerState } from '../server-state.ts'
import {
  formatAccountBalances,
  formatPaxosGroupNames,
  setInGroupTxnMap,
  sumAccountAmounts,
} from '../bank-transaction-model.ts'
import type { AmountsByAccount, GroupTxn } from '../bank-transaction-model.ts'
import { executeChosenSlots, type ApplySlotValue } from './acceptor.ts'
import { decideTxnOutcome, finishCoordinatingTxn, resendTxnDecision, startCoordinatingTxn } from './coordinator.ts'
import { getGroupTxnNoteValues, findGroupLockHolder, findLoggedTxnOutcome } from './leader-transaction-helpers.ts'
import { getNextTxnRetryTime, listOwnTxnAccounts } from './leader-transaction-helpers.ts'
import { removeGroupLeaderTxn, setGroupLeaderTxn } from './leader-transaction-helpers.ts'
import { finishParticipatingInTxn, finishPreparingTxn, startPreparingTxn } from './participant.ts'
import { advancePaxosLog } from './proposer.ts'
import { defineMultiPaxosAction, type MultiPaxosStepBuilder } from './step-builder.ts'

/** A bank's shard on a Multi-Paxos log: the state machine of every replica, and the main loop of the leader. */

const { note, send, startTimerUntil, stopTimer } = multiPaxosSpec

/** Applies a record. The first outcome of a transaction in the log is final. */
const applyRecord: ApplySlotValue = (step, record) => {
  if (!('txn' in record) || findLoggedTxnOutcome(step.server, record.txn)) return false
  const { kind, txn, writes } = record
  const { shard } = step.server
  const others = shard.prepared.filter((other) => other.txn.id !== txn.id)
  if (kind === 'prepare') {
    step.update({ shard: { ...shard, prepared: [...others, record] } })
    step.emit(note('appliesPrepare', getGroupTxnNoteValues(step, txn), 'routine'))
    return true
  }
  const balances = kind === 'commit' ? { ...shard.balances, ...writes } : shard.balances
  step.update({ shard: { balances, prepared: others, outcomes: setInGroupTxnMap(shard.outcomes, txn, kind) } })
  const change = sumAccountAmounts(balances) - sumAccountAmounts(shard.balances)
  const values = { ...getGroupTxnNoteValues(step, txn, kind), balances: formatAccountBalances(balances), change }
  step.emit(note('appliesOutcome', values, 'routine'))
  return true
}

const applyRecordAsLeader: ApplySlotValue = (step, record, slot) => {
  const hasEffect = applyRecord(step, record, slot)
  if (!('txn' in record)) return hasEffect
  const { txn } = record
  const outcome = findLoggedTxnOutcome(step.server, txn)
  if (!outcome) finishPreparingTxn(step, record)
  else if (txn.groups[0] === step.server.group) finishCoordinatingTxn(step, txn, outcome)
  else finishParticipatingInTxn(step, txn, outcome)
  return hasEffect
}

export const executeChosenTxnRecords = defineMultiPaxosAction((step) => executeChosenSlots(step, applyRecord))

export const recoverTxnRecords = defineMultiPaxosAction((step) => advancePaxosLog(step, applyRecord))

/** A new leader knows its group's prepared transactions and decisions only after it has executed the open slots. */
export const hasExecutedRecoveredSlots = ({ firstUnchosen, nextSlot }: MultiPaxosServerState): boolean =>
  firstUnchosen >= nextSlot

/** Returns the new balances of the group's accounts, or `undefined` if one of them would be negative. */
function computeWrites(server: MultiPaxosServerState, txn: GroupTxn): AmountsByAccount | undefined {
  const writes = listOwnTxnAccounts(server, txn).map(
    (account) => [account, (server.shard.balances[account] ?? 0) + (txn.changes[account] ?? 0)] as const,
  )
  return writes.every(([, balance]) => balance >= 0) ? Object.fromEntries(writes) : undefined
}

function grantLock(step: MultiPaxosStepBuilder): void {
  for (const { txn, phase } of step.server.txns) {
    if (phase !== 'waiting') continue
    // A retried transfer may have been decided in a slot that the leader recovered in the meantime.
    const outcome = findLoggedTxnOutcome(step.server, txn)
    if (outcome) {
      removeGroupLeaderTxn(step, txn)
      resendTxnDecision(step, txn, outcome, txn.client)
    } else if (!findGroupLockHolder(step.server)) {
      const start = txn.groups[0] === step.server.group ? startCoordinatingTxn : startPreparingTxn
      start(step, txn, computeWrites(step.server, txn))
    }
  }
}

const getNextDeadline = ({ txns }: MultiPaxosServerState): number =>
  Math.min(...txns.map(({ retryAt = Infinity, abortAt = Infinity }) => Math.min(retryAt, abortAt)))

export const advanceGroupTxns = defineMultiPaxosAction((step) => {
  advancePaxosLog(step, applyRecordAsLeader, grantLock)
  const deadline = getNextDeadline(step.server)
  step.emit(deadline === Infinity ? stopTimer('transaction') : startTimerUntil('transaction', deadline, step.now))
})

function getRetryMessage({ txn, phase }: GroupLeaderTxn): MultiPaxosMessage {
  if (phase === 'announcing') return { type: 'decision', txn, outcome: 'commit' }
  return { type: phase === 'voting' ? 'txnPrepare' : 'inquiry', txn }
}

/** Handles the transaction timer. A retry goes to every server of the other group, whose leader may have changed. */
export const retryOrAbortTransactions = defineMultiPaxosAction<'transactionTimeout'>((step) => {
  // The user can fire the timer early.
  const now = Math.max(step.now, getNextDeadline(step.server))
  for (const entry of step.server.txns) {
    const { txn, phase, waitingFor, retryAt, abortAt } = entry
    const values = { ...getGroupTxnNoteValues(step, txn), groups: formatPaxosGroupNames(waitingFor) }
    if (abortAt !== undefined && abortAt <= now) {
      step.emit(note('abortsUnanswered', values))
      decideTxnOutcome(step, entry, 'abort')
    } else if (retryAt !== undefined && retryAt <= now) {
      setGroupLeaderTxn(step, { ...entry, retryAt: getNextTxnRetryTime(step) })
      if (phase === 'prepared') step.emit(note('inquires', values))
      const receivers = waitingFor.flatMap((group) => step.server.groups[group - 1] ?? [])
      step.emit(...receivers.map((id) => send(id, getRetryMessage(entry))))
    }
  }
})
