import type { NodeId } from '../../../../core/engine/protocol.ts'
import { majorityOf } from '../../../../core/protocol-kit/quorum.ts'
import { multiPaxosSpec } from '../definitions.ts'
import type { MultiPaxosConfig, MultiPaxosEvent, MultiPaxosEventOf } from '../definitions.ts'
import type { ReportedPaxosSlot } from '../log.ts'
import { NO_OP_SLOT_VALUE, formatPaxosSlotValue, formatSlotsWithNoun, getPaxosSlot } from '../log.ts'
import { isSlotKnownChosen, listSlotNumbers } from '../log.ts'
import { IDLE_PROPOSER_STATE, type MultiPaxosServerState } from '../server-state.ts'
import { acceptSlotValue, executeChosenSlots, getChosenSlotNumbers, learnReportedSlots } from './acceptor.ts'
import { toReportedPaxosSlots, type ApplySlotValue } from './acceptor.ts'
import { defineMultiPaxosAction, type MultiPaxosStepBuilder } from './step-builder.ts'

/** The proposer of every slot (§3). These rules know only the log's `members` and a function that applies a value. */

const { note, send, startTimer, stopTimer } = multiPaxosSpec

/** Returns true for the first member of a new cluster, which starts phase 1 without waiting for a timeout. */
export const isInitialPaxosProposer = ({ self, members, disk }: MultiPaxosServerState): boolean =>
  members[0] === self && disk === null

export const startPaxosElectionTimer = defineMultiPaxosAction((step) =>
  step.emit(startTimer('election', ...step.config.electionTimeoutMs)),
)

/** Phase 1a. Member i of n uses the ballots i, i + n, i + 2n, …, so no two members share one. */
export const startNewBallot = defineMultiPaxosAction((step) => {
  const { self, members, promised, highestSeen, firstUnchosen } = step.server
  const position = members.indexOf(self) + 1
  const round = Math.floor((Math.max(promised, highestSeen) - position) / members.length) + 1
  const ballot = position + round * members.length
  step.update({ promised: ballot })
  step.emit(note('prepares', { ballot, slot: firstUnchosen }, ballot === 1 ? step.slotTier : 'significant'))
  requestPromises(step)
})

function requestPromises(step: MultiPaxosStepBuilder): void {
  const { self, log, promised: ballot, firstUnchosen: from } = step.server
  step.update({ promises: [{ from: self, entries: toReportedPaxosSlots(log, listSlotNumbers(from, log.length)) }] })
  step.sendToMembers({ type: 'prepare', ballot, from })
}

export const isNewPromiseForBallot = (
  { promised, firstUnchosen, promises }: MultiPaxosServerState,
  { from, message }: MultiPaxosEventOf<'promise'>,
): boolean =>
  message.ballot === promised && message.from === firstUnchosen && promises.every((other) => other.from !== from)

export const recordPromise = defineMultiPaxosAction<'promise'>((step, { from, message: { entries } }) =>
  step.update({ promises: [...step.server.promises, { from, entries }] }),
)

export const hasMajorityOfPromises = ({ promises, members }: MultiPaxosServerState): boolean =>
  promises.length >= majorityOf(members.length)

/** Ends phase 1. Every open slot up to the last used one gets its highest-ballot value, or else a no-op. */
export const recoverOpenSlots = defineMultiPaxosAction((step) => {
  const { promises, firstUnchosen, queue } = step.server
  const { rules } = step.config
  for (const { from, entries } of promises) learnReportedSlots(step, from, entries)
  const { log } = step.server
  const highest = new Map<number, ReportedPaxosSlot>()
  for (const entry of promises.flatMap(({ entries }) => entries)) {
    if (!isSlotKnownChosen(log, entry.slot) && entry.ballot > (highest.get(entry.slot)?.ballot ?? 0))
      highest.set(entry.slot, entry)
  }
  if (!rules['adopt-accepted'] && highest.size > 0) {
    const slots = formatSlotsWithNoun([...highest.keys()].toSorted((a, b) => a - b))
    step.emit(note('ignoresAccepted', { slots }, 'surprising'))
    highest.clear()
  }
  let last = Math.max(log.length, ...highest.keys())
  while (last >= firstUnchosen && !highest.has(last) && !isSlotKnownChosen(log, last)) last--
  const open = listSlotNumbers(firstUnchosen, last)
    .filter((slot) => !isSlotKnownChosen(log, slot))
    .map((slot) => ({ slot, value: highest.get(slot)?.value ?? NO_OP_SLOT_VALUE, isGap: !highest.has(slot) }))
  const fillsGaps = rules['fill-gaps'] || step.config.algorithm !== 'multi-paxos'
  const unfilled = fillsGaps ? [] : open.filter(({ isGap }) => isGap).map(({ slot }) => slot)
  if (unfilled.length > 0) step.emit(note('leavesGaps', { slots: formatSlotsWithNoun(unfilled) }, 'surprising'))
  step.update({
    recovered: open.filter(({ isGap }) => fillsGaps || !isGap),
    nextSlot: last + 1,
    hasFreshPromises: queue.length > 0,
  })
})

