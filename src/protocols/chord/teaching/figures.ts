import {
  countWithNoun,
  type FigureInput,
  type Headline,
  type NodeId,
  type NodeState,
  type RingArrow,
  type RingData,
} from '#kit'
import { clockwiseDistance, getFingerStart, getId, getOwnId } from '../identifier-ring.ts'
import { getLiveSuccessor, isUnsuspected, meanHops, type LookupProgress, type State } from '../protocol.ts'

type Peer = NodeState<State>

/** Shows the peers at their IDs, the latest lookup, one peer's fingers, and the pointers that are not right yet. */
function ring({ servers, selected, nameOf, getReducerState }: FigureInput): RingData {
  // A newcomer whose ID is taken stays outside.
  const peers = (servers as readonly Peer[])
    .filter(({ leaf }) => leaf.path !== 'rejected')
    .toSorted((a, b) => getOwnId(a.context) - getOwnId(b.context))
  const known = peers[0]?.context
  if (!known) return { headline: { text: 'No peers', notes: [] }, nodes: [] }
  const toTurns = (node: NodeId) => getId(known, node) / known.ring.size
  const running = peers.filter(({ up }) => up !== 'down')
  const joined = running.filter(({ context }) => context.hasJoined)

  const lookup = getReducerState(meanHops).latest
  const hops = lookup ? listHops(known, lookup) : []
  const current = lookup?.outcome === 'open' ? lookup.way.at(-2) : lookup?.way[0]
  const shown = running.find(({ id }) => id === selected) ?? running.find(({ id }) => id === (current ?? id))
  const pointers = listPointers(joined)
  // The pointers need the room, unless the user asks for a peer's fingers.
  const fingers = shown && (pointers.length === 0 || shown.id === selected) ? listFingers(shown.context) : []
  const unused = fingers.filter(({ from, to }) => hops.every((hop) => hop.from !== from || hop.to !== to))

  const ownerIndex = Math.max(
    0,
    joined.findIndex(({ context }) => getOwnId(context) >= (lookup?.point ?? 0)),
  )
  const previous = joined.at(ownerIndex - 1)
  const owner = joined[ownerIndex]
  const wrongCount = pointers.filter(({ isPending }) => isPending).length
  const { text, notes } = summarizeLookup(lookup, hops, peers.length)
  return {
    headline: {
      text,
      notes: [
        ...notes,
        ...(lookup && owner ? [describeOwner(lookup, owner.id, nameOf)] : []),
        ...(wrongCount > 0 ? [`${countWithNoun(wrongCount, 'pointer is', 'pointers are')} wrong.`] : []),
        ...(shown && unused.length > 0 ? [`Gray: ${nameOf(shown.id)}’s fingers.`] : []),
      ],
    },
    nodes: peers.map(({ id }) => ({ node: id, at: toTurns(id) })),
    target: lookup && {
      name: `key ${lookup.point}`,
      at: lookup.point / known.ring.size,
      arc: previous && owner && [toTurns(previous.id), toTurns(owner.id)],
    },
    arrows: [...hops, ...pointers, ...unused],
  }
}

export const figures = { ring }

function summarizeLookup(lookup: LookupProgress | undefined, hops: readonly RingArrow[], peers: number): Headline {
  if (!lookup) return { text: countWithNoun(peers, 'peer'), notes: [] }
  const status = { open: 'so far for', ok: 'to look up', failed: 'and no route to' }[lookup.outcome]
  const count = hops.filter(({ isPending }) => !isPending).length
  return { text: countWithNoun(count, 'hop'), notes: [`${status} key ${lookup.point}.`] }
}

/** A lookup can end at the wrong peer, and the key's successor can change after it has ended. */
function describeOwner({ way, outcome }: LookupProgress, owner: NodeId, nameOf: FigureInput['nameOf']): string {
  const end = way.at(-1) ?? owner
  return outcome === 'ok' && end !== owner
    ? `The lookup ended at ${nameOf(end)}, but the successor is now ${nameOf(owner)}.`
    : `Its successor is ${nameOf(owner)}.`
}

function listHops(known: State, { way, outcome }: LookupProgress): readonly RingArrow[] {
  return way.slice(1).map((to, i) => {
    const from = way[i] ?? to
    const label = `+${clockwiseDistance(known.ring, getId(known, from), getId(known, to))}`
    return { from, to, label, as: 'hop', isPending: outcome === 'open' && i === way.length - 2 }
  })
}

/** Lists one arrow for each peer in the finger table, with the distances at which its entries start. */
function listFingers(peer: State): readonly RingArrow[] {
  const { self, fingers } = peer
  return [...new Set(fingers)]
    .filter((to) => to !== self && isUnsuspected(peer, to))
    .map((to) => {
      const starts = [fingers.indexOf(to), fingers.lastIndexOf(to)].map((i) => `+${getFingerStart(peer.ring, 0, i)}`)
      return { from: self, to, label: [...new Set(starts)].join(' … '), as: 'finger' }
    })
}

/** Lists the pointers that do not name the next running peer, and the other pointers of the peers that these miss. */
function listPointers(peers: readonly Peer[]): readonly RingArrow[] {
  const pointers = peers.flatMap(({ id, context }, i) =>
    [
      { as: 'successor' as const, to: getLiveSuccessor(context), right: peers[(i + 1) % peers.length]?.id },
      { as: 'predecessor' as const, to: context.predecessor?.id, right: peers.at(i - 1)?.id },
    ].map(({ as, to, right }) => ({ from: id, to, right, as, isPending: to !== right })),
  )
  const missed = new Set(pointers.flatMap(({ to, right, isPending }) => (isPending && to !== undefined ? right : [])))
  const isMissedNewcomer = (node: NodeId) => missed.has(node) && !peers[0]?.context.members.includes(node)
  return pointers.flatMap(({ from, to, as, isPending }) =>
    to !== undefined && (isPending || isMissedNewcomer(from) || isMissedNewcomer(to))
      ? { from, to, as, isPending, label: as }
      : [],
  )
}
