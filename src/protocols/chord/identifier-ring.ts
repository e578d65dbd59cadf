import { hashId, indexOfMember, type InvalidKnobReason, type NodeId } from '#kit'

/** Peers and keys are points on a ring modulo `size`, which is 2^`bits` (m in §4.2). */
export interface Ring {
  readonly bits: number
  readonly size: number
  /** The peers' IDs in the order of the peers, or null if the peers are evenly spaced. */
  readonly ids: readonly number[] | null
}

export const DEFAULT_RING: Ring = { bits: 6, size: 64, ids: null }

const powerOfTwo = (exponent: number): number => Number(1n << BigInt(exponent))

/** Reads a ring such as `1 4 9 mod 16`. Any other text gives the default ring. */
export function parseRing(text: string): Ring {
  const [, list, modulus] = /^([\d\s,]+)mod\s*(\d{1,10})$/i.exec(text.trim()) ?? []
  if (list === undefined) return DEFAULT_RING
  const size = Number(modulus)
  return { bits: (size - 1).toString(2).length, size, ids: (list.match(/\d+/g) ?? []).map(Number) }
}

export function validateRing({ ring }: { ring: string }, peers: readonly NodeId[]): InvalidKnobReason | undefined {
  const { bits, size, ids } = parseRing(ring)
  const areIdsValid = ids?.length === peers.length && ids.every((id, i) => id < (ids[i + 1] ?? size))
  if (ring.trim() === '' || (areIdsValid && bits <= 32 && size === powerOfTwo(bits))) return undefined
  return {
    knob: 'ring',
    found: JSON.stringify(ring),
    expected: `one ID per peer (${peers.length} in all) in ascending order, then “mod” and a power of two that is above them, from 2 to 2³²`,
  }
}

export const clockwiseDistance = ({ size }: Ring, from: number, to: number): number => (to - from + size) % size

/** Returns a peer's position on the ring. By default peers are evenly spaced; the Chord paper hashes addresses. */
export function getPeerPoint(ring: Ring, members: readonly NodeId[], peer: NodeId): number {
  const index = indexOfMember(members, peer)
  if (index < 0) return getNewcomerPoint(ring, members, peer)
  return ring.ids?.[index] ?? Math.floor((index * ring.size) / members.length) % ring.size
}

/** A prime near 2³² divided by the golden ratio. Its multiples are scattered, and repeat only after a full cycle. */
const STRIDE = 2_654_435_761

/**
 * Hashes the name of a peer that joins later to a point that no initial peer has, if there is one. Names with
 * consecutive numbers get different points while there are any left.
 */
function getNewcomerPoint(ring: Ring, members: readonly NodeId[], peer: NodeId): number {
  if (ring.size <= members.length) return 0
  const number = Number(/\d{1,5}$/.exec(peer)?.[0] ?? hashId(peer) >>> 16)
  let point = (number * STRIDE) % (ring.size - members.length)
  for (const member of members) if (getPeerPoint(ring, members, member) <= point) point++
  return point
}

/** Hashes a key. On a ring with custom IDs, a key that is a number is its own ID. */
export const getKeyPoint = ({ size, ids }: Ring, key: string): number =>
  (ids && /^\d{1,10}$/.test(key) ? Number(key) : hashId(key) >>> 0) % size

/** Returns whether `point` ∈ (from, to] on the ring. If `from === to`, the interval is the whole ring. */
export const isInHalfOpenInterval = (point: number, from: number, to: number): boolean =>
  from < to ? from < point && point <= to : from < point || point <= to

/** Returns whether `point` ∈ (from, to) on the ring. */
export const isInOpenInterval = (point: number, from: number, to: number): boolean =>
  point !== to && isInHalfOpenInterval(point, from, to)

/** Returns the Chord paper's `finger[i].start`: the point 2^`finger` clockwise from `from`. */
export const getFingerStart = ({ size }: Ring, from: number, finger: number): number =>
  (from + powerOfTwo(finger)) % size

/** A peer and the ring as the peer knows it when it boots. */
interface RingMember {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly ring: Ring
}

export const getId = ({ ring, members }: RingMember, peer: NodeId): number => getPeerPoint(ring, members, peer)

export const getOwnId = (peer: RingMember): number => getId(peer, peer.self)

export const formatPeer = (known: RingMember, peer: NodeId): string => `${peer} (${getId(known, peer)})`

/** Returns the other peers in clockwise order. */
export function getFollowingPeers({ self, members }: RingMember): readonly NodeId[] {
  const index = members.indexOf(self)
  return [...members.slice(index + 1), ...members.slice(0, index)]
}

/** Returns the finger table of a full ring, as if no peer had failed. */
export function buildFingerTable(peer: RingMember): readonly NodeId[] {
  const others = getFollowingPeers(peer)
  const n = getOwnId(peer)
  return Array.from({ length: peer.ring.bits }, (_, finger) => {
    const start = getFingerStart(peer.ring, n, finger)
    return others.find((other) => isInHalfOpenInterval(start, n, getId(peer, other))) ?? peer.self
  })
}
