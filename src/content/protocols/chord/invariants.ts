import type { Invariant, Metric, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { serverOnlyInvariant, serverOnlyMetric } from '../../../core/protocol-kit/define-protocol.ts'
import { conditionalInvariant } from '../../../core/protocol-kit/conditional-invariant.ts'
import { hasLostAllSuccessors } from './rules/lookup.ts'
import { countLookupHops } from './definitions.ts'
import type { ChordNodeState, ChordLookup } from './definitions.ts'

/** All peers that any peer has suspected so far. */
type Suspects = readonly NodeId[]

function addSuspects(suspects: Suspects, { context }: NodeState<ChordNodeState>): Suspects {
  const added = context.suspected.flatMap(({ id }) => (suspects.includes(id) ? [] : [id]))
  return added.length === 0 ? suspects : [...suspects, ...added]
}

const getFinishedLookup = (before: NodeState<ChordNodeState>, after: NodeState<ChordNodeState>): ChordLookup | null =>
  after.context.lastLookup === before.context.lastLookup ? null : after.context.lastLookup

/** §4.3: returns ⌈log₂ peers⌉. With evenly spaced peers, each hop at least halves the remaining distance. */
const getMaxHops = (peers: number): number => 32 - Math.clz32(peers - 1)

const logarithmicHops: Invariant<Suspects, ChordNodeState> = {
  id: 'halves-the-way',
  title: 'While all peers answer, each step of a search halves the way',
  start: () => [],
  step(suspects, _event, last, peer) {
    const state = addSuspects(suspects, peer)
    const lookup = getFinishedLookup(last, peer)
    const { members } = peer.context
    // A restarted peer has no predecessor yet, so a lookup of its own key circles the ring and takes one extra hop.
    const maxHops = getMaxHops(members.length) + (lookup?.way[0] === peer.id ? 1 : 0)
    if (state.length > 0 || !lookup || countLookupHops(lookup) <= maxHops) return { state }
    const why = `It took ${countLookupHops(lookup)} steps to find ${peer.id}; among ${members.length} peers ${maxHops} ${maxHops === 1 ? 'is' : 'are'} enough.`
    return { state, violation: { why, nodes: [peer.id] } }
  },
}

/** The successor-list invariant (§5.2). Needs three or more peers: with two, one failure leaves no successor. */
const survivesOneFailure: Invariant<Suspects, ChordNodeState> = {
  id: 'one-death-parts-nobody',
  title: 'If one peer falls silent, all others still know who follows them',
  start: () => [],
  step(suspects, _event, _last, peer) {
    const state = addSuspects(suspects, peer)
    const { context, id } = peer
    if (state === suspects || state.length > 1 || context.members.length < 3 || !hasLostAllSuccessors(context))
      return { state }
    const why = `${state.join()} did not answer, and ${id} knew nobody else that followed it.`
    return { state, violation: { why, nodes: [id, ...state] } }
  },
}

const conditionalHops = conditionalInvariant(
  logarithmicHops,
  ([suspect]) =>
    suspect === undefined ? 'No search has ended yet.' : `${suspect} fell silent before any search had ended.`,
  (suspects, _event, last, peer) => suspects.length === 0 && getFinishedLookup(last, peer) !== null,
)

const conditionalSurvival = conditionalInvariant(
  survivesOneFailure,
  ([suspect]) => (suspect === undefined ? 'No peer has missed another one.' : 'Several fell silent at once.'),
  (suspects) => suspects.length === 1,
)

export const invariants = [serverOnlyInvariant(conditionalHops), serverOnlyInvariant(conditionalSurvival)]

interface HopTotals {
  readonly lookups: number
  readonly hops: number
}

const meanHops: Metric<HopTotals, ChordNodeState> = {
  id: 'meanSteps',
  title: 'Steps to find a key, on average',
  unit: 'steps',
  start: () => ({ lookups: 0, hops: 0 }),
  step(state, _event, before, after) {
    const lookup = getFinishedLookup(before, after)
    return lookup ? { lookups: state.lookups + 1, hops: state.hops + countLookupHops(lookup) } : state
  },
  value: ({ lookups, hops }) => (lookups === 0 ? null : Math.round((10 * hops) / lookups) / 10),
}

const maxKnownPeers: Metric<number, ChordNodeState> = {
  id: 'peersKnown',
  title: 'Peers that one peer knows, at most',
  unit: 'peers',
  start: (peers) =>
    Math.max(
      ...peers.map(({ context: { self, successors, fingers } }) => {
        const known = new Set([...successors, ...fingers])
        known.delete(self)
        return known.size
      }),
    ),
  step: (state) => state,
  value: (state) => state,
}

export const metrics = [serverOnlyMetric(meanHops), serverOnlyMetric(maxKnownPeers)]
