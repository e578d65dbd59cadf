import type { EngineEffect, HandledNodeEvent, Micros, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { getBroadcastMessageId, type BroadcastMessage } from './definitions.ts'

/** The broadcasts, receipts, deliveries and crashes of a run. It never reads the nodes' vectors, clocks or queues. */
export interface BroadcastHistory {
  /** The nodes that have never crashed. */
  readonly correct: readonly NodeId[]
  readonly broadcasts: readonly RecordedBroadcast[]
  /** The ids of the messages that each node has delivered, in order. */
  readonly delivered: Readonly<Record<NodeId, readonly string[]>>
  readonly received: Readonly<Record<NodeId, readonly string[]>>
}

export interface RecordedBroadcast {
  /** The message's id and text. The id alone is not enough, because a node that has lost its disk reuses ids. */
  readonly id: string
  readonly origin: NodeId
  readonly text: string
  readonly at: Micros
  /** The messages that the origin had delivered before this broadcast. */
  readonly seen: readonly string[]
}

export interface RecordedBroadcastDelivery {
  readonly node: NodeId
  readonly id: string
  readonly text: string
  /** The history just before the delivery. */
  readonly history: BroadcastHistory
}

export const createBroadcastHistory = (nodes: readonly NodeState[]): BroadcastHistory => ({
  correct: nodes.map(({ id }) => id),
  broadcasts: [],
  delivered: {},
  received: {},
})

const append = (lists: BroadcastHistory['delivered'], node: NodeId, id: string) => ({
  ...lists,
  [node]: [...(lists[node] ?? []), id],
})

/** Returns the history after one step, and the deliveries in that step. */
export function updateBroadcastHistory(
  previous: BroadcastHistory,
  { type, node, at, message }: HandledNodeEvent,
  effects: readonly EngineEffect[] = [],
): { readonly history: BroadcastHistory; readonly deliveries: readonly RecordedBroadcastDelivery[] } {
  let history = previous
  const deliveries: RecordedBroadcastDelivery[] = []
  const receive = (id: string) => {
    if (!history.received[node]?.includes(id)) history = { ...history, received: append(history.received, node, id) }
  }
  if (type === 'crash' || type === 'wipe')
    history = { ...history, correct: history.correct.filter((id) => id !== node) }
  const arrived = message as BroadcastMessage | undefined
  if (arrived?.type === 'data') receive(`${getBroadcastMessageId(arrived)} ${arrived.text}`)
  for (const effect of effects) {
    if (effect.type !== 'note') continue
    const { note, values } = effect.params
    const text = String(values?.['text'])
    const id = `${values?.['id']} ${text}`
    if (note === 'broadcasts') {
      const broadcast = { id, origin: node, text, at, seen: history.delivered[node] ?? [] }
      history = { ...history, broadcasts: [...history.broadcasts, broadcast] }
      receive(id)
    } else if (note.startsWith('delivers')) {
      deliveries.push({ node, id, text, history })
      history = { ...history, delivered: append(history.delivered, node, id) }
    }
  }
  return { history, deliveries }
}

export const findRecordedBroadcast = ({ broadcasts }: BroadcastHistory, id: string): RecordedBroadcast | undefined =>
  broadcasts.findLast((broadcast) => broadcast.id === id)

export const hasDeliveredBroadcast = ({ delivered }: BroadcastHistory, node: NodeId, id: string): boolean =>
  delivered[node]?.includes(id) ?? false

/** Returns the correct nodes that have not delivered a message. */
export const getNodesMissingBroadcast = (history: BroadcastHistory, id: string): readonly NodeId[] =>
  history.correct.filter((node) => !hasDeliveredBroadcast(history, node, id))
