import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { NodeId } from '../../../../core/engine/protocol.ts'
import { BITS, isBetween, isUpTo, pointOf, pointOfKey } from '../circle.ts'
import { underRules } from '../knowing.ts'
import { chord, stepsOf } from '../definitions.ts'
import type { Asked, Decision, Event, On, Peer, Search } from '../definitions.ts'

const { note, send, startTimerUntil } = chord

export const pointIn = ({ members }: Peer, peer: NodeId): number => pointOf(members, peer)
export const here = (peer: Peer): number => pointIn(peer, peer.self)
export const isHeard = ({ silent }: Peer, other: NodeId): boolean => !silent.some(({ id }) => id === other)

/** The next one on the circle that answers. */
export const successorOf = (peer: Peer): NodeId | undefined => peer.successors.find((id) => isHeard(peer, id))

/** Nobody that it knows to follow it answers. */
export const isStuck = (peer: Peer): boolean => peer.successors.length > 0 && successorOf(peer) === undefined

// ---------------------------------------------------------------- §4.3 searching

export function beginSearch(before: Peer, event: On<'request'>): Decision {
  const { from, message, config } = event
  const { id, key = '' } = message
  const peer = underRules(before, config)
  const point = pointOfKey(key)
  const { patch, effects = [] } = proceed(peer, { point, way: [peer.self], asker: from, of: id }, event)
  return { patch: { ...peer, ...patch }, effects: [note('begins', { client: from, key, point }), ...effects] }
}

export function takeSearch(before: Peer, event: On<'find'>): Decision {
  const { from, message, config } = event
  const { nth, search, isLast } = message
  const peer = hear(underRules(before, config), from)
  const { patch, effects = [] } = isLast ? end(peer, search) : proceed(peer, search, event)
  return { patch: { ...peer, ...patch }, effects: [send(from, { type: 'got', nth }), ...effects] }
}

/** `find_successor`: to the one that follows, if the point is its; else to the finger that comes closest before the point. */
export function proceed(peer: Peer, search: Search, event: Event): Decision {
  const { point } = search
  const { predecessor, successors } = peer
  const isOwn = predecessor !== null && isUpTo(point, pointIn(peer, predecessor.id), here(peer))
  if (isOwn || successors.length === 0) return end(peer, search)
  const next = successorOf(peer)
  const isLast = next !== undefined && isUpTo(point, here(peer), pointIn(peer, next))
  const to = isLast ? next : (closestBefore(peer, point) ?? next)
  return to === undefined ? giveUp(search) : ask(peer, to, event, search, isLast)
}

const closestBefore = (peer: Peer, point: number): NodeId | undefined =>
  peer.fingers.findLast((finger) => isHeard(peer, finger) && isBetween(pointIn(peer, finger), here(peer), point))

export const withFinger = ({ self, fingers }: Peer, changed: number, to: NodeId): readonly NodeId[] =>
  Array.from({ length: BITS }, (_, finger) => (finger === changed ? to : (fingers[finger] ?? self)))

function end(peer: Peer, search: Search): Decision {
  const { self } = peer
  const { point, way, asker, of } = search
  if (typeof of === 'number') {
    return asker === self
      ? { patch: { fingers: withFinger(peer, of, self) } }
      : { effects: [send(asker, { type: 'found', finger: of })] }
  }
  return {
    patch: { found: search },
    effects: [
      note('has', { point, steps: stepsOf(search) }),
      send(asker, { type: 'response', id: of, outcome: 'ok', value: self, way }),
    ],
  }
}

const giveUp = ({ asker, of, point, way }: Search): Decision =>
  typeof of === 'number'
    ? {}
    : {
        effects: [note('isStuck', { point }), send(asker, { type: 'response', id: of, outcome: 'failed', way })],
      }

// ---------------------------------------------------------------- §5.2 who does not answer is passed over

export function ask(peer: Peer, to: NodeId, event: Event, search: Search | null, isLast = false): Decision {
  const { nth, asked } = peer
  const until = event.mono + msToMicros(event.config.answerMs)
  const message = search
    ? ({ type: 'find', nth, search: { ...search, way: [...search.way, to] }, isLast } as const)
    : ({ type: 'check', nth } as const)
  return {
    patch: { nth: nth + 1, asked: [...asked, { nth, to, until, search }] },
    effects: [send(to, message), ...(asked.length === 0 ? [startTimerUntil('answer', until, event.mono)] : [])],
  }
}

export const hear = (peer: Peer, from: NodeId): Peer =>
  isHeard(peer, from) ? peer : { ...peer, silent: peer.silent.filter(({ id }) => id !== from) }

export const hearAnswer = (peer: Peer, from: NodeId, nth: number): Peer => ({
  ...hear(peer, from),
  asked: peer.asked.filter((each) => each.nth !== nth),
})

export const hearGot = (peer: Peer, { from, message }: On<'got'>): Decision => ({
  patch: hearAnswer(peer, from, message.nth),
})

/** What it had asked them goes to others. */
export function missAnswers(peer: Peer, event: On<'answerTimeout'>): Decision {
  const { mono, config } = event
  const late = peer.asked.filter(({ until }) => until <= mono)
  const asked = peer.asked.filter(({ until }) => until > mono)
  const lost = [...new Set(late.map(({ to }) => to))].filter((id) => isHeard(peer, id))
  const waitedMs = Math.round(microsToMs(msToMicros(config.answerMs)))
  const [first] = asked
  const begun: Turn = {
    peer: { ...peer, asked, silent: [...peer.silent, ...lost.map((id) => ({ id, since: mono }))] },
    effects: [
      ...lost.map((id) => note('passesOver', { peer: id, waitedMs })),
      ...(first ? [startTimerUntil('answer', first.until, mono)] : []),
    ],
  }
  const { peer: patch, effects } = late.reduce((turn, each) => goRound(turn, each, event), begun)
  return { patch, effects }
}

interface Turn {
  readonly peer: Peer
  readonly effects: NonNullable<Decision['effects']>
}

function goRound({ peer, effects }: Turn, { search }: Asked, event: Event): Turn {
  if (search === null) return { peer, effects }
  const next = proceed(peer, search, event)
  return { peer: { ...peer, ...next.patch }, effects: [...effects, ...(next.effects ?? [])] }
}
