import { msToMicros } from '../../../../core/engine/protocol.ts'
import { getFingerStart, isInOpenRingInterval } from '../identifier-ring.ts'
import { getSuccessorListLength } from '../init-routing-table.ts'
import { chordSpec, type ChordHandlerResult, type ChordEventOf, type ChordNodeState } from '../definitions.ts'
import {
  sendChordRpc,
  clearChordPeerSuspicion,
  completeChordRpc,
  getOwnChordId,
  isChordPeerUnsuspected,
  getChordIdOfPeer,
  routeChordLookup,
  getLiveSuccessor,
  withFingerTableEntry,
} from './lookup.ts'

const { note, send, startTimer } = chordSpec

export const startStabilizationTimers = (
  _peer: ChordNodeState,
  { config }: ChordEventOf<'start'>,
): ChordHandlerResult => ({
  effects: [startTimer('stabilise', config.stabiliseMs), startTimer('fingers', config.fingersMs)],
})

/** Asks the next live peer on the ring for its neighbours (`stabilize`, §5.1). If none is live, retries the first. */
export function stabilizeRing(peer: ChordNodeState, event: ChordEventOf<'stabiliseTimeout'>): ChordHandlerResult {
  const { mono, config } = event
  const { predecessor, successors } = peer
  const restartTimer = startTimer('stabilise', config.stabiliseMs)
  const isPredecessorDead =
    predecessor !== null && mono - predecessor.lastContactAt > 3 * msToMicros(config.stabiliseMs)
  const next = getLiveSuccessor(peer) ?? successors[0]
  const { patch, effects = [] } = next === undefined ? {} : sendChordRpc(peer, next, event, null)
  return { patch: { ...patch, ...(isPredecessorDead && { predecessor: null }) }, effects: [restartTimer, ...effects] }
}

/** Adopts the sender as predecessor if it is closer (§5.1). Replies with the old predecessor and the successors. */
export function handleChordNotify(
  peer: ChordNodeState,
  { from, message, mono }: ChordEventOf<'check'>,
): ChordHandlerResult {
  const { predecessor, successors } = peer
  const isCloser =
    predecessor === null ||
    from === predecessor.id ||
    isInOpenRingInterval(getChordIdOfPeer(peer, from), getChordIdOfPeer(peer, predecessor.id), getOwnChordId(peer))
  return {
    patch: {
      suspected: clearChordPeerSuspicion(peer, from).suspected,
      ...(isCloser && { predecessor: { id: from, lastContactAt: mono } }),
    },
    effects: [
      send(from, {
        type: 'about',
        nth: message.nth,
        predecessor: predecessor?.id ?? null,
        heardUs: mono - (predecessor?.lastContactAt ?? 0),
        successors,
      }),
    ],
  }
}

/** Rebuilds this peer's successor list from the neighbours that its successor reported. */
export function updateSuccessorList(
  before: ChordNodeState,
  { from, message, mono, config }: ChordEventOf<'about'>,
): ChordHandlerResult {
  const { predecessor, heardUs, nth } = message
  const answered = completeChordRpc(before, from, nth)
  const hasRecovered = before.suspected.some(({ id, since }) => id === predecessor && since < mono - heardUs)
  const peer = predecessor !== null && hasRecovered ? clearChordPeerSuspicion(answered, predecessor) : answered
  const isCloser =
    predecessor !== null &&
    isChordPeerUnsuspected(peer, predecessor) &&
    isInOpenRingInterval(getChordIdOfPeer(peer, predecessor), getOwnChordId(peer), getChordIdOfPeer(peer, from))
  const candidates = [...(isCloser ? [predecessor] : []), from, ...message.successors]
  const successors = [...new Set(candidates)].filter((id) => id !== peer.self).slice(0, getSuccessorListLength(config))
  const [next = from] = successors
  return {
    patch: { ...peer, successors },
    effects: next === before.successors[0] ? [] : [note('turnsTo', { peer: next })],
  }
}

/** Refreshes one finger table entry per timeout, in round-robin order (Chord's `fix_fingers`). */
export function fixFingers(peer: ChordNodeState, event: ChordEventOf<'fingersTimeout'>): ChordHandlerResult {
  const { self, ring, nextFinger } = peer
  const restartTimer = startTimer('fingers', event.config.fingersMs)
  if (!event.config.rules.fingers) return { effects: [restartTimer] }
  const point = getFingerStart(ring, getOwnChordId(peer), nextFinger)
  const { patch, effects = [] } = routeChordLookup(peer, { point, way: [self], asker: self, of: nextFinger }, event)
  return { patch: { ...patch, nextFinger: (nextFinger + 1) % ring.bits }, effects: [restartTimer, ...effects] }
}

export const updateFinger = (
  peer: ChordNodeState,
  { from, message: { finger } }: ChordEventOf<'found'>,
): ChordHandlerResult => ({
  patch: {
    suspected: clearChordPeerSuspicion(peer, from).suspected,
    fingers: withFingerTableEntry(peer, finger, from),
  },
})
