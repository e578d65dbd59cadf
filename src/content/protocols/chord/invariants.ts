import type { Invariant, Metric, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { serverOnlyInvariant, serverOnlyMetric } from '../../../core/protocol-kit/define-protocol.ts'
import { conditionalInvariant } from '../../../core/protocol-kit/conditional-invariant.ts'
import { hasLostAllSuccessors } from './rules/lookup.ts'
import { getKnownChordPeers } from './init-routing-table.ts'
import { countLookupHops, type ChordNodeState, type ChordLookup } from './definitions.ts'

/** All peers that any other peer has suspected of failure so far. */
type Suspects = readonly NodeId[]

function addSuspects(suspects: Suspects, { context }: NodeState<ChordNodeState>): Suspects {
  const added = context.suspected.flatMap(({ id }) => (suspects.includes(id) ? [] : [id]))
  return added.length === 0 ? suspects : [...suspects, ...added]
}

const getFinishedLookup = (before: NodeState<ChordNodeState>, after: NodeState<ChordNodeState>): ChordLookup | null =>
  after.context.lastLookup === before.context.lastLookup ? null : after.context.lastLookup

/**
 * Returns the most hops that a lookup should take: ⌈log₂ peers⌉, as each hop halves the distance (§4.3). Custom IDs can
 * be clustered, so a lookup can then take one hop per bit to reach the key's predecessor.
 */
const getMaxHops = ({ members, ring }: ChordNodeState): number =>
  ring.ids ? ring.bits + 1 : 32 - Math.clz32(members.length - 1)

const logarithmicHops: Invariant<Suspects, ChordNodeState> = {
  id: 'halves-the-way',
  title: 'Logarithmic lookups: if all N peers respond, a lookup takes O(log N) hops',
  start: () => [],
  step(suspects, _event, last, peer) {
    const state = addSuspects(suspects, peer)
    const lookup = getFinishedLookup(last, peer)
    const { members } = peer.context
    // A restarted peer has no predecessor yet, so a lookup of its own key circles the ring and takes one extra hop.
    const maxHops = getMaxHops(peer.context) + (lookup?.way[0] === peer.id ? 1 : 0)
    if (state.length > 0 || !lookup || countLookupHops(lookup) <= maxHops) return { state }
    const why = `Finding ${peer.id} took ${countLookupHops(lookup)} hops. With ${members.length} peers, it should take at most ${maxHops}.`
    return { state, violation: { why, nodes: [peer.id] } }
  },
}

/** Checks that one failure never leaves a peer without a successor (§5.2). Needs three or more peers. */
const survivesOneFailure: Invariant<Suspects, ChordNodeState> = {
  id: 'one-death-parts-nobody',
  title: 'Ring connectivity: if one peer stops responding, every other peer still knows a successor',
  start: () => [],
  step(suspects, _event, _last, peer) {
    const state = addSuspects(suspects, peer)
    const { context, id } = peer
    if (state === suspects || state.length > 1 || context.members.length < 3 || !hasLostAllSuccessors(context))
      return { state }
    const why = `${state.join()} did not respond, and ${id} knew no other successor.`
    return { state, violation: { why, nodes: [id, ...state] } }
  },
}

const conditionalHops = conditionalInvariant(
  logarithmicHops,
  ([suspect]) =>
    suspect === undefined
      ? 'No lookup has finished yet.'
      : `${suspect} stopped responding before any lookup had finished.`,
  (suspects, _event, last, peer) => suspects.length === 0 && getFinishedLookup(last, peer) !== null,
)

const conditionalSurvival = conditionalInvariant(
  survivesOneFailure,
  ([suspect]) =>
    suspect === undefined
      ? 'No peer has been suspected of failure.'
      : 'Several peers stopped responding at the same time.',
  (suspects) => suspects.length === 1,
)

export const chordInvariants = [serverOnlyInvariant(conditionalHops), serverOnlyInvariant(conditionalSurvival)]

const meanHops: Metric<{ readonly lookups: number; readonly hops: number }, ChordNodeState> = {
  id: 'meanSteps',
  title: 'Mean hops per lookup',
  unit: 'hops',
  start: () => ({ lookups: 0, hops: 0 }),
  step(state, _event, before, after) {
    const lookup = getFinishedLookup(before, after)
    return lookup ? { lookups: state.lookups + 1, hops: state.hops + countLookupHops(lookup) } : state
  },
  value: ({ lookups, hops }) => (lookups === 0 ? null : Math.round((10 * hops) / lookups) / 10),
}

const maxKnownPeers: Metric<number, ChordNodeState> = {
  id: 'peersKnown',
  title: 'Maximum routing table size (peers)',
  unit: 'peers',
  start: (peers) => Math.max(...peers.map(({ context }) => getKnownChordPeers(context).length)),
  step: (state) => state,
  value: (state) => state,
}

export const chordMetrics = [serverOnlyMetric(meanHops), serverOnlyMetric(maxKnownPeers)]
