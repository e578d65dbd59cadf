import { msToMicros, type NodeId } from '../../../../core/engine/protocol.ts'
import { multiPaxosSpec } from '../definitions.ts'
import type { ChosenSlotNumbers, MultiPaxosEventOf } from '../definitions.ts'
import type { ReportedPaxosSlot } from '../log.ts'
import { formatPaxosSlotValue, formatSlotsWithNoun, getPaxosSlot, isSlotKnownChosen, listSlotNumbers } from '../log.ts'
import type { PaxosSlotLog, PaxosSlotValue } from '../log.ts'
import type { MultiPaxosServerState } from '../server-state.ts'
import { defineMultiPaxosAction, type MultiPaxosStepBuilder } from './step-builder.ts'

/** The acceptor (§2.2) and the learner (§2.3) of every slot. */

const { note, send, startTimer } = multiPaxosSpec

type FromProposer = 'prepare' | 'accept' | 'heartbeat'

/** The number of slots that one announcement or catch-up request examines. It exceeds the largest α. */
const MAX_SLOTS_PER_MESSAGE = 64

export const isBelowPromisedBallot = (
  { promised }: MultiPaxosServerState,
  { message }: MultiPaxosEventOf<FromProposer>,
): boolean => message.ballot < promised

export const sendPaxosNack = defineMultiPaxosAction<FromProposer>((step, { from, message: { ballot } }) => {
  const { promised } = step.server
  step.emit(send(from, { type: 'nack', ballot, promised }), note('rejects', { promised, ballot, from }))
})

function followBallot(step: MultiPaxosStepBuilder, ballot: number): void {
  if (ballot > step.server.promised) step.update({ promised: ballot })
  step.emit(startTimer('election', ...step.config.electionTimeoutMs))
}

export const toReportedPaxosSlots = (log: PaxosSlotLog, slots: readonly number[]): readonly ReportedPaxosSlot[] =>
  slots.flatMap((slot) => {
    const entry = getPaxosSlot(log, slot)
    return entry ? { slot, ballot: entry.ballot, value: entry.value, isChosen: entry.status !== 'accepted' } : []
  })

/** Phase 1b. The length of the proposer's log does not matter, because the promise reports what it lacks. */
export const promiseBallot = defineMultiPaxosAction<'prepare'>((step, { from, message: { ballot, from: slot } }) => {
  followBallot(step, ballot)
  const { log } = step.server
  const entries = toReportedPaxosSlots(log, listSlotNumbers(slot, log.length))
  const slots = formatSlotsWithNoun(entries.map((entry) => entry.slot))
  step.emit(
    send(from, { type: 'promise', ballot, from: slot, entries }),
    entries.length > 0
      ? note('promisesAndReports', { ballot, from, slots })
      : note('promises', { ballot, from, slot }, step.slotTier),
  )
})

/** Accepts a value, and returns the values for a note about it. A value that is known to be chosen stays. */
export function acceptSlotValue(step: MultiPaxosStepBuilder, slot: number, ballot: number, value: PaxosSlotValue) {
  if (!isSlotKnownChosen(step.server.log, slot)) step.setSlot(slot, { ballot, value, status: 'accepted' })
  return { slot, ballot, value: formatPaxosSlotValue(value), id: value.id }
}

/** Phase 2b. Unlike in Raft, the earlier slots may be empty. */
export const acceptProposal = defineMultiPaxosAction<'accept'>((step, { from, message }) => {
  const { ballot, slot, value } = message
  followBallot(step, ballot)
  const accepted = acceptSlotValue(step, slot, ballot, value)
  step.emit(send(from, { type: 'accepted', ballot, slot }), note('accepts', accepted, step.slotTier))
})

export const handlePaxosHeartbeat = defineMultiPaxosAction<'heartbeat'>((step, { message: { ballot, nextSlot } }) => {
  followBallot(step, ballot)
  // The leader's phase 1 found these slots free, so their older values were not chosen.
  for (const slot of listSlotNumbers(nextSlot, step.server.log.length)) {
    const entry = getPaxosSlot(step.server.log, slot)
    if (entry?.status === 'accepted' && entry.ballot < ballot && !entry.hasNoEffect)
      step.setSlot(slot, { ...entry, hasNoEffect: true })
  }
})

