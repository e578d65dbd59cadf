import { msToMicros, microsToMs, type NodeId } from '../../../../core/engine/protocol.ts'
import {
  isInOpenRingInterval,
  isInHalfOpenRingInterval,
  getPeerRingPoint,
  getKeyRingPoint,
} from '../identifier-ring.ts'
import { rebuildChordRoutesOnRuleChange } from '../init-routing-table.ts'
import { chordSpec, countLookupHops } from '../definitions.ts'
import type { ChordHandlerResult, ChordInputEvent, ChordEventOf, ChordNodeState, ChordLookup } from '../definitions.ts'

const { note, send, startTimerUntil } = chordSpec

export const getChordIdOfPeer = ({ ring, members }: ChordNodeState, peer: NodeId): number =>
  getPeerRingPoint(ring, members, peer)
export const getOwnChordId = (peer: ChordNodeState): number => getChordIdOfPeer(peer, peer.self)
export const isChordPeerUnsuspected = ({ suspected }: ChordNodeState, other: NodeId): boolean =>
  !suspected.some(({ id }) => id === other)

export const getLiveSuccessor = (peer: ChordNodeState): NodeId | undefined =>
  peer.successors.find((id) => isChordPeerUnsuspected(peer, id))

export const hasLostAllSuccessors = (peer: ChordNodeState): boolean =>
  peer.successors.length > 0 && getLiveSuccessor(peer) === undefined

export function startChordLookup(before: ChordNodeState, event: ChordEventOf<'request'>): ChordHandlerResult {
  const { from, message, config } = event
  const { id, key = '' } = message
  const peer = rebuildChordRoutesOnRuleChange(before, config)
  const point = getKeyRingPoint(peer.ring, key)
  const { patch, effects = [] } = routeChordLookup(peer, { point, way: [peer.self], asker: from, of: id }, event)
  return { patch: { ...peer, ...patch }, effects: [note('begins', { client: from, key, point }), ...effects] }
}

export function handleFindSuccessor(before: ChordNodeState, event: ChordEventOf<'find'>): ChordHandlerResult {
  const { from, message, config } = event
  const { nth, search, isLast } = message
  const peer = clearChordPeerSuspicion(rebuildChordRoutesOnRuleChange(before, config), from)
  const { patch, effects = [] } = isLast ? finishLookup(peer, search) : routeChordLookup(peer, search, event)
  return { patch: { ...peer, ...patch }, effects: [send(from, { type: 'got', nth }), ...effects] }
}

/** Forwards a lookup to the key's owner, or else to the nearest known peer before it (`find_successor`, §4.3). */
export function routeChordLookup(
  peer: ChordNodeState,
  lookup: ChordLookup,
  event: ChordInputEvent,
): ChordHandlerResult {
  const { point } = lookup
  const { predecessor, successors } = peer
  const isOwn =
    predecessor !== null && isInHalfOpenRingInterval(point, getChordIdOfPeer(peer, predecessor.id), getOwnChordId(peer))
  if (isOwn || successors.length === 0) return finishLookup(peer, lookup)
  const next = getLiveSuccessor(peer)
  const isLast =
    next !== undefined && isInHalfOpenRingInterval(point, getOwnChordId(peer), getChordIdOfPeer(peer, next))
  const to = isLast ? next : (closestPrecedingFinger(peer, point) ?? next)
  return to === undefined ? failLookup(lookup) : sendChordRpc(peer, to, event, lookup, isLast)
}

const closestPrecedingFinger = (peer: ChordNodeState, point: number): NodeId | undefined =>
  peer.fingers.findLast(
    (finger) =>
      isChordPeerUnsuspected(peer, finger) &&
      isInOpenRingInterval(getChordIdOfPeer(peer, finger), getOwnChordId(peer), point),
  )

export const withFingerTableEntry = ({ self, ring, fingers }: ChordNodeState, index: number, to: NodeId): NodeId[] =>
  Array.from({ length: ring.bits }, (_, finger) => (finger === index ? to : (fingers[finger] ?? self)))

function finishLookup(peer: ChordNodeState, lookup: ChordLookup): ChordHandlerResult {
  const { self } = peer
  const { point, way, asker, of } = lookup
  if (typeof of === 'number') {
    return asker === self
      ? { patch: { fingers: withFingerTableEntry(peer, of, self) } }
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

function failLookup({ asker, of, point, way }: ChordLookup): ChordHandlerResult {
  if (typeof of === 'number') return {}
  return { effects: [note('isStuck', { point }), send(asker, { type: 'response', id: of, outcome: 'failed', way })] }
}

export function sendChordRpc(
  peer: ChordNodeState,
  to: NodeId,
  event: ChordInputEvent,
  lookup: ChordLookup | null,
  isLast = false,
): ChordHandlerResult {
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

export const clearChordPeerSuspicion = (peer: ChordNodeState, from: NodeId): ChordNodeState =>
  isChordPeerUnsuspected(peer, from) ? peer : { ...peer, suspected: peer.suspected.filter(({ id }) => id !== from) }

export const completeChordRpc = (peer: ChordNodeState, from: NodeId, rpcId: number): ChordNodeState => ({
  ...clearChordPeerSuspicion(peer, from),
  pending: peer.pending.filter((rpc) => rpc.rpcId !== rpcId),
})

export const handleLookupHopAck = (
  peer: ChordNodeState,
  { from, message }: ChordEventOf<'got'>,
): ChordHandlerResult => ({
  patch: completeChordRpc(peer, from, message.nth),
})

/** Suspects the peers that missed their deadline and reroutes their lookups (§5.2). */
export function handleChordRpcTimeout(peer: ChordNodeState, event: ChordEventOf<'answerTimeout'>): ChordHandlerResult {
  const { mono, config } = event
  const expired = peer.pending.filter(({ deadline }) => deadline <= mono)
  const pending = peer.pending.filter(({ deadline }) => deadline > mono)
  const suspects = [...new Set(expired.map(({ to }) => to))].filter((id) => isChordPeerUnsuspected(peer, id))
  const waitedMs = Math.round(microsToMs(msToMicros(config.answerMs)))
  const [first] = pending
  const suspected = [...peer.suspected, ...suspects.map((id) => ({ id, since: mono }))]
  const patch: ChordNodeState = { ...peer, pending, suspected }
  const effects = suspects.map((id) => note('passesOver', { peer: id, waitedMs }))
  if (first) effects.push(startTimerUntil('answer', first.deadline, mono))
  for (const { lookup } of expired) {
    if (lookup === null) continue
    const retry = routeChordLookup(patch, lookup, event)
    Object.assign(patch, retry.patch)
    effects.push(...(retry.effects ?? []))
  }
  return { patch, effects }
}
