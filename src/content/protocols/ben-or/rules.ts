import type { EngineEffect } from '../../../core/engine/protocol.ts'
import {
  benOrSpec,
  formatBenOrMessage,
  getBenOrCoin,
  getBenOrPhaseMessages,
  getBenOrQuorumSize,
  isBenOrMessageUnneeded,
} from './definitions.ts'
import type {
  BenOrBit,
  BenOrEvent,
  BenOrMessage,
  BenOrMessageEvent,
  BenOrHandlerResult as Result,
  BenOrState as State,
} from './definitions.ts'
import { getVoteSplittingDelays } from './vote-splitting-scheduler.ts'

const { note } = benOrSpec
const RECENT_ROUNDS = 6

/** Returns the values that the node has counted in this phase, and the more frequent bit among them. A tie gives 0. */
function tally(node: State): { readonly values: string; readonly value: BenOrBit; readonly count: number } {
  const values = getBenOrPhaseMessages(node).map(({ value }) => value)
  const [zeros = 0, ones = 0] = [0, 1].map((bit) => values.filter((value) => value === bit).length)
  return { values: values.join(', '), value: ones > zeros ? 1 : 0, count: Math.max(zeros, ones) }
}

/** Ends the current phase and begins that of `message`, which the node sends to all and counts first. */
function beginPhase(node: State, message: BenOrMessage, { config }: BenOrEvent, why: EngineEffect): Result {
  const { self, members, awaits, round } = node
  const later = node.received.filter((other) => other.type !== awaits || other.round !== round)
  const delayTo = config.scheduler === 'splitting' && getVoteSplittingDelays(node, message, config)
  const sends = members
    .filter((to) => to !== self)
    .map((to): EngineEffect => ({ type: 'send', params: { to, message, ...(delayTo && { delayMs: delayTo(to) }) } }))
  return {
    patch: { round: message.round, awaits: message.type, received: [{ ...message, from: self }, ...later] },
    effects: [why, ...sends],
  }
}

export const isFirstBenOrBoot = ({ hasCrashed }: State): boolean => !hasCrashed

export const abstainFromBenOr = (): Result => ({ effects: [note('staysOut')] })

export const shouldIgnoreBenOrMessage = (node: State, { message, from, config }: BenOrMessageEvent): boolean =>
  isBenOrMessageUnneeded(node, { ...message, from }, config)

export const ignoreBenOrMessage = (_node: State, { message, from }: BenOrMessageEvent): Result => ({
  effects: [note('ignoresMessage', { message: formatBenOrMessage(message), from }, 'routine')],
})

export function storeBenOrMessage(node: State, { message, from, config }: BenOrMessageEvent): Result {
  const patch = { received: [...node.received, { ...message, from }] }
  const about = { message: formatBenOrMessage(message), from }
  if (message.type !== node.awaits || message.round !== node.round)
    return { patch, effects: [note('keepsForLater', about)] }
  const [count, quorum] = [getBenOrPhaseMessages(node).length + 1, getBenOrQuorumSize(node.members.length, config)]
  return { patch, effects: count < quorum ? [note('counts', { ...about, count, quorum }, 'routine')] : [] }
}

export const hasBenOrQuorum = (node: State, { config }: BenOrEvent): boolean =>
  getBenOrPhaseMessages(node).length >= getBenOrQuorumSize(node.members.length, config)

// Phase 1

export function broadcastBenOrEstimate(node: State, event: BenOrEvent): Result {
  const report = { round: node.round + 1, value: node.estimate }
  const why = note('reports', report, node.round === 0 ? 'significant' : 'routine')
  const { patch, effects = [] } = beginPhase(node, { type: 'report', ...report }, event, why)
  return {
    patch: { ...patch, recentEstimates: [...node.recentEstimates, node.estimate].slice(-RECENT_ROUNDS) },
    effects,
  }
}

const hasMajority = (node: State): boolean => 2 * tally(node).count > node.members.length

export const canProposeValue = (node: State, event: BenOrEvent): boolean =>
  hasBenOrQuorum(node, event) && (hasMajority(node) || !event.config.rules['majority-to-propose'])

export function proposeBenOrValue(node: State, event: BenOrEvent): Result {
  const { values, value } = tally(node)
  const why = hasMajority(node)
    ? note('proposesValue', { values, value, n: node.members.length })
    : note('proposesWithoutMajority', { values, value }, 'surprising')
  return beginPhase(node, { type: 'propose', round: node.round, value }, event, why)
}

export function proposeNoBenOrValue(node: State, event: BenOrEvent): Result {
  const why = note('proposesNothing', { values: tally(node).values, n: node.members.length })
  return beginPhase(node, { type: 'propose', round: node.round, value: '?' }, event, why)
}

// Phase 2

export const canDecideValue = (node: State, event: BenOrEvent): boolean =>
  hasBenOrQuorum(node, event) && tally(node).count > (event.config.rules['f-plus-one-to-decide'] ? event.config.f : 0)

export function decideBenOrValue(node: State, { config }: BenOrEvent): Result {
  const { values, value, count } = tally(node)
  const decision = { value, round: node.round }
  return {
    patch: { estimate: value, decision },
    effects: [note('decides', { values, ...decision }, count > config.f ? 'significant' : 'surprising')],
  }
}

export const canAdoptValue = (node: State, event: BenOrEvent): boolean =>
  hasBenOrQuorum(node, event) && tally(node).count > 0 && event.config.rules['adopt-proposed-value']

export function adoptBenOrValue(node: State, { config }: BenOrEvent): Result {
  const { values, value } = tally(node)
  return { patch: { estimate: value }, effects: [note('adopts', { values, value, needed: config.f + 1 })] }
}

export function adoptCoinFlip(node: State, { config }: BenOrEvent): Result {
  const [{ values }, value] = [tally(node), getBenOrCoin(node.seed, node.self, node.round, config)]
  return {
    patch: { estimate: value },
    effects: [config.coin === 'fixed' ? note('takesFixedCoin', { values }) : note('flipsCoin', { values, value })],
  }
}

/** A node that has decided can halt one round later, because all correct nodes have decided by then. */
export const hasBenOrNodeDecided = ({ decision }: State): boolean => decision !== null

export const haltAfterDeciding = (): Result => ({
  patch: { awaits: null, received: [] },
  effects: [note('halts', {}, 'routine')],
})
