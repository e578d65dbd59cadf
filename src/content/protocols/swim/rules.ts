import { msToMicros } from '../../../core/engine/protocol.ts'
import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import { drawUniform } from '../../../core/engine/random.ts'
import { livingOf, swim } from './definitions.ts'
import type { Decision, Event, Known, Member, News, On, Rumour, Standing, SwimMessage } from './definitions.ts'

const { note, send, startTimer, startTimerUntil, stopTimer } = swim

/** What a member has come to in the course of one event, and what it does. */
interface Turn {
  readonly member: Member
  readonly effects: readonly EngineEffect[]
}

const decided = ({ member, effects }: Turn): Decision => ({ patch: member, effects })
const does = ({ member, effects }: Turn, ...more: readonly EngineEffect[]): Turn => ({
  member,
  effects: [...effects, ...more],
})
const begun = (member: Member): Turn => ({ member, effects: [] })

// ---------------------------------------------------------------- §3.1 the failure detector

/** Unless they keep in step they begin at different moments, so that not all probe at once. */
export const begin = (_member: Member, { config, random }: On<'start'>): Decision => ({
  effects: [startTimer('period', config.periodMs * (config.inStep ? 1 : drawUniform(random(), 'phase')))],
})

/**
 * One member a period, each once in a round, in an order of its own (§4.3): so nobody is forgotten. Unless a death is final, one of the
 * dead is tried in each round too: two that took each other for dead would never talk again.
 */
export function probeNext(member: Member, event: On<'periodTimeout'>): Decision {
  const { config, random } = event
  const dead = config.deathIsFinal ? [] : Object.keys(member.known).filter((id) => isDead(member, id))
  const all = [...livingOf(member), ...shuffled(dead, random()).slice(0, 1)]
  const round = member.round.length > 0 ? member.round : shuffled(all, random())
  const [target = null, ...rest] = round
  const next = { ...member, round: rest, target }
  const period = startTimer('period', config.periodMs)
  if (target === null) return { patch: next, effects: [period] }
  const wantsList = config.listOnJoin && hasJoined(member) && !member.hasList
  const ping = { type: 'ping', asker: null } as const
  const turn = tell(begun(next), target, (news) => ({ ...ping, news, ...(wantsList && { wantsList }) }))
  return decided(does(turn, startTimer('ack', config.ackMs), period))
}

const shuffled = (ids: readonly NodeId[], random: number): readonly NodeId[] =>
  ids.toSorted((a, b) => drawUniform(random, a) - drawUniform(random, b))

const isDead = ({ known }: Member, id: NodeId): boolean => known[id]?.is === 'dead'

/** The way between the two may be bad: others try, over ways of their own. */
export function askOthers(member: Member, { config, random }: On<'ackTimeout'>): Decision {
  const { target } = member
  const helpers = shuffled(livingOf(member), random())
    .filter((id) => id !== target)
    .slice(0, config.helpers)
  if (target === null || isDead(member, target) || helpers.length === 0) return {}
  const asked = helpers.reduce(
    (turn, helper) => tell(turn, helper, (news) => ({ type: 'pingReq', target, news })),
    begun(member),
  )
  return decided(does(asked, note('asksOthers', { peer: target, helpers: helpers.join(' and ') })))
}

export function tryTarget(member: Member, event: On<'pingReq'>): Decision {
  const { from, message } = event
  const turn = learn(member, event)
  return decided(tell(turn, message.target, (news) => ({ type: 'ping', asker: from, news })))
}

export function answer(member: Member, event: On<'ping'>): Decision {
  const { from, message } = event
  const turn = learn(member, event)
  const { asker } = message
  const list = message.wantsList && { list: listOf(turn.member) }
  return decided(tell(turn, from, (news) => ({ type: 'ack', of: member.self, asker, news, ...list })))
}

export const isOfTarget = ({ self, target }: Member, { message }: On<'ack'>): boolean =>
  message.of === target && (message.asker === null || message.asker === self)

