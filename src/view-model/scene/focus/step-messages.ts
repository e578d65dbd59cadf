import type { Micros, NodeId, Protocol } from '#core/engine/protocol.ts'
import type { TraceEvent, TraceEventOf } from '#core/engine/trace.ts'
import { groupBy, partitionPoint } from '#lib/lists.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { getMessageLabel } from '../protocol-view-cache.ts'

export type Send = TraceEventOf<'send'>

export const getSends = (ids: readonly number[], trace: readonly TraceEvent[]): readonly Send[] =>
  ids.map((id) => trace[id]).filter((event) => event?.kind === 'send')

/** Returns the sends of the engine step that starts with `first`, by type. */
const groupStepSends = memoizeWeak((first: TraceEvent, trace: readonly TraceEvent[]) => {
  const sends: Send[] = []
  for (let event = trace[first.id]; event?.step === first.step; event = trace[event.id + 1]) {
    if (event.kind === 'send') sends.push(event)
  }
  return groupBy(sends, ({ messageId }) => messageId.type)
})

/** Returns `send` and the messages of its type that were sent together with it. */
export function listSiblings(send: Send, trace: readonly TraceEvent[]): readonly Send[] {
  const first = trace[partitionPoint(trace, ({ step }) => step < send.step)] ?? send
  return groupStepSends(first, trace).get(send.messageId.type) ?? [send]
}

/** Adds the other messages of each bundle, because the graph draws only one of them. */
export function withBundles(sends: readonly Send[], trace: readonly TraceEvent[], protocol: Protocol): readonly Send[] {
  const listBundle = (send: Send) =>
    getMessageLabel(protocol, send.message).bundleName === undefined
      ? [send]
      : listSiblings(send, trace).filter(({ messageId }) => messageId.to === send.messageId.to)
  return [...new Set(sends.flatMap(listBundle))]
}

interface LabelContext {
  readonly stepAt: Micros
  readonly rivals: ReadonlyMap<number, { readonly node: NodeId; readonly rank: number }>
  readonly trace: readonly TraceEvent[]
  readonly protocol: Protocol
}

/** More labels at once cannot be read in the time of a flight. */
const MAX_LABELS = 4
const MAX_LABELS_PER_TYPE = 2

/** Picks the messages that carry a label for their whole flight. At any time, each kind in flight has at most one. */
export function pickLabeledSends(sends: readonly Send[], context: LabelContext): ReadonlySet<number> {
  const { stepAt, rivals, trace, protocol } = context
  const lost = findLostSends(sends, trace)
  const isLost = ({ id }: Send) => lost.has(id)
  // The label of its broadcast has arrived with another message, and must not jump to this one.
  const isLeftOver = (send: Send) => isLost(send) && send.at < stepAt && !listSiblings(send, trace).every(isLost)

  const getType = ({ id, messageId }: Send) => `${rivals.get(id)?.rank} ${messageId.type}`
  const getText = ({ message }: Send) => {
    const { text, bundleName = text } = getMessageLabel(protocol, message)
    return bundleName
  }
  const hasRoom = (send: Send, labeled: readonly Send[]): boolean => {
    const concurrent = labeled.filter((other) => other.at < send.arrivesAt && send.at < other.arrivesAt)
    const sameType = concurrent.filter((other) => getType(other) === getType(send))
    if (concurrent.length >= MAX_LABELS || sameType.length >= MAX_LABELS_PER_TYPE) return false
    return sameType.every((other) => getText(other) !== getText(send))
  }

  const rivalNodes = new Set([...rivals.values()].map(({ node }) => node))
  // The labels of two rivals would meet on the link between them.
  const isBetweenRivals = ({ messageId: { from, to } }: Send) => rivalNodes.has(from) && rivalNodes.has(to)
  const getDrawback = (send: Send) => (isLost(send) ? 2 : Number(isBetweenRivals(send)))
  const bestFirst = sends
    .filter((send) => !isLeftOver(send))
    .toSorted((a, b) => getDrawback(a) - getDrawback(b) || a.at - b.at || b.arrivesAt - a.arrivesAt)
  const labeled: Send[] = []
  for (const send of bestFirst) if (hasRoom(send, labeled)) labeled.push(send)
  return new Set(labeled.map(({ id }) => id))
}

/** Returns the ids of the messages that end undelivered while any of `sends` or their siblings is in flight. */
function findLostSends(sends: readonly Send[], trace: readonly TraceEvent[]): ReadonlySet<number> {
  const all = [...new Set(sends.map((send) => listSiblings(send, trace)))].flat()
  const lastArrival = Math.max(...all.map(({ arrivesAt }) => arrivesAt))
  const end = partitionPoint(trace, ({ at }) => at <= lastArrival)
  const events = trace.slice(Math.min(...all.map(({ id }) => id)), end)
  return new Set(events.flatMap((event) => (event.kind === 'undelivered' ? event.send : [])))
}
