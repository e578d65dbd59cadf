import type { ChordNodeState } from '../definitions.ts'
import { hasLostAllSuccessors } from './lookup.ts'

/** Returns true if the peer has forwarded a client's or another peer's lookup, and the next hop has not acknowledged it. */
export const isRoutingLookup = ({ self, pending }: ChordNodeState): boolean =>
  pending.some(({ lookup }) => lookup !== null && lookup.asker !== self)

export const isStabilizing = ({ pending }: ChordNodeState): boolean => pending.some(({ lookup }) => lookup === null)

export const isFixingFinger = ({ self, pending }: ChordNodeState): boolean =>
  pending.some(({ lookup }) => lookup?.asker === self)

export const hasNoUnackedLookup = (peer: ChordNodeState): boolean => !isRoutingLookup(peer)
export const isStabilizeCallDone = (peer: ChordNodeState): boolean => !isStabilizing(peer)
export const hasNoFingerLookup = (peer: ChordNodeState): boolean => !isFixingFinger(peer)
export const hasLiveSuccessor = (peer: ChordNodeState): boolean => !hasLostAllSuccessors(peer)
