import { msToMicros, type NodeId } from '../../../../core/engine/protocol.ts'
import { multiPaxosSpec, type MultiPaxosEventOf } from '../definitions.ts'
import type { GroupLeaderTxn, MultiPaxosServerState } from '../server-state.ts'
import { findTransferPayer, formatPaxosGroupNames, getPaxosGroupOfAccount } from '../bank-transaction-model.ts'
import { listAccountNames, parseBankTransfer } from '../bank-transaction-model.ts'
import type { AmountsByAccount, GroupTxn, GroupTxnOutcome } from '../bank-transaction-model.ts'
import { getGroupTxnNoteValues, findGroupLeaderTxn, findLoggedTxnOutcome } from './leader-transaction-helpers.ts'
import { getNextTxnRetryTime, queueTxnForLock, rememberGroupLeader } from './leader-transaction-helpers.ts'
import { removeGroupLeaderTxn, replicateTxnRecord } from './leader-transaction-helpers.ts'
import { sendToGroupLeaders, setGroupLeaderTxn } from './leader-transaction-helpers.ts'
import { defineMultiPaxosAction, type MultiPaxosStepBuilder } from './step-builder.ts'

/** The leader of the coordinating group. It logs no PREPARE record, only the decision (Spanner, §4.2.1). */

const { note, send } = multiPaxosSpec

type Request = MultiPaxosEventOf<'request'>

function parseTransfer({ groups, clients }: MultiPaxosServerState, { from, message }: Request): GroupTxn | undefined {
  const { id, session, serial, op, key = '', value = 100 } = message
  const changes = parseBankTransfer(key, value, groups.length)
  if (!changes || op !== 'transfer') return undefined
  const involved = new Set(Object.keys(changes).map((account) => getPaxosGroupOfAccount(account, groups.length)))
  // The clients take turns at the numbers, so that no server has to assign them.
  const number = (serial - 1) * Math.max(1, clients.length) + Math.max(0, clients.indexOf(from)) + 1
  return {
    id,
    client: from,
    session,
    serial,
    name: `T${number}`,
    changes,
    groups: [...involved].toSorted((a, b) => a - b),
  }
}

export const isInvalidTransfer = (server: MultiPaxosServerState, event: Request): boolean =>
  !parseTransfer(server, event)

export const rejectBankTransfer = defineMultiPaxosAction<'request'>((step, { from, message: { id } }) => {
  const accounts = listAccountNames(step.server.groups.length).join(', ')
  step.emit(send(from, { type: 'response', id, outcome: 'failed' }), note('invalidTransfer', { accounts }))
})

export const isCoordinatedByOtherGroup = (server: MultiPaxosServerState, event: Request): boolean =>
  parseTransfer(server, event)?.groups[0] !== server.group

export const redirectToCoordinatorGroup = defineMultiPaxosAction<'request'>((step, event) => {
  const [group = 1] = parseTransfer(step.server, event)?.groups ?? []
  const leader = step.server.groupLeaders[group - 1]
  step.emit(send(event.from, { type: 'redirect', id: event.message.id, ...(leader !== undefined && { leader }) }))
})

export const queueBankTransfer = defineMultiPaxosAction<'request'>((step, event) => {
  const txn = parseTransfer(step.server, event)
  if (!txn) return
  const outcome = findLoggedTxnOutcome(step.server, txn)
  if (outcome) resendTxnDecision(step, txn, outcome, txn.client)
  else if (!findGroupLeaderTxn(step.server, txn)) queueTxnForLock(step, txn)
})

/** Starts a transaction whose lock is free. `writes` is undefined if it would overdraw an account. */
export function startCoordinatingTxn(
  step: MultiPaxosStepBuilder,
  txn: GroupTxn,
  writes: AmountsByAccount | undefined,
): void {
  const values = getGroupTxnNoteValues(step, txn)
  const others = txn.groups.slice(1)
  if (!writes) {
    step.emit(note('abortsOverdraft', { ...values, accounts: findTransferPayer(txn) }))
    decideTxnOutcome(step, { txn, holdsLock: false, writes: {} }, 'abort')
  } else if (others.length === 0) {
    step.emit(note('commitsAlone', values))
    decideTxnOutcome(step, { txn, holdsLock: true, writes }, 'commit')
  } else {
    const times = { retryAt: getNextTxnRetryTime(step), abortAt: step.now + msToMicros(step.config.voteTimeoutMs) }
    setGroupLeaderTxn(step, { txn, phase: 'voting', holdsLock: true, writes, waitingFor: others, ...times })
    step.emit(note('coordinates', { ...values, groups: formatPaxosGroupNames(others) }))
    sendToGroupLeaders(step, others, { type: 'txnPrepare', txn })
  }
}