/** It may be the answer to one that asked through this member. */
export function hearAck(member: Member, event: On<'ack'>): Decision {
  const { of, asker } = event.message
  const isAnswer = isOfTarget(member, event)
  const heard = takeList(learn(member, event), event)
  const turn = isAnswer ? does({ ...heard, member: { ...heard.member, target: null } }, stopTimer('ack')) : heard
  if (asker === null || asker === member.self) return decided(turn)
  return decided(tell(turn, asker, (news) => ({ type: 'ack', of, asker, news })))
}

// ---------------------------------------------------------------- §3.2 joining

const hasJoined = ({ self, members }: Member): boolean => !members.includes(self)

/** Whoever joins is counted in by the first that it speaks to, and all are told. */
function greet(member: Member, { from, message, mono }: On<'ping' | 'pingReq' | 'ack'>): Turn {
  if (!message.joined || member.known[from]) return begun(member)
  const greeted = believe(member, { about: from, is: 'alive', life: 0 }, mono)
  return does(begun(greeted), note('joins', { peer: from }))
}

/** Without its suspicions: whoever joins will come to its own. */
const listOf = ({ known }: Member): readonly News[] =>
  Object.entries(known).flatMap(([about, { is, life }]) => (is === 'dead' ? [] : [{ about, is: 'alive', life }]))

/** That is no news to the others, so it is not passed on. */
function takeList(turn: Turn, { from, message: { list }, mono }: On<'ack'>): Turn {
  if (!list) return turn
  const { self, known } = turn.member
  const more = list.filter(({ about }) => about !== self && !known[about])
  const entries = more.map(({ about, is, life }) => [about, { is, life, since: mono }] as const)
  const member: Member = {
    ...turn.member,
    known: { ...known, ...Object.fromEntries(entries) },
    hasList: true,
  }
  return does({ ...turn, member }, ...(more.length > 0 ? [note('getsList', { from, count: more.length })] : []))
}

// ---------------------------------------------------------------- §4.2 suspicion

/** The period is over, and neither the target nor a helper has answered. */
export function missTarget(member: Member, event: On<'periodTimeout'>): Decision {
  const { target, known } = member
  const { mono, config } = event
  const standing = target === null ? undefined : known[target]
  if (target === null || standing?.is !== 'alive') return {}
  const is = config.rules['suspect-first'] ? 'suspect' : 'dead'
  const after = believe(member, { about: target, is, life: standing.life }, mono)
  return {
    patch: after,
    effects: [note(is === 'suspect' ? 'suspects' : 'buries', { peer: target }), ...awaitObjections(after, event)],
  }
}

export function giveUp(member: Member, event: On<'suspicionTimeout'>): Decision {
  const { mono, config } = event
  const suspects = suspectsOf(member)
  const overdue = suspects.filter(([, { since }]) => since + msToMicros(config.suspicionMs) <= mono)
  // Set off before its time, it means the one that is due first.
  const dead = overdue.length > 0 ? overdue : suspects.slice(0, 1)
  const after = dead.reduce((now, [about, { life }]) => believe(now, { about, is: 'dead', life }, mono), member)
  return {
    patch: after,
    effects: [
      ...dead.map(([peer, { since }]) => note('gaveUp', { peer, waitedMs: Math.round((mono - since) / 1000) })),
      ...awaitObjections(after, event),
    ],
  }
}

const suspectsOf = ({ known }: Member): readonly (readonly [NodeId, Known])[] =>
  Object.entries(known)
    .filter(([, { is }]) => is === 'suspect')
    .toSorted(([, a], [, b]) => a.since - b.since)

function awaitObjections(member: Member, { mono, config }: Event): readonly EngineEffect[] {
  const [first] = suspectsOf(member)
  if (!first) return [stopTimer('suspicion')]
  return [startTimerUntil('suspicion', first[1].since + msToMicros(config.suspicionMs), mono)]
}

// ---------------------------------------------------------------- §4.1 news

const GRAVITY = { alive: 0, suspect: 1, dead: 2 } as const

