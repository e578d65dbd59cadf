import { msToMicros, type EngineEffect, type NodeId } from '../../../core/engine/protocol.ts'
import { sampleUniform, sampleUniformPerId } from '../../../core/engine/random.ts'
import {
  countLiveSwimMembers,
  getChangedSwimEntries,
  getDeadSwimPeers,
  getLiveSwimPeers,
  getSwimEntry,
  getSwimMessageUpdates,
  isInitialSwimMember,
  isSwimNeighbor,
  swimSpec,
  withSwimEntries,
} from './definitions.ts'
import type {
  SwimHandlerResult,
  SwimInputEvent,
  SwimMembershipEntry,
  SwimNodeState,
  SwimMembershipUpdate,
  SwimEventOf,
  PiggybackedUpdate,
  SwimMemberStatus,
  SwimMessage,
} from './definitions.ts'

const { note, send, startTimer, startTimerUntil, stopTimer } = swimSpec

type ProbeEvent = SwimEventOf<'ping' | 'pingReq' | 'ack'>

/** The member's state and the effects accumulated while one event is handled. */
interface Step {
  readonly member: SwimNodeState
  readonly effects: readonly EngineEffect[]
}

const toDecision = ({ member, effects }: Step): SwimHandlerResult => ({ patch: member, effects })
const addEffects = ({ member, effects }: Step, ...added: readonly EngineEffect[]): Step => ({
  member,
  effects: [...effects, ...added],
})
const startStep = (member: SwimNodeState): Step => ({ member, effects: [] })

// §3.1 Failure detector

/** Starts the probe timer after a random delay, so that members do not probe at once, unless `inStep` is set. */
export const startSwimProbeTimer = (
  _member: SwimNodeState,
  { config, random }: SwimEventOf<'start'>,
): SwimHandlerResult => ({
  effects: [startTimer('period', config.periodMs * (config.inStep ? 1 : sampleUniform(random(), 'phase')))],
})

/**
 * Probes the next neighbor in a shuffled round-robin order (§4.3), so that each one is probed once per round. Unless
 * deaths are final, each round also includes one dead member. Otherwise two members that declared each other dead would
 * never communicate again.
 */
export function probeNextMember(member: SwimNodeState, event: SwimEventOf<'periodTimeout'>): SwimHandlerResult {
  const { config } = event
  const isPassOver = member.probedCount >= member.probeOrder.length
  const [probeOrder, probed] = isPassOver
    ? [createProbeOrder(member, event), 0]
    : [member.probeOrder, member.probedCount]
  const target = probeOrder[probed] ?? null
  const next = { ...member, probeOrder, probedCount: target === null ? 0 : probed + 1, target }
  const period = startTimer('period', config.periodMs)
  if (target === null) return { patch: next, effects: [period] }
  const wantsList = config.listOnJoin && hasJoined(member) && !member.hasList
  const ping = { type: 'ping', asker: null } as const
  const step = sendWithGossip(startStep(next), target, (news) => ({ ...ping, news, ...(wantsList && { wantsList }) }))
  return toDecision(addEffects(step, startTimer('ack', config.ackMs), period))
}

function createProbeOrder(member: SwimNodeState, { config, random }: SwimInputEvent): readonly NodeId[] {
  const dead = config.deathIsFinal
    ? []
    : (member.neighbors?.filter((id) => isDead(member, id)) ?? getDeadSwimPeers(member.changedEntries))
  return shuffle(getLiveNeighbors(member).concat(shuffle(dead, random()).slice(0, 1)), random())
}

const getLiveNeighbors = (member: SwimNodeState): readonly NodeId[] =>
  member.neighbors?.filter((id) => getSwimEntry(member, id) && !isDead(member, id)) ?? getLiveSwimPeers(member)

/** Orders `ids` by a random rank. The ranks are uniform, so a bucket sort takes linear time. */
function shuffle(ids: readonly NodeId[], random: number): readonly NodeId[] {
  const { length } = ids
  const ranks = sampleUniformPerId(random, ids)
  const rankOf = (index: number) => ranks[index] as number
  // Each bucket is a sorted linked list. Slot `length + b` of `next` is the head of bucket b.
  const next = Array<number>(2 * length).fill(-1)
  for (let index = 0; index < length; index++) {
    let slot = length + Math.floor(rankOf(index) * length)
    for (let other = next[slot] ?? -1; other >= 0 && rankOf(other) <= rankOf(index); other = next[slot] ?? -1)
      slot = other
    next[index] = next[slot] ?? -1
    next[slot] = index
  }
  const shuffled: NodeId[] = []
  for (let head = length; head < 2 * length; head++)
    for (let index = next[head] ?? -1; index >= 0; index = next[index] ?? -1) shuffled.push(ids[index] as NodeId)
  return shuffled
}

