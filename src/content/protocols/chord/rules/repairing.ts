import { msToMicros } from '../../../../core/engine/protocol.ts'
import { BITS, fingerPoint, isBetween } from '../circle.ts'
import { countOf } from '../knowing.ts'
import { chord } from '../definitions.ts'
import type { Decision, On, Peer, Search } from '../definitions.ts'
import { ask, hear, hearAnswer, here, isHeard, pointIn, proceed, successorOf, withFinger } from './searching.ts'

const { note, send, startTimer } = chord

// ---------------------------------------------------------------- §5.1 the circle repairs itself

export const begin = (_peer: Peer, { config }: On<'start'>): Decision => ({
  effects: [startTimer('stabilise', config.stabiliseMs), startTimer('fingers', config.fingersMs)],
})

/** Where none of those that follow answers, it goes on asking the next one: that may come back. */
export function stabilise(peer: Peer, event: On<'stabiliseTimeout'>): Decision {
  const { mono, config } = event
  const { predecessor, successors } = peer
  const again = startTimer('stabilise', config.stabiliseMs)
  const isGone = predecessor !== null && mono - predecessor.heardAt > 3 * msToMicros(config.stabiliseMs)
  const next = successorOf(peer) ?? successors[0]
  const { patch, effects = [] } = next === undefined ? {} : ask(peer, next, event, null)
  return { patch: { ...patch, ...(isGone && { predecessor: null }) }, effects: [again, ...effects] }
}

/** `notify`: whoever asks takes itself for the predecessor. */
export function tellAbout(peer: Peer, { from, message, mono }: On<'check'>): Decision {
  const { predecessor, successors } = peer
  const isCloser =
    predecessor === null ||
    from === predecessor.id ||
    isBetween(pointIn(peer, from), pointIn(peer, predecessor.id), here(peer))
  return {
    patch: { silent: hear(peer, from).silent, ...(isCloser && { predecessor: { id: from, heardAt: mono } }) },
    effects: [
      send(from, {
        type: 'about',
        nth: message.nth,
        predecessor: predecessor?.id ?? null,
        heardUs: mono - (predecessor?.heardAt ?? 0),
        successors,
      }),
    ],
  }
}

/** Has somebody come between, or come back? And who follows after the next one? */
export function hearAbout(before: Peer, { from, message, mono, config }: On<'about'>): Decision {
  const { predecessor, heardUs, nth } = message
  const answered = hearAnswer(before, from, nth)
  const isBack = before.silent.some(({ id, since }) => id === predecessor && since < mono - heardUs)
  const peer = predecessor !== null && isBack ? hear(answered, predecessor) : answered
  const isNearer =
    predecessor !== null &&
    isHeard(peer, predecessor) &&
    isBetween(pointIn(peer, predecessor), here(peer), pointIn(peer, from))
  const following = [...(isNearer ? [predecessor] : []), from, ...message.successors]
  const successors = [...new Set(following)].filter((id) => id !== peer.self).slice(0, countOf(config))
  const [next = from] = successors
  return {
    patch: { ...peer, successors },
    effects: next === before.successors[0] ? [] : [note('turnsTo', { peer: next })],
  }
}

/** `fix_fingers`, one after the other. */
export function fixFinger(peer: Peer, event: On<'fingersTimeout'>): Decision {
  const { self, nextFinger } = peer
  const again = startTimer('fingers', event.config.fingersMs)
  if (!event.config.rules.fingers) return { effects: [again] }
  const search: Search = {
    point: fingerPoint(here(peer), nextFinger),
    way: [self],
    asker: self,
    of: nextFinger,
  }
  const { patch, effects = [] } = proceed(peer, search, event)
  return { patch: { ...patch, nextFinger: (nextFinger + 1) % BITS }, effects: [again, ...effects] }
}

export const hearFound = (peer: Peer, { from, message: { finger } }: On<'found'>): Decision => ({
  patch: { silent: hear(peer, from).silent, fingers: withFinger(peer, finger, from) },
})
