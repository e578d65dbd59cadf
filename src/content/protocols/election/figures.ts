import type { NodeState } from '../../../core/engine/protocol.ts'
import type { CardCell, CardsFigure } from '../../../core/engine/protocol/figures/cards.ts'
import type { TraceEventOf } from '../../../core/engine/trace.ts'
import type { FigureInput } from '../../../core/engine/world.ts'
import { getServerIds } from '../../../core/protocol-kit/cards.ts'
import { createEventIndex } from '../../../core/protocol-kit/event-index.ts'
import { groupBy } from '../../../lib/lists.ts'
import type { State } from './protocol.ts'
import type { RingMessage } from './spec.ts'

type Transfer = TraceEventOf<'send' | 'deliver'> & { readonly message: RingMessage }

const listRingEvents = createEventIndex((event): event is Transfer | TraceEventOf<'note'> =>
  event.kind === 'note'
    ? event.note === 'startsRing'
    : (event.kind === 'send' || event.kind === 'deliver') &&
      (event.message.type === 'election' || event.message.type === 'elected') &&
      'id' in event.message,
)

/** Returns the sends and deliveries of ELECTION messages in the latest election. */
function listTransfers(input: FigureInput): readonly Transfer[] {
  const events = listRingEvents(input, 400)
  const lastStart = events.findLastIndex(({ kind }) => kind === 'note')
  const previousEnd = events.findLastIndex(
    (event, i) => i < lastStart && event.kind !== 'note' && event.message.type === 'elected',
  )
  return events
    .slice(previousEnd + 1)
    .flatMap((event) => (event.kind !== 'note' && event.message.type === 'election' ? event : []))
}

/** Shows how far each id has traveled around the ring, and which ids went no further. */
function getCardsFigure(input: FigureInput): CardsFigure {
  const owners = new Map((input.servers as readonly NodeState<State>[]).map(({ id, context }) => [context.id, id]))
  const journeys = [...groupBy(listTransfers(input), ({ message }) => message.id)]
    .toSorted(([a], [b]) => b - a)
    .map(([id, transfers]) => {
      const hops = transfers.flatMap(({ kind, messageId: { from, to } }) => (kind === 'deliver' ? { from, to } : []))
      const hasReturned = hops.some(({ to }) => to === owners.get(id))
      const hasStopped = transfers.length === 2 * hops.length
      const style: CardCell['style'] = hasReturned ? 'confirmed' : hasStopped ? 'out' : undefined
      return { text: String(id), style, hops: [...new Map(hops.map((hop) => [hop.from, hop])).values()] }
    })
  const winner = journeys.find(({ style }) => style === 'confirmed')
  return {
    shape: 'ring',
    servers: getServerIds(input),
    trips: journeys.map(({ text, hops }) => ({ text, hops })),
    summary: [
      {
        title: 'Ids in the election',
        cells: journeys.map(({ text, style }) => ({ text, style })),
        empty: 'none',
        note: winner ? `${winner.text} went all the way round` : '',
      },
    ],
  }
}

export const figures = { cards: getCardsFigure }