const isDead = ({ changedEntries }: SwimNodeState, id: NodeId): boolean => changedEntries[id]?.is === 'dead'

/** Asks random neighbors to probe the target, in case only the direct path is faulty. */
export function sendPingReqs(member: SwimNodeState, { config, random }: SwimEventOf<'ackTimeout'>): SwimHandlerResult {
  const { target } = member
  const helpers = shuffle(getLiveNeighbors(member), random())
    .filter((id) => id !== target)
    .slice(0, config.helpers)
  if (target === null || isDead(member, target) || helpers.length === 0) return {}
  const requested = helpers.reduce(
    (step, helper) => sendWithGossip(step, helper, (news) => ({ type: 'pingReq', target, news })),
    startStep(member),
  )
  return toDecision(addEffects(requested, note('asksOthers', { peer: target, helpers: helpers.join(' and ') })))
}

export function handlePingReq(member: SwimNodeState, event: SwimEventOf<'pingReq'>): SwimHandlerResult {
  const { from, message } = event
  const step = mergePiggyback(member, event)
  if (!isSwimNeighbor(member, message.target)) return toDecision(step)
  return toDecision(sendWithGossip(step, message.target, (news) => ({ type: 'ping', asker: from, news })))
}

/**
 * Acknowledges a ping. In a sparse network an update can expire before it crosses the only link to some members, and
 * they cannot probe the subject themselves. So there the ack also lists all changed entries (anti-entropy).
 */
export function handlePing(member: SwimNodeState, event: SwimEventOf<'ping'>): SwimHandlerResult {
  const { from, message } = event
  const step = mergePiggyback(member, event)
  const { asker } = message
  const list = message.wantsList && { list: getMembershipList(step.member) }
  const changes = member.neighbors && { changes: getChangedSwimEntries(step.member.changedEntries) }
  const ack = { type: 'ack', of: member.self, asker, ...list, ...changes } as const
  return toDecision(sendWithGossip(step, from, (news) => ({ ...ack, news })))
}

export const isAckForProbeTarget = ({ self, target }: SwimNodeState, { message }: SwimEventOf<'ack'>): boolean =>
  message.of === target && (message.asker === null || message.asker === self)

/** Handles an ack, and relays it if it answers another member's `pingReq`. */
export function handlePingAck(member: SwimNodeState, event: SwimEventOf<'ack'>): SwimHandlerResult {
  const { of, asker } = event.message
  const isTargetAck = isAckForProbeTarget(member, event)
  const merged = mergeList(mergePiggyback(member, event), event)
  const step = isTargetAck
    ? addEffects({ ...merged, member: { ...merged.member, target: null } }, stopTimer('ack'))
    : merged
  if (asker === null || asker === member.self) return toDecision(step)
  return toDecision(sendWithGossip(step, asker, (news) => ({ type: 'ack', of, asker, news })))
}

// §3.2 Joining

const hasJoined = (member: SwimNodeState): boolean => !isInitialSwimMember(member, member.self)

/** Adds a joining member on first contact and gossips the join. */
function admitSender(member: SwimNodeState, { from, message, mono }: ProbeEvent): Step {
  if (!message.joined || getSwimEntry(member, from)) return startStep(member)
  const admitted = applyUpdate(member, { about: from, is: 'alive', life: 0 }, mono)
  return addEffects(startStep(admitted), note('joins', { peer: from }))
}

/** Returns the membership list to send to a joining member. Suspected members are listed as alive. */
const getMembershipList = (member: SwimNodeState): readonly SwimMembershipUpdate[] =>
  getLiveSwimPeers(member).map((about) => ({ about, is: 'alive', life: getSwimEntry(member, about)?.life ?? 0 }))

