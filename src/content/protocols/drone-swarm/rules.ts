import { msToMicros, microsToMs } from '../../../core/engine/protocol.ts'
import type { EngineEffect, Micros } from '../../../core/engine/protocol.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { isDrone, othersOf, swarm } from './definitions.ts'
import type { Config, Decision, Event, Member, On, Order } from './definitions.ts'

const { note, send, startTimer, stopTimer } = swarm

const awaitOrders = ({ electionTimeoutMs: [min, max] }: Config): EngineEffect => startTimer('silence', min, max)

// ---------------------------------------------------------------- commanding

/** The command centre, or the drone that was elected in its place. */

/** Term 1 is the centre’s for good: if there is a newer one it will be told. */
export const hasCommand = (member: Member): boolean => !isDrone(member) && member.disk.term === 1

export function open(member: Member, event: On<'start'>): Decision {
  const { patch, effects } = takeCommand(member, event)
  return {
    patch: { ...patch, ...asItBegins(member) },
    effects: [...effects, note('commands', { drones: othersOf(member).length, everyMs: event.config.orderEveryMs })],
  }
}

/** Stored anew at each start. */
const asItBegins = ({ disk }: Member): Partial<Member> => ({ disk: { ...disk } })

function takeCommand(member: Member, event: Event): Required<Decision> {
  const { patch, effects } = giveOrder({ ...member, round: 0 }, event)
  return {
    patch: { ...patch, backedAt: event.mono },
    effects: [stopTimer('silence'), awaitMajority(event.config), ...effects],
  }
}

/** A drone in command acts on its own orders like all others. */
export function giveOrder(member: Member, { mono, config }: Event): Required<Decision> {
  const { self } = member
  const own = isDrone(member)
  const round = member.round + 1
  const message = orderOf({ ...member, round }, mono)
  const { term, givenAt } = message
  const order = { from: self, term, round, givenAt, heardAt: mono, until: mono + msToMicros(config.orderLastsMs) }
  return {
    patch: { round, backers: [self], ...(own && { order, acts: true }) },
    effects: [
      startTimer('nextOrder', config.orderEveryMs),
      ...(own ? [startTimer('expiry', config.orderLastsMs)] : []),
      ...othersOf(member).map((id) => send(id, message)),
    ],
  }
}

const orderOf = ({ disk, round }: Member, givenAt: Micros): Order => ({
  type: 'order',
  term: disk.term,
  round,
  givenAt,
})

/** Whoever asks need not wait for the next round. */
export const giveOrderTo = (member: Member, { from, mono }: On<'ready'>): Decision => ({
  effects: [send(from, orderOf(member, mono))],
})

const awaitMajority = ({ electionTimeoutMs: [, max] }: Config): EngineEffect => startTimer('majority', max)

/** Each counts once for each order. */
export function countAck({ backers, members, disk }: Member, { from, message, mono, config }: On<'ack'>): Decision {
  if (message.term !== disk.term || backers.includes(from)) return {}
  const all = [...backers, from]
  if (all.length !== majorityOf(members.length)) return { patch: { backers: all } }
  return { patch: { backers: all, backedAt: mono }, effects: [awaitMajority(config)] }
}

/** Ongaro 2014, §6.2. Where nobody would take over, or nobody acknowledges, it would be wrong to give up. */
export const mustResign = (_member: Member, { config }: On<'majorityTimeout'>): boolean =>
  config.withoutOrders === 'elect' && config.acks

export const keepCommand = (_member: Member, { config }: On<'majorityTimeout'>): Decision => ({
  effects: [awaitMajority(config)],
})

export const resign = ({ members, backedAt }: Member, { mono, config }: On<'majorityTimeout'>): Decision => ({
  patch: { backers: [] },
  effects: [
    awaitOrders(config),
    note('resigns', {
      size: members.length,
      needed: majorityOf(members.length),
      silentMs: Math.round(microsToMs(mono - backedAt)),
    }),
  ],
})

export const fallSilent = (): Decision => ({
  effects: [stopTimer('nextOrder'), stopTimer('majority')],
})

// ---------------------------------------------------------------- obeying

/** A drone acts on its last order for as long as that lasts, counted from when it came, on the drone’s own clock. */

export const begin = (member: Member, { mono, config }: On<'start'>): Decision => ({
  patch: { ...asItBegins(member), startedAt: mono },
  effects: [awaitOrders(config)],
})

/** Of a term that is over, or overtaken on its way by a newer order. */
export function isOutdated({ disk, order }: Member, { message, config }: On<'order'>): boolean {
  const { term, givenAt } = message
  if (term < disk.term) return config.rules['old-terms-are-refused']
  return order?.term === term && givenAt <= order.givenAt
}

export function refuse({ disk }: Member, { from, message }: On<'order'>): Decision {
  const { term } = disk
  if (message.term === term) return {}
  return {
    effects: [
      send(from, { type: 'newerTerm', term }),
      note('refusesOrder', { controller: from, old: message.term, term }),
    ],
  }
}

export function obey(member: Member, { from, message, mono, config }: On<'order'>): Decision {
  const { term, round, givenAt } = message
  const until = mono + msToMicros(config.orderLastsMs)
  const acts = isDrone(member)
  const stoppedSilenceTimer = config.withoutOrders !== 'elect'
  const order = { from, term, round, givenAt, heardAt: mono, until, stoppedSilenceTimer }
  return {
    patch: { ...adopted(member, term), acts, order },
    effects: [
      ...(acts ? [startTimer('expiry', config.orderLastsMs)] : []),
      // Otherwise it has nothing to do but to act, until the order is too old.
      stoppedSilenceTimer ? stopTimer('silence') : awaitOrders(config),
      ...(config.acks ? [send(from, { type: 'ack', term })] : []),
      ...(acts && !member.acts ? [note('acts', { controller: from })] : []),
    ],
  }
}

