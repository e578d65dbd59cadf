import { msToMicros, microsToMs, type EngineEffect, type Micros } from '../../../core/engine/protocol.ts'
import { getOtherMembers, majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { isDrone, droneSwarmSpec } from './definitions.ts'
import type {
  DroneSwarmConfig,
  SwarmHandlerResult as Result,
  SwarmInputEvent,
  SwarmMemberState as State,
  SwarmEventOf as EventOf,
  DroneOrderMessage,
} from './definitions.ts'

const { note, send, sendToOthers, startTimer, stopTimer } = droneSwarmSpec

const resetSilenceTimer = ({ electionTimeoutMs: [min, max] }: DroneSwarmConfig): EngineEffect =>
  startTimer('silence', min, max)

/** Returns true if this node is the command centre and has seen no election, so it starts as the controller. */
export const isInitialSwarmController = (member: State): boolean => !isDrone(member) && member.disk.term === 1

export function startAsSwarmController(member: State, event: EventOf<'start'>): Result {
  const { patch, effects } = becomeController(member, event)
  const values = { drones: getOtherMembers(member).length, everyMs: event.config.orderEveryMs }
  return { patch: { ...patch, ...rewriteDisk(member) }, effects: [...effects, note('commands', values)] }
}

/** Returns a state change that forces the node's disk contents to be written again. */
const rewriteDisk = ({ disk }: State): Partial<State> => ({ disk: { ...disk } })

function becomeController(member: State, event: SwarmInputEvent): Required<Result> {
  const { patch, effects } = broadcastDroneOrder({ ...member, round: 0 }, event)
  return {
    patch: { ...patch, lastQuorumAt: event.mono },
    effects: [stopTimer('silence'), resetQuorumTimer(event.config), ...effects],
  }
}

/** Sends a new order to all other members. A drone that is the controller also obeys its own order. */
export function broadcastDroneOrder(member: State, { mono, config }: SwarmInputEvent): Required<Result> {
  const { self } = member
  const obeysSelf = isDrone(member)
  const round = member.round + 1
  const message = createOrder({ ...member, round }, mono)
  const expiresAt = mono + msToMicros(config.orderLastsMs)
  const order = { from: self, term: message.term, round, givenAt: mono, receivedAt: mono, expiresAt }
  return {
    patch: { round, supporters: [self], ...(obeysSelf && { order, isActing: true }) },
    effects: [
      startTimer('nextOrder', config.orderEveryMs),
      ...(obeysSelf ? [startTimer('expiry', config.orderLastsMs)] : []),
      ...sendToOthers(member, message),
    ],
  }
}

const createOrder = ({ disk, round }: State, givenAt: Micros): DroneOrderMessage => ({
  type: 'order',
  term: disk.term,
  round,
  givenAt,
})

/** Sends an order immediately, so that the drone need not wait for the next broadcast. */
export const sendOrderToReadyDrone = (member: State, { from, mono }: EventOf<'ready'>): Result => ({
  effects: [send(from, createOrder(member, mono))],
})

const resetQuorumTimer = ({ electionTimeoutMs: [, max] }: DroneSwarmConfig): EngineEffect => startTimer('majority', max)

/** Counts a drone's acknowledgement of the latest order. A majority keeps the controller from stepping down. */
export function recordDroneOrderAck(
  { supporters, members, disk }: State,
  { from, message, mono, config }: EventOf<'ack'>,
): Result {
  if (message.term !== disk.term || supporters.includes(from)) return {}
  const acked = [...supporters, from]
  if (acked.length !== majorityOf(members.length)) return { patch: { supporters: acked } }
  return { patch: { supporters: acked, lastQuorumAt: mono }, effects: [resetQuorumTimer(config)] }
}

/** Returns whether a controller that loses its majority steps down (CheckQuorum, Ongaro 2014, §6.2). */
export const isSwarmCheckQuorumOn = (_member: State, { config }: EventOf<'majorityTimeout'>): boolean =>
  config.withoutOrders === 'elect' && config.acks

export const renewSwarmQuorumTimer = (_member: State, { config }: EventOf<'majorityTimeout'>): Result => ({
  effects: [resetQuorumTimer(config)],
})

export const stepDownWithoutSwarmQuorum = (
  { members, lastQuorumAt }: State,
  { mono, config }: EventOf<'majorityTimeout'>,
): Result => ({
  patch: { supporters: [] },
  effects: [
    resetSilenceTimer(config),
    note('resigns', {
      size: members.length,
      needed: majorityOf(members.length),
      silentMs: Math.round(microsToMs(mono - lastQuorumAt)),
    }),
  ],
})

export const stopSwarmControllerTimers = (): Result => ({
  effects: [stopTimer('nextOrder'), stopTimer('majority')],
})

// Drones. An order's lifetime is measured from its arrival, on the drone's own clock.

export const startAsSwarmFollower = (member: State, { mono, config }: EventOf<'start'>): Result => ({
  patch: { ...rewriteDisk(member), startedAt: mono },
  effects: [resetSilenceTimer(config)],
})

/** Returns true if the order is from a stale term or was overtaken by a newer order. */
export function isStaleDroneOrder({ disk, order }: State, { message, config }: EventOf<'order'>): boolean {
  const { term, givenAt } = message
  if (term < disk.term) return config.rules['old-terms-are-refused']
  return order?.term === term && givenAt <= order.givenAt
}

export function rejectStaleDroneOrder({ disk }: State, { from, message }: EventOf<'order'>): Result {
  const { term } = disk
  if (message.term === term) return {}
  const refusal = note('refusesOrder', { controller: from, old: message.term, term })
  return { effects: [send(from, { type: 'newerTerm', term }), refusal] }
}

export function acceptDroneOrder(member: State, { from, message, mono, config }: EventOf<'order'>): Result {
  const { term, round, givenAt } = message
  const expiresAt = mono + msToMicros(config.orderLastsMs)
  const isActing = isDrone(member)
  const stoppedSilenceTimer = config.withoutOrders !== 'elect'
  const order = { from, term, round, givenAt, receivedAt: mono, expiresAt, stoppedSilenceTimer }
  return {
    patch: { ...adoptTerm(member, term), isActing, order },
    effects: [
      ...(isActing ? [startTimer('expiry', config.orderLastsMs)] : []),
      // Without elections, the drone needs no silence timer until the order expires.
      stoppedSilenceTimer ? stopTimer('silence') : resetSilenceTimer(config),
      ...(config.acks ? [send(from, { type: 'ack', term })] : []),
      ...(isActing && !member.isActing ? [note('acts', { controller: from })] : []),
    ],
  }
}

export const isDroneActingOnOrder = ({ isActing }: State): boolean => isActing

export const doDroneOrdersExpire = (_member: State, { config }: EventOf<'expiryTimeout'>): boolean =>
  config.rules['orders-expire']

export function expireDroneOrder({ order }: State, { mono, config }: EventOf<'expiryTimeout'>): Result {
  const ageMs = Math.round(microsToMs(mono - (order?.receivedAt ?? mono)))
  const noteId = config.withoutOrders === 'carry on' ? 'carriesOn' : 'stops'
  return { patch: { isActing: false }, effects: [note(noteId, { ageMs })] }
}

/**
 * Lets a drone keep acting on an expired order. If elections were enabled after that order arrived, also starts the
 * election timer, but only once: a timer that is restarted at every expiry would never fire.
 */
export function keepExpiredDroneOrder({ order }: State, { config }: EventOf<'expiryTimeout'>): Result {
  const effects = [startTimer('expiry', config.orderEveryMs)]
  if (!order?.stoppedSilenceTimer || config.withoutOrders !== 'elect') return { effects }
  return {
    patch: { order: { ...order, stoppedSilenceTimer: false } },
    effects: [...effects, resetSilenceTimer(config)],
  }
}

export const awaitDroneOrders = (_member: State, { config }: EventOf<'expiryTimeout'>): Result => ({
  effects: [resetSilenceTimer(config)],
})

export function askControllerForOrders(member: State, { config }: EventOf<'silenceTimeout'>): Result {
  const { self, order } = member
  const knowsController = isDrone(member) && order !== null && order.from !== self
  return { effects: [resetSilenceTimer(config), ...(knowsController ? [send(order.from, { type: 'ready' })] : [])] }
}

export const canDroneActWithoutOrders = (member: State, { config }: SwarmInputEvent): boolean =>
  isDrone(member) && member.order !== null && config.withoutOrders === 'carry on'

export const reportDroneStatus = ({ isActing }: State, { from, message }: EventOf<'request'>): Result => ({
  effects: [send(from, { type: 'response', id: message.id, outcome: 'ok', value: isActing ? 'acts' : 'idle' })],
})

// Elections follow Raft (Ongaro & Ousterhout 2014, §5.2). There is no log, so the first candidate gets the vote.

export const canStartSwarmElection = (member: State, { config }: EventOf<'silenceTimeout'>): boolean =>
  isDrone(member) && config.withoutOrders === 'elect'

export function startSwarmElection(member: State, { mono, config }: EventOf<'silenceTimeout'>): Result {
  const { self, disk, order, members, startedAt } = member
  const term = disk.term + 1
  return {
    patch: { disk: { term, vote: self }, supporters: [self] },
    effects: [
      resetSilenceTimer(config),
      ...sendToOthers(member, { type: 'candidacy', term }),
      note('stands', {
        term,
        silentMs: Math.round(microsToMs(mono - (order?.receivedAt ?? startedAt))),
        needed: majorityOf(members.length),
        size: members.length,
      }),
    ],
  }
}

export function canDroneGrantVote({ disk }: State, { from, message, config }: EventOf<'candidacy'>): boolean {
  if (message.term !== disk.term) return message.term > disk.term
  return disk.vote === null || disk.vote === from || !config.rules['one-vote-per-term']
}

export function grantSwarmVote({ disk }: State, { from, message, config }: EventOf<'candidacy'>): Result {
  const { term } = message
  const { vote } = disk
  const isSecondVote = term === disk.term && vote !== null && vote !== from
  return {
    patch: { disk: { term, vote: from }, supporters: [] },
    effects: [
      send(from, { type: 'vote', term }),
      resetSilenceTimer(config),
      isSecondVote ? note('votesAgain', { candidate: from, vote, term }) : note('votes', { candidate: from, term }),
    ],
  }
}

export function denySwarmVote({ self, disk }: State, { from, message }: EventOf<'candidacy'>): Result {
  const { term, vote } = disk
  if (message.term < term) return { effects: [send(from, { type: 'newerTerm', term })] }
  return vote === self ? {} : { effects: [note('hasVoted', { candidate: from, vote: vote ?? '', term })] }
}

const isNewVote = ({ disk, supporters }: State, { from, message }: EventOf<'vote'>): boolean =>
  message.term === disk.term && !supporters.includes(from)

/** Returns the number of votes needed to win an election: a majority, or just 2 with `majority-of-all` off. */
const getVotesNeeded = ({ members }: State, config: DroneSwarmConfig): number =>
  majorityOf(config.rules['majority-of-all'] ? members.length : 2)

export const isElectionWinningVote = (member: State, event: EventOf<'vote'>): boolean =>
  isNewVote(member, event) && member.supporters.length + 1 >= getVotesNeeded(member, event.config)

export const countSwarmVote = (member: State, event: EventOf<'vote'>): Result =>
  isNewVote(member, event) ? { patch: { supporters: [...member.supporters, event.from] } } : {}

export function becomeSwarmController(member: State, event: EventOf<'vote'>): Result {
  const { patch, effects } = becomeController(member, event)
  const values = { votes: member.supporters.length + 1, size: member.members.length, term: member.disk.term }
  return { patch, effects: [...effects, note('wins', values)] }
}

export const isNewerSwarmTerm = ({ disk }: State, { message }: EventOf<'newerTerm'>): boolean =>
  message.term > disk.term

export function stepDownForNewerSwarmTerm(member: State, { from, message, config }: EventOf<'newerTerm'>): Result {
  const { term } = message
  return {
    patch: { ...adoptTerm(member, term), supporters: [] },
    effects: [resetSilenceTimer(config), note('givesWay', { from, term, old: member.disk.term })],
  }
}

/** Moves to `term` and clears the vote, if `term` is newer. */
const adoptTerm = ({ disk }: State, term: number): Partial<State> =>
  term > disk.term ? { disk: { term, vote: null } } : {}