/** A later life counts more, and in the same one the graver word; a death that is final counts more than any life (§4.2). */
function isNews(said: Standing, known: Standing, deathIsFinal: boolean): boolean {
  if (deathIsFinal && (said.is === 'dead' || known.is === 'dead')) return known.is !== 'dead'
  return said.life > known.life || (said.life === known.life && GRAVITY[said.is] > GRAVITY[known.is])
}

/** From now on it passes that on. */
function believe(member: Member, { about, is, life }: News, since: number): Member {
  const others = member.rumours.filter((rumour) => rumour.about !== about)
  const known = about === member.self ? member.known : { ...member.known, [about]: { is, life, since } }
  return { ...member, known, rumours: [{ about, is, life, told: 0 }, ...others] }
}

/** Takes in what a message has brought, unless its sender is out for good. */
function learn(member: Member, event: On<'ping' | 'pingReq' | 'ack'>): Turn {
  if (event.config.deathIsFinal && isDead(member, event.from)) return begun(member)
  const turn = event.message.news.reduce((now, news) => hear(now, news, event), greet(member, event))
  return turn.member === member ? turn : does(turn, ...awaitObjections(turn.member, event))
}

function hear(turn: Turn, news: News, { from, mono, config }: On<'ping' | 'pingReq' | 'ack'>): Turn {
  const { member } = turn
  const { about: peer, is, life } = news
  if (peer === member.self) {
    if (is === 'alive' || (is === 'dead' && config.deathIsFinal)) return turn
    // They speak of an earlier life: not all have heard of this one.
    if (life < member.life) {
      return { ...turn, member: believe(member, { about: peer, is: 'alive', life: member.life }, mono) }
    }
    const objection = { about: peer, is: 'alive', life: life + 1 } as const
    const reborn = believe({ ...member, life: objection.life }, objection, mono)
    return does({ ...turn, member: reborn }, note('objects', { what: is === 'dead' ? 'taken for dead' : 'suspected' }))
  }
  const known = member.known[peer]
  const isOfJoin = !known && is === 'alive' && life === 0
  if (known ? !isNews(news, known, config.deathIsFinal) : !isOfJoin) return turn
  const told = does({ ...turn, member: believe(member, news, mono) })
  switch (is) {
    case 'suspect':
      return does(told, note('heardSuspicion', { from, peer }))
    case 'dead':
      return does(told, note('heardDeath', { from, peer }))
    case 'alive':
      if (!known) return does(told, note('heardOfNew', { from, peer }))
      return known.is === 'alive' ? told : does(told, note('heardLife', { from, peer }))
  }
}

/** So much fits on a probe. */
const ON_ONE_MESSAGE = 5

/** Often enough that all will have heard it (§4.1): λ log n, with λ = 3. */
const timesToTell = ({ members }: Member): number => 3 * (32 - Math.clz32(members.length))

/** Sends a message with the news that were told least, and to one that is taken for dead that very thing, so that it can object. */
function tell({ member, effects }: Turn, to: NodeId, messageWith: (news: readonly News[]) => SwimMessage): Turn {
  const chosen = member.rumours.toSorted((a, b) => a.told - b.told).slice(0, ON_ONE_MESSAGE)
  const known = member.known[to]
  const accusation: readonly News[] =
    known && known.is !== 'alive' && !chosen.some(({ about }) => about === to)
      ? [{ about: to, is: known.is, life: known.life }]
      : []
  const news = [...chosen.map(({ about, is, life }): News => ({ about, is, life })), ...accusation]
  const rumours = member.rumours.flatMap((rumour): readonly Rumour[] => {
    if (!chosen.includes(rumour)) return [rumour]
    const told = rumour.told + 1
    return told < timesToTell(member) ? [{ ...rumour, told }] : []
  })
  const message = messageWith(news)
  return {
    member: { ...member, rumours },
    effects: [...effects, send(to, hasJoined(member) ? { ...message, joined: true } : message)],
  }
}

// ---------------------------------------------------------------- clients

/** Whoever asks a member who is there hears how many it counts, itself too. */
export const serve = (member: Member, { from, message: { id } }: On<'request'>): Decision => ({
  effects: [send(from, { type: 'response', id, outcome: 'ok', value: livingOf(member).length + 1 })],
})
