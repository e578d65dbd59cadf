import { msToMicros, type Micros, type NodeId } from '../../../../core/engine/protocol.ts'
import { multiPaxosSpec, type MultiPaxosMessage } from '../definitions.ts'
import type { GroupLeaderTxn, MultiPaxosServerState } from '../server-state.ts'
import { formatPaxosGroupNames, getFromGroupTxnMap } from '../bank-transaction-model.ts'
import type { GroupTxn, GroupTxnOutcome, GroupTxnRecord } from '../bank-transaction-model.ts'
import type { MultiPaxosStepBuilder } from './step-builder.ts'

/** The bookkeeping of a group's leader that coordinators and participants share. */

const { note, send } = multiPaxosSpec

export const findGroupLeaderTxn = ({ txns }: MultiPaxosServerState, { id }: GroupTxn): GroupLeaderTxn | undefined =>
  txns.find(({ txn }) => txn.id === id)

export const findLoggedTxnOutcome = ({ shard }: MultiPaxosServerState, txn: GroupTxn): GroupTxnOutcome | undefined =>
  getFromGroupTxnMap(shard.outcomes, txn)

export const listOwnTxnAccounts = ({ shard }: MultiPaxosServerState, { changes }: GroupTxn): readonly string[] =>
  Object.keys(changes).filter((account) => account in shard.balances)

/** Returns the transaction that holds the group's only lock. Every transaction uses all of the group's accounts. */
export const findGroupLockHolder = ({ txns }: MultiPaxosServerState): GroupTxn | undefined =>
  txns.find(({ holdsLock }) => holdsLock)?.txn

/** Returns the values for a note about a transaction. The invariants identify it by `session` and `serial`. */
export const getGroupTxnNoteValues = ({ server }: MultiPaxosStepBuilder, txn: GroupTxn, outcome?: GroupTxnOutcome) => ({
  txn: txn.name,
  session: txn.session,
  serial: txn.serial,
  participants: txn.groups.join(),
  group: formatPaxosGroupNames([server.group]),
  accounts: listOwnTxnAccounts(server, txn).join(' and '),
  record: outcome?.toUpperCase() ?? 'PREPARE',
})

export function setGroupLeaderTxn(step: MultiPaxosStepBuilder, entry: GroupLeaderTxn): void {
  const { txns } = step.server
  const index = txns.findIndex(({ txn }) => txn.id === entry.txn.id)
  step.update({ txns: index < 0 ? [...txns, entry] : txns.with(index, entry) })
}

export function removeGroupLeaderTxn(step: MultiPaxosStepBuilder, { id }: GroupTxn): void {
  step.update({ txns: step.server.txns.filter(({ txn }) => txn.id !== id) })
}

/** Adds a transaction to the lock's queue. It replaces the client's earlier one there, which the client has given up. */
export function queueTxnForLock(step: MultiPaxosStepBuilder, txn: GroupTxn): void {
  const kept = step.server.txns.filter(
    (other) => other.phase !== 'waiting' || other.txn.session !== txn.session || other.txn.serial > txn.serial,
  )
  step.update({ txns: [...kept, { txn, phase: 'waiting', holdsLock: false, writes: {}, waitingFor: [] }] })
  const holder = findGroupLockHolder(step.server)
  if (holder) step.emit(note('waitsForLock', { ...getGroupTxnNoteValues(step, txn), holder: holder.name }))
}

/** Queues a record for the group's log. The transaction then waits only for that record. */
export function replicateTxnRecord(
  step: MultiPaxosStepBuilder,
  kind: GroupTxnRecord['kind'],
  { txn, phase, holdsLock, writes }: Omit<GroupLeaderTxn, 'waitingFor'>,
): void {
  setGroupLeaderTxn(step, { txn, phase, holdsLock, writes, waitingFor: [] })
  step.update({ queue: [...step.server.queue, { kind, id: `${kind} ${txn.id}`, txn, writes }] })
}

export const getNextTxnRetryTime = ({ now, config }: MultiPaxosStepBuilder): Micros =>
  now + msToMicros(config.txnRetryMs)

export function sendToGroupLeaders(
  step: MultiPaxosStepBuilder,
  groups: readonly number[],
  message: MultiPaxosMessage,
): void {
  for (const group of groups) {
    const leader = step.server.groupLeaders[group - 1]
    if (leader !== undefined) step.emit(send(leader, message))
  }
}

/** Records that `sender` leads its group, and returns the number of that group. */
export function rememberGroupLeader(step: MultiPaxosStepBuilder, sender: NodeId): number {
  const { groups, groupLeaders } = step.server
  const index = groups.findIndex((members) => members.includes(sender))
  if (groupLeaders[index] !== sender) step.update({ groupLeaders: groupLeaders.with(index, sender) })
  return index + 1
}