/** Adds the unknown members from a received list, without gossiping them: the rest of the group knows them. */
function mergeList(step: Step, { from, message: { list }, mono }: SwimEventOf<'ack'>): Step {
  if (!list) return step
  const { member } = step
  const unknown = list.filter(({ about }) => about !== member.self && !getSwimEntry(member, about))
  const entries = unknown.map(({ about, is, life }) => [about, { is, life, since: mono }] as const)
  const changedEntries = withSwimEntries(member, Object.fromEntries(entries))
  const next: Step = { ...step, member: { ...member, changedEntries, hasList: true } }
  return unknown.length > 0 ? addEffects(next, note('getsList', { from, count: unknown.length })) : next
}

// §4.2 Suspicion

/** Suspects the target if the period ended without an ack, or declares it dead if `suspect-first` is off. */
export function suspectProbeTarget(member: SwimNodeState, event: SwimEventOf<'periodTimeout'>): SwimHandlerResult {
  const { target } = member
  const { mono, config } = event
  const entry = target === null ? undefined : getSwimEntry(member, target)
  if (target === null || entry?.is !== 'alive') return {}
  const is = config.rules['suspect-first'] ? 'suspect' : 'dead'
  const after = applyUpdate(member, { about: target, is, life: entry.life }, mono)
  return {
    patch: after,
    effects: [note(is === 'suspect' ? 'suspects' : 'buries', { peer: target }), ...resetSuspicionTimer(after, event)],
  }
}

/** Treats a random neighbor as if its probe had failed, to show how a member refutes a false suspicion. */
export function suspectRandomNeighbor(member: SwimNodeState, event: SwimEventOf<'op'>): SwimHandlerResult {
  const [about] = shuffle(
    getLiveNeighbors(member).filter((id) => getSwimEntry(member, id)?.is === 'alive'),
    event.random(),
  )
  if (about === undefined) return {}
  const is = event.config.rules['suspect-first'] ? 'suspect' : 'dead'
  const after = applyUpdate(member, { about, is, life: getSwimEntry(member, about)?.life ?? 0 }, event.mono)
  const what = is === 'dead' ? 'dead' : 'suspected'
  return { patch: after, effects: [note('accuses', { peer: about, what }), ...resetSuspicionTimer(after, event)] }
}

export function declareSuspectsDead(member: SwimNodeState, event: SwimEventOf<'suspicionTimeout'>): SwimHandlerResult {
  const { mono, config } = event
  const suspects = getSuspects(member)
  const overdue = suspects.filter(([, { since }]) => since + msToMicros(config.suspicionMs) <= mono)
  // If the timer fired early, confirm the oldest suspicion.
  const dead = overdue.length > 0 ? overdue : suspects.slice(0, 1)
  const after = dead.reduce((next, [about, { life }]) => applyUpdate(next, { about, is: 'dead', life }, mono), member)
  return {
    patch: after,
    effects: [
      ...dead.map(([peer, { since }]) => note('gaveUp', { peer, waitedMs: Math.round((mono - since) / 1000) })),
      ...resetSuspicionTimer(after, event),
    ],
  }
}

/** Returns the suspected neighbors, oldest first. A distant member's refutation can take any time to arrive. */
const getSuspects = (member: SwimNodeState): readonly (readonly [NodeId, SwimMembershipEntry])[] =>
  Object.entries(member.changedEntries)
    .filter(([id, { is }]) => is === 'suspect' && isSwimNeighbor(member, id))
    .toSorted(([, a], [, b]) => a.since - b.since)

function resetSuspicionTimer(member: SwimNodeState, { mono, config }: SwimInputEvent): readonly EngineEffect[] {
  const [first] = getSuspects(member)
  if (!first) return [stopTimer('suspicion')]
  return [startTimerUntil('suspicion', first[1].since + msToMicros(config.suspicionMs), mono)]
}

// §4.1 Dissemination

const PRECEDENCE = { alive: 0, suspect: 1, dead: 2 } as const

/** Returns true if `update` is newer (§4.2): a higher incarnation wins, then dead over suspect over alive. */
function overrides(update: SwimMemberStatus, current: SwimMemberStatus, deathIsFinal: boolean): boolean {
  // If deaths are final, dead beats any incarnation.
  if (deathIsFinal && (update.is === 'dead' || current.is === 'dead')) return current.is !== 'dead'
  return update.life > current.life || (update.life === current.life && PRECEDENCE[update.is] > PRECEDENCE[current.is])
}