export const becomePaxosLeader = defineMultiPaxosAction((step) => {
  const { promises, members, promised: ballot, nextSlot: slot } = step.server
  step.emit(
    note('becameLeader', { count: promises.length, members: members.length, ballot, slot }),
    stopTimer('election'),
    startTimer('heartbeat', step.config.heartbeatMs),
  )
})

export const noteAlreadyLeader = defineMultiPaxosAction<'op'>((step) => step.emit(note('alreadyLeader')))

export const isNackForBallot = ({ promised }: MultiPaxosServerState, { message }: MultiPaxosEventOf<'nack'>): boolean =>
  message.ballot === promised

/** Gives up the ballot. Clients time out and retry the commands that had no slot yet. */
export const stepDownAsProposer = defineMultiPaxosAction<'prepare' | 'accept' | 'heartbeat' | 'nack'>((step, event) => {
  const { from, message } = event
  const higher = message.type === 'nack' ? message.promised : message.ballot
  step.update({ ...IDLE_PROPOSER_STATE, highestSeen: higher })
  step.emit(note('stepsDown', { higher, from, ballot: step.server.promised }))
  step.emit(stopTimer('heartbeat'), stopTimer('resend'), stopTimer('transaction'))
})

/** Returns the owner of the highest ballot that the server knows, unless that is the server itself. */
export function findPresumedPaxosLeader(server: MultiPaxosServerState): NodeId | undefined {
  const { self, members, promised, highestSeen } = server
  const owner = members[(Math.max(1, promised, highestSeen) - 1) % members.length]
  return owner === self ? undefined : owner
}

export const redirectToPaxosLeader = defineMultiPaxosAction<'request'>((step, { from, message: { id } }) => {
  const leader = findPresumedPaxosLeader(step.server)
  step.emit(send(from, { type: 'redirect', id, ...(leader !== undefined && { leader }) }))
})

/**
 * Returns α. A transaction's record depends on the records before it, so a group proposes one slot at a time. Otherwise
 * a later leader could adopt a record after replacing one of its predecessors.
 */
export const getPaxosWindowSize = ({ algorithm, alpha }: MultiPaxosConfig): number =>
  algorithm === 'multi-paxos' ? alpha : 1

const needsOwnPhase1 = ({ hasFreshPromises }: MultiPaxosServerState, { algorithm, stableLeader }: MultiPaxosConfig) =>
  algorithm === 'multi-paxos' && !stableLeader && !hasFreshPromises

export const mustRepeatPhase1 = (server: MultiPaxosServerState, { config }: MultiPaxosEvent): boolean =>
  needsOwnPhase1(server, config) && server.queue.length > 0 && server.proposals.length === 0

/** Runs phase 1 again with the same ballot, which separate instances of Paxos may share. */
export const repeatPhase1 = defineMultiPaxosAction((step) => {
  step.emit(note('preparesAgain', { slot: step.server.firstUnchosen }), startTimer('resend', step.config.resendMs))
  requestPromises(step)
})

export const resendPaxosPrepare = defineMultiPaxosAction((step) => {
  const { promised: ballot, firstUnchosen, promises } = step.server
  const promisers = promises.map(({ from }) => from)
  step.sendToMembers({ type: 'prepare', ballot, from: firstUnchosen }, promisers)
  step.emit(startTimer('resend', step.config.resendMs))
})