export const countParticipantGroupVote = defineMultiPaxosAction<'vote'>((step, { from, message: { txn, yes } }) => {
  const voter = rememberGroupLeader(step, from)
  const entry = findGroupLeaderTxn(step.server, txn)
  if (entry?.phase !== 'voting') return
  const waitingFor = entry.waitingFor.filter((group) => group !== voter)
  if (yes && waitingFor.length > 0) {
    setGroupLeaderTxn(step, { ...entry, waitingFor })
    return
  }
  const values = { ...getGroupTxnNoteValues(step, txn), groups: formatPaxosGroupNames([voter]) }
  step.emit(yes ? note('decidesCommit', values) : note('abortsRefused', values))
  decideTxnOutcome(step, entry, yes ? 'commit' : 'abort')
})

export function decideTxnOutcome(
  step: MultiPaxosStepBuilder,
  entry: Pick<GroupLeaderTxn, 'txn' | 'holdsLock' | 'writes'>,
  outcome: GroupTxnOutcome,
): void {
  replicateTxnRecord(step, outcome, { ...entry, phase: 'deciding' })
  if (step.config.rules['replicate-before-announcing']) return
  step.emit(note('announcesEarly', getGroupTxnNoteValues(step, entry.txn, outcome), 'surprising'))
  announceDecision(step, entry.txn, outcome)
}

const respondToClient = ({ client, id }: GroupTxn, outcome: GroupTxnOutcome) =>
  send(client, { type: 'response', id, outcome: outcome === 'commit' ? 'ok' : 'failed' })

function announceDecision(step: MultiPaxosStepBuilder, txn: GroupTxn, outcome: GroupTxnOutcome): void {
  sendToGroupLeaders(step, txn.groups.slice(1), { type: 'decision', txn, outcome })
  step.emit(respondToClient(txn, outcome))
}

/** Announces the outcome once it is chosen in the log. Only a commit is resent until it is acknowledged. */
export function finishCoordinatingTxn(step: MultiPaxosStepBuilder, txn: GroupTxn, outcome: GroupTxnOutcome): void {
  if (step.config.rules['replicate-before-announcing']) {
    step.emit(note('announces', getGroupTxnNoteValues(step, txn, outcome)))
    announceDecision(step, txn, outcome)
  }
  const waitingFor = outcome === 'commit' ? txn.groups.slice(1) : []
  const retryAt = getNextTxnRetryTime(step)
  if (waitingFor.length === 0) removeGroupLeaderTxn(step, txn)
  else setGroupLeaderTxn(step, { txn, phase: 'announcing', holdsLock: false, writes: {}, waitingFor, retryAt })
}

export const countParticipantGroupAck = defineMultiPaxosAction<'ack'>((step, { from, message: { txn } }) => {
  const sender = rememberGroupLeader(step, from)
  const entry = findGroupLeaderTxn(step.server, txn)
  if (entry?.phase !== 'announcing') return
  const waitingFor = entry.waitingFor.filter((group) => group !== sender)
  if (waitingFor.length === 0) removeGroupLeaderTxn(step, txn)
  else setGroupLeaderTxn(step, { ...entry, waitingFor })
})

export function resendTxnDecision(
  step: MultiPaxosStepBuilder,
  txn: GroupTxn,
  outcome: GroupTxnOutcome,
  to: NodeId,
): void {
  step.emit(
    note('findsDecision', { ...getGroupTxnNoteValues(step, txn, outcome), to }),
    to === txn.client ? respondToClient(txn, outcome) : send(to, { type: 'decision', txn, outcome }),
  )
}

/** Aborts a transaction that an earlier leader left undecided. The abort must be chosen too: this leader may be stale. */
export const answerTxnDecisionRequest = defineMultiPaxosAction<'inquiry'>((step, { from, message: { txn } }) => {
  rememberGroupLeader(step, from)
  const outcome = findLoggedTxnOutcome(step.server, txn)
  if (outcome) resendTxnDecision(step, txn, outcome, from)
  else if ((findGroupLeaderTxn(step.server, txn)?.phase ?? 'waiting') === 'waiting') {
    step.emit(note('abortsUnknown', { ...getGroupTxnNoteValues(step, txn), from }))
    decideTxnOutcome(step, { txn, holdsLock: false, writes: {} }, 'abort')
  }
})