/** Records a change in a member's status and queues it for gossip. */
function applyUpdate(member: SwimNodeState, { about, is, life }: SwimMembershipUpdate, since: number): SwimNodeState {
  const others = member.gossip.filter((entry) => entry.about !== about)
  const changedEntries =
    about === member.self ? member.changedEntries : withSwimEntries(member, { [about]: { is, life, since } })
  return { ...member, changedEntries, gossip: [{ about, is, life, sendCount: 0 }, ...others] }
}

/** Applies the membership updates attached to a message, unless its sender is permanently dead. */
function mergePiggyback(member: SwimNodeState, event: ProbeEvent): Step {
  if (event.config.deathIsFinal && isDead(member, event.from)) return startStep(member)
  const updates = getSwimMessageUpdates(event.message)
  const step = updates.reduce((next, update) => receiveUpdate(next, update, event), admitSender(member, event))
  return step.member === member ? step : addEffects(step, ...resetSuspicionTimer(step.member, event))
}

function receiveUpdate(step: Step, update: SwimMembershipUpdate, { from, mono, config }: ProbeEvent): Step {
  const { member } = step
  const { about: peer, is, life } = update
  if (peer === member.self) {
    if (is === 'alive' || (is === 'dead' && config.deathIsFinal)) return step
    // The update is about an old incarnation, so gossip the current one again.
    if (life < member.incarnation) {
      return { ...step, member: applyUpdate(member, { about: peer, is: 'alive', life: member.incarnation }, mono) }
    }
    const refutation = { about: peer, is: 'alive', life: life + 1 } as const
    const refuted = applyUpdate({ ...member, incarnation: refutation.life }, refutation, mono)
    const what = is === 'dead' ? 'declared dead' : 'suspected'
    return addEffects({ ...step, member: refuted }, note('objects', { what }))
  }
  const known = getSwimEntry(member, peer)
  const isJoin = !known && is === 'alive' && life === 0
  if (known ? !overrides(update, known, config.deathIsFinal) : !isJoin) return step
  const updated = { ...step, member: applyUpdate(member, update, mono) }
  if (is !== 'alive') return addEffects(updated, note(is === 'dead' ? 'heardDeath' : 'heardSuspicion', { from, peer }))
  if (known?.is === 'alive') return updated
  return addEffects(updated, note(known ? 'heardLife' : 'heardOfNew', { from, peer }))
}

const MAX_PIGGYBACK = 5

/** Returns how many messages each membership update is attached to: 3 log n for n members (§4.1). */
const getMaxSendCount = ({ members }: SwimNodeState): number => 3 * (32 - Math.clz32(members.length))

/** Sends a message with the least-sent membership updates attached, and any suspicion of the recipient. */
function sendWithGossip(
  { member, effects }: Step,
  to: NodeId,
  buildMessage: (news: readonly SwimMembershipUpdate[]) => SwimMessage,
): Step {
  const chosen = member.gossip.toSorted((a, b) => a.sendCount - b.sendCount).slice(0, MAX_PIGGYBACK)
  const known = getSwimEntry(member, to)
  const accusation: readonly SwimMembershipUpdate[] =
    known && known.is !== 'alive' && !chosen.some(({ about }) => about === to)
      ? [{ about: to, is: known.is, life: known.life }]
      : []
  const news = [...chosen.map(({ about, is, life }): SwimMembershipUpdate => ({ about, is, life })), ...accusation]
  const gossip = member.gossip.flatMap((entry): readonly PiggybackedUpdate[] => {
    if (!chosen.includes(entry)) return [entry]
    const sendCount = entry.sendCount + 1
    return sendCount < getMaxSendCount(member) ? [{ ...entry, sendCount }] : []
  })
  const message = buildMessage(news)
  return {
    member: { ...member, gossip },
    effects: [...effects, send(to, hasJoined(member) ? { ...message, joined: true } : message)],
  }
}

/** Responds with the number of live members, including this one. */
export const replyWithLiveMemberCount = (
  member: SwimNodeState,
  { from, message }: SwimEventOf<'request'>,
): SwimHandlerResult => ({
  effects: [send(from, { type: 'response', id: message.id, outcome: 'ok', value: countLiveSwimMembers(member) })],
})
