import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { getFingerStart, isInHalfOpenRingInterval, getPeerRingPoint, parseChordRing } from './identifier-ring.ts'
import type { ChordConfig, ChordNodeState } from './definitions.ts'

/** Creates a peer whose routing table describes the full ring, as if no peer had failed. */
export function initChordNode({ self, members, config }: NodeBootInfo<ChordConfig>): ChordNodeState {
  const previous = members.at(members.indexOf(self) - 1)
  return {
    self,
    members,
    ...buildRoutingTable(self, members, config),
    predecessor: previous === undefined || previous === self ? null : { id: previous, lastContactAt: 0 },
    nextFinger: 0,
    pending: [],
    nextRpcId: 0,
    suspected: [],
    lastLookup: null,
  }
}

function buildRoutingTable(self: NodeId, members: readonly NodeId[], config: ChordConfig) {
  const ring = parseChordRing(config.ring)
  const selfIndex = members.indexOf(self)
  const others = [...members.slice(selfIndex + 1), ...members.slice(0, selfIndex)]
  const selfPoint = getPeerRingPoint(ring, members, self)
  const findSuccessor = (point: number): NodeId =>
    others.find((other) => isInHalfOpenRingInterval(point, selfPoint, getPeerRingPoint(ring, members, other))) ?? self
  const fingers = Array.from({ length: ring.bits }, (_, finger) =>
    findSuccessor(getFingerStart(ring, selfPoint, finger)),
  )
  return {
    ring,
    rules: config.rules,
    successors: others.slice(0, getSuccessorListLength(config)),
    fingers: config.rules.fingers ? fingers : [],
  }
}

/** Rebuilds the peer's routing table if a safety rule was switched on or off since it was built. */
export function rebuildChordRoutesOnRuleChange(peer: ChordNodeState, config: ChordConfig): ChordNodeState {
  const { self, members, rules } = peer
  const isSame =
    rules.fingers === config.rules.fingers && rules['several-successors'] === config.rules['several-successors']
  return isSame ? peer : { ...peer, ...buildRoutingTable(self, members, config) }
}

/** Returns the distinct other peers in a peer's successor list and finger table. */
export const getKnownChordPeers = ({ self, successors, fingers }: ChordNodeState): readonly NodeId[] =>
  [...new Set([...successors, ...fingers])].filter((id) => id !== self)

export const getSuccessorListLength = ({ rules, successors }: ChordConfig): number =>
  rules['several-successors'] ? successors : 1
