import type { Invariant, Metric, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { serverOnlyInvariant, serverOnlyMetric } from '../../../core/protocol-kit/define-protocol.ts'
import { conditionalInvariant } from '../../../core/protocol-kit/conditional-invariant.ts'
import { isStuck } from './rules/searching.ts'
import { stepsOf } from './definitions.ts'
import type { Peer, Search } from './definitions.ts'

/** Everybody whom somebody has ever missed. */
type Missed = readonly NodeId[]

function withSilent(missed: Missed, { context }: NodeState<Peer>): Missed {
  const fresh = context.silent.flatMap(({ id }) => (missed.includes(id) ? [] : [id]))
  return fresh.length === 0 ? missed : [...missed, ...fresh]
}

const foundIn = (before: NodeState<Peer>, after: NodeState<Peer>): Search | null =>
  after.context.found === before.context.found ? null : after.context.found

/** §4.3: log₂, rounded up. Of peers at equal distances each step leaves less than half the way. */
const stepsAmong = (peers: number): number => 32 - Math.clz32(peers - 1)

const halvesTheWay: Invariant<Missed, Peer> = {
  id: 'halves-the-way',
  title: 'While all peers answer, each step of a search halves the way',
  start: () => [],
  step(before, _event, last, peer) {
    const h = withSilent(before, peer)
    const found = foundIn(last, peer)
    const { members } = peer.context
    // A restarted peer does not know its predecessor yet. Its search for one of its own keys goes round the ring, which takes one more step.
    const most = stepsAmong(members.length) + (found?.way[0] === peer.id ? 1 : 0)
    if (h.length > 0 || !found || stepsOf(found) <= most) return { state: h }
    const why = `It took ${stepsOf(found)} steps to find ${peer.id}; among ${members.length} peers ${most} ${most === 1 ? 'is' : 'are'} enough.`
    return { state: h, violation: { why, nodes: [peer.id] } }
  },
}

/** §5.2. Of two peers, one is alone without the other. */
const oneDeathPartsNobody: Invariant<Missed, Peer> = {
  id: 'one-death-parts-nobody',
  title: 'If one peer falls silent, all others still know who follows them',
  start: () => [],
  step(before, _event, _last, peer) {
    const h = withSilent(before, peer)
    const { context, id } = peer
    if (h === before || h.length > 1 || context.members.length < 3 || !isStuck(context)) return { state: h }
    const why = `${h.join()} did not answer, and ${id} knew nobody else that followed it.`
    return { state: h, violation: { why, nodes: [id, ...h] } }
  },
}

const halvesWhileAllAnswer = conditionalInvariant(
  halvesTheWay,
  ([silent]) =>
    silent === undefined ? 'No search has ended yet.' : `${silent} fell silent before any search had ended.`,
  (missed, _event, last, peer) => missed.length === 0 && foundIn(last, peer) !== null,
)

const partsNobodyIfOneDies = conditionalInvariant(
  oneDeathPartsNobody,
  ([silent]) => (silent === undefined ? 'No peer has missed another one.' : 'Several fell silent at once.'),
  (missed) => missed.length === 1,
)

export const invariants = [serverOnlyInvariant(halvesWhileAllAnswer), serverOnlyInvariant(partsNobodyIfOneDies)]

interface Sum {
  readonly searches: number
  readonly steps: number
}

const stepsOnAverage: Metric<Sum, Peer> = {
  id: 'meanSteps',
  title: 'Steps to find a key, on average',
  unit: 'steps',
  start: () => ({ searches: 0, steps: 0 }),
  step(h, _event, before, after) {
    const found = foundIn(before, after)
    return found ? { searches: h.searches + 1, steps: h.steps + stepsOf(found) } : h
  },
  value: ({ searches, steps }) => (searches === 0 ? null : Math.round((10 * steps) / searches) / 10),
}

/** Of whoever knows most. */
const peersKnown: Metric<number, Peer> = {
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
  step: (h) => h,
  value: (h) => h,
}

export const measures = [serverOnlyMetric(stepsOnAverage), serverOnlyMetric(peersKnown)]