/** Executes what is chosen and proposes what fits in the window. `afterExecuting` may add values to the queue. */
export function advancePaxosLog(
  step: MultiPaxosStepBuilder,
  apply: ApplySlotValue,
  afterExecuting?: (step: MultiPaxosStepBuilder) => void,
): void {
  do {
    executeChosenSlots(step, apply)
    afterExecuting?.(step)
  } while (proposeNextSlot(step))
}

/** Phase 2a. Returns false if there is nothing that the leader may propose. */
function proposeNextSlot(step: MultiPaxosStepBuilder): boolean {
  const { server, config } = step
  const { self, promised: ballot, firstUnchosen, recovered, queue, nextSlot, proposals } = server
  const [old] = recovered
  const slot = old?.slot ?? nextSlot
  const value = old?.value ?? (needsOwnPhase1(server, config) ? undefined : queue[0])
  if (!value || slot >= firstUnchosen + getPaxosWindowSize(config)) return false
  step.update({
    proposals: [...proposals, { slot, acceptedBy: [] }],
    ...(old
      ? { recovered: recovered.slice(1) }
      : { queue: queue.slice(1), nextSlot: slot + 1, hasFreshPromises: false }),
  })
  const values = acceptSlotValue(step, slot, ballot, value)
  step.emit(old ? note(old.isGap ? 'fillsGap' : 'adopts', values) : note('proposes', values, step.slotTier))
  step.sendToMembers({ type: 'accept', ballot, slot, value, chosen: getChosenSlotNumbers(step.server) })
  step.emit(startTimer('heartbeat', config.heartbeatMs))
  if (proposals.length === 0) step.emit(startTimer('resend', config.resendMs))
  countAcceptance(step, slot, self)
  return true
}

export const isNewAcceptanceForBallot = (
  { promised, proposals }: MultiPaxosServerState,
  { from, message }: MultiPaxosEventOf<'accepted'>,
): boolean =>
  message.ballot === promised &&
  proposals.some(({ slot, acceptedBy }) => slot === message.slot && !acceptedBy.includes(from))

export const recordSlotAcceptance = defineMultiPaxosAction<'accepted'>((step, { from, message }) =>
  countAcceptance(step, message.slot, from),
)

function countAcceptance(step: MultiPaxosStepBuilder, slot: number, acceptor: NodeId): void {
  const { proposals, members, log, firstUnchosen: open } = step.server
  const index = proposals.findIndex((proposal) => proposal.slot === slot)
  const acceptedBy = [...(proposals[index]?.acceptedBy ?? []), acceptor]
  const entry = getPaxosSlot(log, slot)
  if (!entry || acceptedBy.length < majorityOf(members.length)) {
    step.update({ proposals: proposals.with(index, { slot, acceptedBy }) })
    return
  }
  step.update({ proposals: proposals.toSpliced(index, 1) })
  step.setSlot(slot, { ...entry, status: 'chosen' })
  const value = formatPaxosSlotValue(entry.value)
  step.emit(note('chosen', { count: acceptedBy.length, members: members.length, value, slot }, step.slotTier))
  if (slot > open && step.config.rules['execute-in-order']) step.emit(note('waitsForGap', { slot, open }))
  // As in TCP, the timer measures the wait for the oldest request.
  if (index === 0) step.emit(proposals.length > 1 ? startTimer('resend', step.config.resendMs) : stopTimer('resend'))
}

export const resendAccepts = defineMultiPaxosAction((step) => {
  const { promised: ballot, proposals, log } = step.server
  const chosen = getChosenSlotNumbers(step.server)
  for (const { slot, acceptedBy } of proposals) {
    const entry = getPaxosSlot(log, slot)
    if (entry) step.sendToMembers({ type: 'accept', ballot, slot, value: entry.value, chosen }, acceptedBy)
  }
  if (proposals.length > 0) step.emit(startTimer('resend', step.config.resendMs))
})

export const sendPaxosHeartbeats = defineMultiPaxosAction((step) => {
  const { promised: ballot, nextSlot } = step.server
  step.sendToMembers({ type: 'heartbeat', ballot, chosen: getChosenSlotNumbers(step.server), nextSlot })
  step.emit(startTimer('heartbeat', step.config.heartbeatMs))
})
