import type { NodeId } from '../../../core/engine/protocol.ts'
import { hashId } from '../../../core/engine/random.ts'

/** §4.2: identifiers are points on a circle, modulo 2^m. Peers and keys have one each. */
export const BITS = 6
const POINTS = 1 << BITS

/** Clockwise from one point to another. */
export const distance = (from: number, to: number): number => (to - from + POINTS) % POINTS

/** In the paper a hash of the peer's address: here they stand at equal distances, in the order of the scenario. */
export const pointOf = (members: readonly NodeId[], peer: NodeId): number =>
  Math.floor((members.indexOf(peer) * POINTS) / members.length)

export const pointOfKey = (key: string): number => (hashId(key) >>> 0) % POINTS

/** `point` ∈ (from, to]: the whole circle where these are the same. */
export const isUpTo = (point: number, from: number, to: number): boolean =>
  distance(from, point) !== 0 ? distance(from, point) <= (distance(from, to) || POINTS) : from === to

/** `point` ∈ (from, to). */
export const isBetween = (point: number, from: number, to: number): boolean => point !== to && isUpTo(point, from, to)

/** Where the finger with that number should point: 1, 2, 4, … points further on. */
export const fingerPoint = (from: number, finger: number): number => (from + (1 << finger)) % POINTS