export const hasOrder = ({ acts }: Member): boolean => acts

export const doOrdersExpire = (_member: Member, { config }: On<'expiryTimeout'>): boolean =>
  config.rules['orders-expire']

export function expire({ order }: Member, { mono, config }: On<'expiryTimeout'>): Decision {
  const ageMs = Math.round(microsToMs(mono - (order?.heardAt ?? mono)))
  const told = config.withoutOrders === 'carry on' ? 'carriesOn' : 'stops'
  return { patch: { acts: false }, effects: [note(told, { ageMs })] }
}

/**
 * The drone keeps acting on an expired order. If elections were turned on after that order, the drone starts its `silence` timer.
 * It does so only once, because a timer that is restarted on every call might never fire.
 */
export function actOn({ order }: Member, { config }: On<'expiryTimeout'>): Decision {
  const effects = [startTimer('expiry', config.orderEveryMs)]
  if (!order?.stoppedSilenceTimer || config.withoutOrders !== 'elect') return { effects }
  return {
    patch: { order: { ...order, stoppedSilenceTimer: false } },
    effects: [...effects, awaitOrders(config)],
  }
}

export const listen = (_member: Member, { config }: On<'expiryTimeout'>): Decision => ({
  effects: [awaitOrders(config)],
})

/** Healthy as it is, all that it lacks is somebody who tells it what to do. */
export function askForOrders(member: Member, { config }: On<'silenceTimeout'>): Decision {
  const { self, order } = member
  const isLed = isDrone(member) && order !== null && order.from !== self
  return { effects: [awaitOrders(config), ...(isLed ? [send(order.from, { type: 'ready' })] : [])] }
}

export const mayCarryOn = (member: Member, { config }: Event): boolean =>
  isDrone(member) && member.order !== null && config.withoutOrders === 'carry on'

export const answer = ({ acts }: Member, { from, message }: On<'request'>): Decision => ({
  effects: [send(from, { type: 'response', id: message.id, outcome: 'ok', value: acts ? 'acts' : 'idle' })],
})

// ---------------------------------------------------------------- electing

/** Raft’s election (Ongaro & Ousterhout 2014, §5.2), without a log: whoever asks first may have it. */

export const mayStand = (member: Member, { config }: On<'silenceTimeout'>): boolean =>
  isDrone(member) && config.withoutOrders === 'elect'

export function stand(member: Member, { mono, config }: On<'silenceTimeout'>): Decision {
  const { self, disk, order, members, startedAt } = member
  const term = disk.term + 1
  return {
    patch: { disk: { term, vote: self }, backers: [self] },
    effects: [
      awaitOrders(config),
      ...othersOf(member).map((id) => send(id, { type: 'candidacy', term })),
      note('stands', {
        term,
        silentMs: Math.round(microsToMs(mono - (order?.heardAt ?? startedAt))),
        needed: majorityOf(members.length),
        size: members.length,
      }),
    ],
  }
}

export function mayVote({ disk }: Member, { from, message, config }: On<'candidacy'>): boolean {
  if (message.term !== disk.term) return message.term > disk.term
  return disk.vote === null || disk.vote === from || !config.rules['one-vote-per-term']
}

export function giveVote({ disk }: Member, { from, message, config }: On<'candidacy'>): Decision {
  const { term } = message
  const { vote } = disk
  const isSecond = term === disk.term && vote !== null && vote !== from
  return {
    patch: { disk: { term, vote: from }, backers: [] },
    effects: [
      send(from, { type: 'vote', term }),
      awaitOrders(config),
      isSecond ? note('votesAgain', { candidate: from, vote, term }) : note('votes', { candidate: from, term }),
    ],
  }
}

export function refuseVote({ self, disk }: Member, { from, message }: On<'candidacy'>): Decision {
  const { term, vote } = disk
  if (message.term < term) return { effects: [send(from, { type: 'newerTerm', term })] }
  return vote === self ? {} : { effects: [note('hasVoted', { candidate: from, vote: vote ?? '', term })] }
}

const isForThis = ({ disk, backers }: Member, { from, message }: On<'vote'>): boolean =>
  message.term === disk.term && !backers.includes(from)

/** Those that answer: the first answer makes two, and two are a majority of two. */
const neededOf = ({ members }: Member, config: Config): number =>
  majorityOf(config.rules['majority-of-all'] ? members.length : 2)

export const wins = (member: Member, event: On<'vote'>): boolean =>
  isForThis(member, event) && member.backers.length + 1 >= neededOf(member, event.config)

export const countVote = (member: Member, event: On<'vote'>): Decision =>
  isForThis(member, event) ? { patch: { backers: [...member.backers, event.from] } } : {}

export function win(member: Member, event: On<'vote'>): Decision {
  const { patch, effects } = takeCommand(member, event)
  const values = { votes: member.backers.length + 1, size: member.members.length, term: member.disk.term }
  return { patch, effects: [...effects, note('wins', values)] }
}

export const isNewer = ({ disk }: Member, { message }: On<'newerTerm'>): boolean => message.term > disk.term

/** Whoever commanded, or stood, learns that its term is over. */
export function giveWay(member: Member, { from, message, config }: On<'newerTerm'>): Decision {
  const { term } = message
  return {
    patch: { ...adopted(member, term), backers: [] },
    effects: [awaitOrders(config), note('givesWay', { from, term, old: member.disk.term })],
  }
}

/** A newer term begins without a vote. */
const adopted = ({ disk }: Member, term: number): Partial<Member> =>
  term > disk.term ? { disk: { term, vote: null } } : {}
