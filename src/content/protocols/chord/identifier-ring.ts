import type { NodeId } from '../../../core/engine/protocol.ts'
import type { InvalidKnobReason } from '../../../core/engine/protocol-settings.ts'
import { hashId } from '../../../core/engine/random.ts'
import { indexOfMember } from '../../../core/protocol-kit/quorum.ts'

/** Peers and keys are points on a ring modulo `size`, which is 2^`bits` (m in §4.2). */
export interface ChordRing {
  readonly bits: number
  readonly size: number
  /** The peers' IDs in the order of the peers, or null if the peers are evenly spaced. */
  readonly ids: readonly number[] | null
}

export const DEFAULT_CHORD_RING: ChordRing = { bits: 6, size: 64, ids: null }

const powerOfTwo = (exponent: number): number => Number(1n << BigInt(exponent))

/** Reads a ring such as `1 4 9 mod 16`. Any other text gives the default ring. */
export function parseChordRing(text: string): ChordRing {
  const [, list, modulus] = /^([\d\s,]+)mod\s*(\d{1,10})$/i.exec(text.trim()) ?? []
  if (list === undefined) return DEFAULT_CHORD_RING
  const size = Number(modulus)
  return { bits: (size - 1).toString(2).length, size, ids: (list.match(/\d+/g) ?? []).map(Number) }
}

export function validateChordRing({ ring }: { ring: string }, peers: readonly NodeId[]): InvalidKnobReason | undefined {
  const { bits, size, ids } = parseChordRing(ring)
  const areIdsValid = ids?.length === peers.length && ids.every((id, i) => id < (ids[i + 1] ?? size))
  if (ring.trim() === '' || (areIdsValid && bits <= 32 && size === powerOfTwo(bits))) return undefined
  return {
    knob: 'ring',
    found: JSON.stringify(ring),
    expected: `one ID per peer (${peers.length} in all) in ascending order, then “mod” and a power of two that is above them, from 2 to 2³²`,
  }
}

export const clockwiseDistance = ({ size }: ChordRing, from: number, to: number): number => (to - from + size) % size

/** Returns a peer's position on the ring. By default peers are evenly spaced; the Chord paper hashes addresses. */
export function getPeerRingPoint({ size, ids }: ChordRing, members: readonly NodeId[], peer: NodeId): number {
  const index = indexOfMember(members, peer)
  return ids?.[index] ?? (Math.floor((index * size) / members.length) + size) % size
}

/** Hashes a key. On a ring with custom IDs, a key that is a number is its own ID. */
export const getKeyRingPoint = ({ size, ids }: ChordRing, key: string): number =>
  (ids && /^\d{1,10}$/.test(key) ? Number(key) : hashId(key) >>> 0) % size

/** Returns whether `point` ∈ (from, to] on the ring. If `from === to`, the interval is the whole ring. */
export const isInHalfOpenRingInterval = (point: number, from: number, to: number): boolean =>
  from < to ? from < point && point <= to : from < point || point <= to

/** Returns whether `point` ∈ (from, to) on the ring. */
export const isInOpenRingInterval = (point: number, from: number, to: number): boolean =>
  point !== to && isInHalfOpenRingInterval(point, from, to)

/** Returns the Chord paper's `finger[i].start`: the point 2^`finger` clockwise from `from`. */
export const getFingerStart = ({ size }: ChordRing, from: number, finger: number): number =>
  (from + powerOfTwo(finger)) % size
