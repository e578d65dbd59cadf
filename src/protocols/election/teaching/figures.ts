import {
  createEventIndex,
  getDrawnServerIds,
  groupBy,
  isNote,
  type CardCell,
  type CardsFigure,
  type FigureInput,
  type Hop,
  type NodeId,
  type NodeState,
  type TraceEventOf,
} from '#kit'
import type { State } from '../protocol.ts'
import type { NoteName, RingMessage } from '../spec.ts'

type Transfer = TraceEventOf<'send' | 'deliver'> & { readonly message: RingMessage }

/** Enough for the worst case on a ring of 64 nodes. */
const MAX_EVENTS = 5000

const listRingEvents = createEventIndex((event): event is Transfer | TraceEventOf<'note'> =>
  event.kind === 'note'
    ? isNote<NoteName>(event, 'startsRing', 'restartsRing')
    : (event.kind === 'send' || event.kind === 'deliver') &&
      (event.message.type === 'election' || event.message.type === 'elected') &&
      'id' in event.message,
)

/** Returns the sends and deliveries of ELECTION messages in the latest election. */
function listTransfers(input: FigureInput): readonly Transfer[] {
  const events = listRingEvents(input, MAX_EVENTS)
  const lastStart = events.findLastIndex(({ kind }) => kind === 'note')
  const previousEnd = events.findLastIndex(
    (event, i) => i < lastStart && event.kind !== 'note' && event.message.type === 'elected',
  )
  return events
    .slice(previousEnd + 1)
    .flatMap((event) => (event.kind !== 'note' && event.message.type === 'election' ? event : []))
}

/** Returns true if the hops lead from an owner of the id back to that owner, and pass no other one. */
function isRoundTrip(hops: readonly Hop[], owners: readonly NodeId[]): boolean {
  const follow = (node: NodeId, left: number): NodeId | undefined => {
    const next = left > 0 ? hops.find(({ from }) => from === node)?.to : undefined
    return next === undefined || owners.includes(next) ? next : follow(next, left - 1)
  }
  return owners.some((owner) => follow(owner, hops.length) === owner)
}

/** Shows how far each id has traveled around the ring, and which ids went no further. */
function getCardsFigure(input: FigureInput): CardsFigure {
  const servers = input.servers as readonly NodeState<State>[]
  const { inFlight, nodes } = input.world
  const pending = [...inFlight.map(({ message }) => message), ...nodes.flatMap(({ inbox }) => inbox)] as RingMessage[]
  const journeys = [...groupBy(listTransfers(input), ({ message }) => message.id)]
    .toSorted(([a], [b]) => b - a)
    .map(([id, transfers]) => {
      const arrivals = transfers.flatMap(({ kind, messageId: { from, to } }) =>
        kind === 'deliver' ? { from, to } : [],
      )
      const hops = [...new Map(arrivals.map((hop) => [hop.from, hop])).values()]
      // Without unique ids, there can be two.
      const owners = servers.flatMap((server) => (server.context.id === id ? server.id : []))
      const hasReturned = arrivals.some(({ to }) => owners.includes(to))
      const isPending = pending.some((message) => message.type === 'election' && message.id === id)
      const hasStopped = transfers.at(-1)?.kind === 'deliver' && !isPending
      const style: CardCell['style'] = hasReturned ? 'confirmed' : hasStopped ? 'out' : undefined
      return { text: String(id), style, hops, isComplete: isRoundTrip(hops, owners) }
    })
  const winner = journeys.find(({ style }) => style === 'confirmed')
  return {
    shape: 'ring',
    servers: getDrawnServerIds(input),
    trips: journeys.map(({ text, hops }) => ({ text, hops })),
    summary: [
      {
        title: 'Ids in the election',
        cells: journeys.map(({ text, style }) => ({ text, style })),
        empty: 'none',
        note: winner ? `${winner.text} went ${winner.isComplete ? 'all' : 'part of'} the way round` : '',
      },
    ],
  }
}

export const figures = { cards: getCardsFigure }