export function getChosenSlotNumbers({ log, firstUnchosen }: MultiPaxosServerState): ChosenSlotNumbers {
  const later = listSlotNumbers(firstUnchosen, Math.min(log.length, firstUnchosen + MAX_SLOTS_PER_MESSAGE))
  return { upTo: firstUnchosen - 1, also: later.filter((slot) => isSlotKnownChosen(log, slot)) }
}

/**
 * Handles the slot numbers that the leader announces. Only a value from the leader's own ballot is certain to be the
 * chosen one. An older value may have lost, so the server asks for that slot as it does for an empty one.
 */
export const learnAnnouncedSlots = defineMultiPaxosAction<'accept' | 'heartbeat'>((step, { from, message }) => {
  const { ballot, chosen } = message
  const { firstUnchosen, catchUpAt } = step.server
  const last = Math.min(chosen.upTo, firstUnchosen + MAX_SLOTS_PER_MESSAGE - 1)
  const learned: number[] = []
  const missing: number[] = []
  for (const slot of [...listSlotNumbers(firstUnchosen, last), ...chosen.also]) {
    if (isSlotKnownChosen(step.server.log, slot)) continue
    const entry = getPaxosSlot(step.server.log, slot)
    if (entry?.ballot === ballot) {
      step.setSlot(slot, { ballot, value: entry.value, status: 'chosen' })
      learned.push(slot)
    } else missing.push(slot)
  }
  if (learned.length > 0) step.emit(note('learns', { from, slots: formatSlotsWithNoun(learned) }, 'routine'))
  if (missing.length === 0 || step.now < catchUpAt) return
  step.update({ catchUpAt: step.now + msToMicros(step.config.resendMs) })
  step.emit(
    send(from, { type: 'catchUp', slots: missing }),
    note('catchesUp', { ballot, from, slots: formatSlotsWithNoun(missing) }),
  )
})

export const answerPaxosCatchUp = defineMultiPaxosAction<'catchUp'>((step, { from, message }) => {
  const entries = toReportedPaxosSlots(step.server.log, message.slots).filter(({ isChosen }) => isChosen)
  if (entries.length > 0) step.emit(send(from, { type: 'chosen', entries }))
})

/** Stores the values that another server knows to be chosen. */
export function learnReportedSlots(
  step: MultiPaxosStepBuilder,
  from: NodeId,
  entries: readonly ReportedPaxosSlot[],
): void {
  const learned = entries.filter(({ slot, isChosen }) => isChosen && !isSlotKnownChosen(step.server.log, slot))
  for (const { slot, ballot, value } of learned) step.setSlot(slot, { ballot, value, status: 'chosen' })
  const slots = formatSlotsWithNoun(learned.map(({ slot }) => slot))
  if (learned.length > 0) step.emit(note('learns', { from, slots }, step.slotTier))
}

/** Stores a catch-up response. Followers only: a leader would announce the slots as chosen in its own ballot. */
export const learnChosenValues = defineMultiPaxosAction<'chosen'>((step, { from, message }) => {
  step.update({ catchUpAt: 0 })
  learnReportedSlots(step, from, message.entries)
})

/** Applies a chosen value to a state machine. Returns false if the value had no effect. */
export type ApplySlotValue = (step: MultiPaxosStepBuilder, value: PaxosSlotValue, slot: number) => boolean

/** Executes the chosen slots in order, up to the first gap (§3). */
export function executeChosenSlots(step: MultiPaxosStepBuilder, apply: ApplySlotValue): void {
  const isInOrder = step.config.rules['execute-in-order'] || step.config.algorithm !== 'multi-paxos'
  for (let slot = step.server.firstUnchosen; slot <= step.server.log.length; slot++) {
    const { log, firstUnchosen: open, executedCount } = step.server
    const entry = getPaxosSlot(log, slot)
    if (!entry || entry.status === 'accepted') {
      if (isInOrder) return
      continue
    }
    if (slot === open) step.update({ firstUnchosen: slot + 1 })
    if (entry.status === 'executed') continue
    const { ballot, value } = entry
    const values = { slot, open, value: formatPaxosSlotValue(value), id: value.id }
    step.emit(slot === open ? note('executes', values, 'routine') : note('executesEarly', values, 'surprising'))
    const hasEffect = apply(step, value, slot)
    step.setSlot(slot, { ballot, value, status: 'executed', ...(!hasEffect && { hasNoEffect: true }) })
    step.update({ executedCount: executedCount + 1 })
  }
}
