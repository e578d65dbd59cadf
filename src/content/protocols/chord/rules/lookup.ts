import { msToMicros, microsToMs } from '../../../../core/engine/protocol.ts'
import type { NodeId } from '../../../../core/engine/protocol.ts'
import {
  ID_BITS,
  isInOpenInterval,
  isInHalfOpenInterval,
  getPeerRingPoint,
  getKeyRingPoint,
} from '../identifier-ring.ts'
import { syncRoutingTable } from '../routing-table.ts'
import { chordSpec, countLookupHops } from '../definitions.ts'
import type { PendingRpc, Decision, Event, On, ChordPeer, ChordLookup } from '../definitions.ts'

const { note, send, startTimerUntil } = chordSpec

export const getPointOnRing = ({ members }: ChordPeer, peer: NodeId): number => getPeerRingPoint(members, peer)
export const getOwnPoint = (peer: ChordPeer): number => getPointOnRing(peer, peer.self)
export const isResponsive = ({ suspected }: ChordPeer, other: NodeId): boolean =>
  !suspected.some(({ id }) => id === other)

export const getLiveSuccessor = (peer: ChordPeer): NodeId | undefined =>
  peer.successors.find((id) => isResponsive(peer, id))

export const hasLostAllSuccessors = (peer: ChordPeer): boolean =>
  peer.successors.length > 0 && getLiveSuccessor(peer) === undefined

export function startLookup(before: ChordPeer, event: On<'request'>): Decision {
  const { from, message, config } = event
  const { id, key = '' } = message
  const peer = syncRoutingTable(before, config)
  const point = getKeyRingPoint(key)
  const { patch, effects = [] } = routeLookup(peer, { point, way: [peer.self], asker: from, of: id }, event)
  return { patch: { ...peer, ...patch }, effects: [note('begins', { client: from, key, point }), ...effects] }
}

export function findSuccessor(before: ChordPeer, event: On<'find'>): Decision {
  const { from, message, config } = event
  const { nth, search, isLast } = message
  const peer = clearPeerSuspicion(syncRoutingTable(before, config), from)
  const { patch, effects = [] } = isLast ? finishLookup(peer, search) : routeLookup(peer, search, event)
  return { patch: { ...peer, ...patch }, effects: [send(from, { type: 'got', nth }), ...effects] }
}

/** `find_successor` (§4.3): forwards to the successor if it owns the point, else to the closest preceding finger. */
export function routeLookup(peer: ChordPeer, lookup: ChordLookup, event: Event): Decision {
  const { point } = lookup
  const { predecessor, successors } = peer
  const isOwn =
    predecessor !== null && isInHalfOpenInterval(point, getPointOnRing(peer, predecessor.id), getOwnPoint(peer))
  if (isOwn || successors.length === 0) return finishLookup(peer, lookup)
  const next = getLiveSuccessor(peer)
  const isLast = next !== undefined && isInHalfOpenInterval(point, getOwnPoint(peer), getPointOnRing(peer, next))
  const to = isLast ? next : (closestPrecedingFinger(peer, point) ?? next)
  return to === undefined ? failLookup(lookup) : sendChordRpc(peer, to, event, lookup, isLast)
}

const closestPrecedingFinger = (peer: ChordPeer, point: number): NodeId | undefined =>
  peer.fingers.findLast(
    (finger) => isResponsive(peer, finger) && isInOpenInterval(getPointOnRing(peer, finger), getOwnPoint(peer), point),
  )

export const withFinger = ({ self, fingers }: ChordPeer, changed: number, to: NodeId): readonly NodeId[] =>
  Array.from({ length: ID_BITS }, (_, finger) => (finger === changed ? to : (fingers[finger] ?? self)))

function finishLookup(peer: ChordPeer, lookup: ChordLookup): Decision {
  const { self } = peer
  const { point, way, asker, of } = lookup
  if (typeof of === 'number') {
    return asker === self
      ? { patch: { fingers: withFinger(peer, of, self) } }
      : { effects: [send(asker, { type: 'found', finger: of })] }
  }
  return {
    patch: { lastLookup: lookup },
    effects: [
      note('has', { point, steps: countLookupHops(lookup) }),
      send(asker, { type: 'response', id: of, outcome: 'ok', value: self, way }),
    ],
  }
}

const failLookup = ({ asker, of, point, way }: ChordLookup): Decision =>
  typeof of === 'number'
    ? {}
    : {
        effects: [note('isStuck', { point }), send(asker, { type: 'response', id: of, outcome: 'failed', way })],
      }

export function sendChordRpc(
  peer: ChordPeer,
  to: NodeId,
  event: Event,
  lookup: ChordLookup | null,
  isLast = false,
): Decision {
  const { nextRpcId: rpcId, pending } = peer
  const deadline = event.mono + msToMicros(event.config.answerMs)
  const message = lookup
    ? ({ type: 'find', nth: rpcId, search: { ...lookup, way: [...lookup.way, to] }, isLast } as const)
    : ({ type: 'check', nth: rpcId } as const)
  return {
    patch: { nextRpcId: rpcId + 1, pending: [...pending, { rpcId, to, deadline, lookup }] },
    effects: [send(to, message), ...(pending.length === 0 ? [startTimerUntil('answer', deadline, event.mono)] : [])],
  }
}

export const clearPeerSuspicion = (peer: ChordPeer, from: NodeId): ChordPeer =>
  isResponsive(peer, from) ? peer : { ...peer, suspected: peer.suspected.filter(({ id }) => id !== from) }

export const completeChordRpc = (peer: ChordPeer, from: NodeId, rpcId: number): ChordPeer => ({
  ...clearPeerSuspicion(peer, from),
  pending: peer.pending.filter((rpc) => rpc.rpcId !== rpcId),
})

export const handleFindAck = (peer: ChordPeer, { from, message }: On<'got'>): Decision => ({
  patch: completeChordRpc(peer, from, message.nth),
})

/** §5.2: suspects the peers that missed their deadline and reroutes their lookups. */
export function handleRpcTimeout(peer: ChordPeer, event: On<'answerTimeout'>): Decision {
  const { mono, config } = event
  const expired = peer.pending.filter(({ deadline }) => deadline <= mono)
  const pending = peer.pending.filter(({ deadline }) => deadline > mono)
  const suspects = [...new Set(expired.map(({ to }) => to))].filter((id) => isResponsive(peer, id))
  const waitedMs = Math.round(microsToMs(msToMicros(config.answerMs)))
  const [first] = pending
  const initial: RetryState = {
    peer: { ...peer, pending, suspected: [...peer.suspected, ...suspects.map((id) => ({ id, since: mono }))] },
    effects: [
      ...suspects.map((id) => note('passesOver', { peer: id, waitedMs })),
      ...(first ? [startTimerUntil('answer', first.deadline, mono)] : []),
    ],
  }
  const { peer: patch, effects } = expired.reduce((state, rpc) => retryLookup(state, rpc, event), initial)
  return { patch, effects }
}

interface RetryState {
  readonly peer: ChordPeer
  readonly effects: NonNullable<Decision['effects']>
}

function retryLookup({ peer, effects }: RetryState, { lookup }: PendingRpc, event: Event): RetryState {
  if (lookup === null) return { peer, effects }
  const next = routeLookup(peer, lookup, event)
  return { peer: { ...peer, ...next.patch }, effects: [...effects, ...(next.effects ?? [])] }
}
