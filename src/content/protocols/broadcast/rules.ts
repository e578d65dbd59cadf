import type { EngineEffect, NodeId, Value } from '../../../core/engine/protocol.ts'
import { omit } from '../../../lib/omit.ts'
import {
  broadcastSpec,
  compareTotalOrderTimestamps,
  formatBroadcastTimestamp,
  formatBroadcastVector,
  formatTotalOrderTimestamp,
  getBroadcastMessageId,
  isBroadcastRuleOff,
} from './definitions.ts'
import type {
  BroadcastConfig,
  BroadcastDataMessage,
  BroadcastEvent,
  BroadcastEventOf as EventOf,
  BroadcastHandlerResult as Result,
  BroadcastNodeState as State,
  HoldBackEntry,
  TotalOrderTimestamp,
} from './definitions.ts'
import { findHoldBackReason } from './delivery-conditions.ts'
import { applyDeliveredBroadcast } from './setup.ts'

/**
 * Every message enters the hold-back queue on its first receipt, and leaves it when the conditions of the selected
 * reliability and order hold. A node handles its own copy of a message in the step that sends it.
 */

const { note, send, sendToOthers } = broadcastSpec

/** A node's updated state and its accumulated effects while it handles one event. */
interface Step {
  readonly patch: State
  readonly effects: readonly EngineEffect[]
}

const begin = (node: State): Step => ({ patch: node, effects: [] })

const update = (step: Step, change: Partial<State>, ...more: readonly EngineEffect[]): Step => ({
  patch: { ...step.patch, ...change },
  effects: [...step.effects, ...more],
})

const createTimestamp = ({ self, members }: State, time: number, config: BroadcastConfig): TotalOrderTimestamp => ({
  time,
  node: config.rules['tie-break'] ? members.indexOf(self) + 1 : 0,
})

const findEntry = ({ queue }: State, id: string) => queue.find((entry) => entry.id === id)

/** Adds or replaces an entry. The queue is sorted by timestamp or priority, and otherwise by arrival. */
function saveEntry(step: Step, entry: HoldBackEntry, ...effects: readonly EngineEffect[]): Step {
  const { queue } = step.patch
  const index = queue.findIndex(({ id }) => id === entry.id)
  const sorted = (index < 0 ? [...queue, entry] : queue.with(index, entry)).toSorted((a, b) =>
    a.stamp && b.stamp ? compareTotalOrderTimestamps(a.stamp, b.stamp) : 0,
  )
  return update(step, { queue: sorted }, ...effects)
}

const ignore = ({ type, from }: { readonly type: string; readonly from: NodeId }): Result => ({
  effects: [note('ignores', { type: type.toUpperCase(), from }, 'routine')],
})

export const usesFifoOrder = ({ order }: State): boolean => order === 'fifo'
export const usesCausalOrder = ({ order }: State): boolean => order === 'causal'
export const usesSequencer = ({ order }: State): boolean => order === 'sequencer'
export const usesLamportTimestamps = ({ order }: State): boolean => order === 'lamport'
export const usesIsis = ({ order }: State): boolean => order === 'isis'

// Broadcasting

const toText = ({ self, members, disk }: State, value: Value | undefined): string =>
  String(value ?? '') || `m${members.indexOf(self) + 1}-${disk.seq + 1}`

function broadcast(step: Step, text: string, config: BroadcastConfig): Step {
  const { patch: node } = step
  const { self, members, order, disk } = node
  const seq = disk.seq + 1
  const counter = node.counter + Number(order === 'lamport')
  const data: BroadcastDataMessage = {
    origin: self,
    seq,
    text,
    ...(order === 'causal' && { vector: node.vector.with(members.indexOf(self), seq) }),
    ...(order === 'lamport' && { stamp: createTimestamp(node, counter, config) }),
  }
  const values = { id: getBroadcastMessageId(data), text, seq }
  const effects = [note('broadcasts', values), ...sendToOthers(node, { type: 'data', ...data })]
  return enqueue(update(step, { disk: { ...disk, seq }, counter }, ...effects), data, self, config)
}

export const isBroadcastReplyCommand = (_node: State, { op }: EventOf<'op'>): boolean => op.op === 'reply'

export const startBroadcast = (node: State, { op, config }: EventOf<'op'>): Result =>
  broadcast(begin(node), toText(node, op.value), config)

/** Broadcasts a reply once the message whose text is the operation's key has been delivered here. */
export function broadcastReplyAfterDelivery(node: State, { op, config }: EventOf<'op'>): Result {
  const [to, text] = [op.key || null, String(op.value ?? '') || 'reply']
  if (node.disk.delivered.some((message) => message.text === to)) return broadcast(begin(node), text, config)
  const waiting = to === null ? note('awaitsAnyMessage', { text }) : note('awaitsMessage', { text, to })
  return update(begin(node), { replies: [...node.replies, { to, text }] }, waiting)
}

// Best-effort, reliable and uniform broadcast (Cachin et al., Algorithms 3.1, 3.3 and 3.5)

export function isNewBroadcastMessage(node: State, { message }: EventOf<'data'>): boolean {
  const id = getBroadcastMessageId(message)
  return !findEntry(node, id) && !node.disk.delivered.some((delivered) => delivered.id === id)
}

export function receiveNewBroadcast(node: State, { from, message, config }: EventOf<'data'>): Result {
  const isRelaying = node.reliability !== 'best-effort' && !isBroadcastRuleOff(config, 'relay')
  const effects = isRelaying ? [note('relays', { text: message.text }), ...sendToOthers(node, message)] : []
  return enqueue({ patch: node, effects }, omit(message, 'type'), from, config)
}

/** In uniform broadcast, a relayed copy is also an acknowledgement. */
export function receiveDuplicateBroadcast(node: State, { from, message, config }: EventOf<'data'>): Result {
  if (isBroadcastRuleOff(config, 'discard-duplicates')) return enqueue(begin(node), omit(message, 'type'), from, config)
  const id = getBroadcastMessageId(message)
  const entry = findEntry(node, id)
  const { text } = message
  if (node.reliability !== 'uniform' || !entry || entry.relayedBy.includes(from)) {
    return { effects: [note('discards', { id, text, from }, 'routine')] }
  }
  const relayedBy = [...entry.relayedBy, from]
  const values = { text, from, count: relayedBy.length, size: node.members.length }
  return saveEntry(begin(node), { ...entry, relayedBy }, note('countsRelay', values))
}

function enqueue(step: Step, data: BroadcastDataMessage, from: NodeId, config: BroadcastConfig): Step {
  const { self, order, sequencer } = step.patch
  const entry = { ...data, id: getBroadcastMessageId(data), relayedBy: from === self ? [self] : [from, self] }
  if (order === 'isis') return proposePriority(step, entry, config)
  const queued = saveEntry(step, entry)
  if (sequencer === self) return assignNumber(queued, entry)
  return order === 'lamport' && entry.stamp && from !== self ? acknowledge(queued, entry, entry.stamp, config) : queued
}

// Total order by a sequencer (Coulouris et al., §15.4)

function assignNumber(step: Step, { id, text }: HoldBackEntry): Step {
  const { patch: node } = step
  const number = node.counter + 1
  return update(
    step,
    { counter: number, numbers: { ...node.numbers, [id]: number } },
    note('numbers', { text, number }),
    ...sendToOthers(node, { type: 'order', id, number }),
  )
}

/** An ORDER can arrive before the message that it numbers. */
export function recordSequencerOrder(node: State, event: EventOf<'order'>): Result {
  const { id, number } = event.message
  if (id in node.numbers || number <= node.disk.delivered.length) return ignore(event)
  return { patch: { numbers: { ...node.numbers, [id]: number } } }
}

// Total order by Lamport timestamps

function observeTimestamp({ counter, latest }: State, sender: NodeId, stamp: TotalOrderTimestamp) {
  const isLatest = stamp.time > (latest[sender]?.time ?? 0)
  return { counter: Math.max(counter, stamp.time) + 1, latest: isLatest ? { ...latest, [sender]: stamp } : latest }
}

/** Receiving the message and sending the ACK are one event, so the clock ticks once. */
function acknowledge(step: Step, entry: HoldBackEntry, stamp: TotalOrderTimestamp, config: BroadcastConfig): Step {
  const { patch: node } = step
  const change = observeTimestamp(node, entry.origin, stamp)
  return update(
    step,
    change,
    note('acknowledges', { text: entry.text, stamp: formatTotalOrderTimestamp(stamp), clock: change.counter }),
    ...sendToOthers(node, { type: 'ack', id: entry.id, stamp: createTimestamp(node, change.counter, config) }),
  )
}

export const recordBroadcastAck = (node: State, { from, message }: EventOf<'ack'>): Result => ({
  patch: observeTimestamp(node, from, message.stamp),
})

// Total order by agreed priorities: ISIS (Coulouris et al., §15.4)

function proposePriority(step: Step, received: HoldBackEntry, config: BroadcastConfig): Step {
  const { self, counter: highest } = step.patch
  const stamp = createTimestamp(step.patch, highest + 1, config)
  const entry = { ...received, stamp }
  const values = { text: entry.text, highest, stamp: formatTotalOrderTimestamp(stamp) }
  const proposed = update(step, { counter: stamp.time }, note('proposes', values))
  return entry.origin === self
    ? addProposal(proposed, entry, self, stamp)
    : saveEntry(proposed, entry, send(entry.origin, { type: 'propose', id: entry.id, stamp }))
}

export function collectIsisProposal(node: State, event: EventOf<'propose'>): Result {
  const { from, message } = event
  const entry = findEntry(node, message.id)
  return !entry || entry.proposals?.[from] ? ignore(event) : addProposal(begin(node), entry, from, message.stamp)
}

function addProposal(step: Step, earlier: HoldBackEntry, from: NodeId, proposal: TotalOrderTimestamp): Step {
  const entry = { ...earlier, proposals: { ...earlier.proposals, [from]: proposal } }
  const all = step.patch.members.flatMap((id) => entry.proposals[id] ?? [])
  if (all.length < step.patch.members.length) return saveEntry(step, entry)
  const stamp = all.reduce((highest, other) => (compareTotalOrderTimestamps(other, highest) > 0 ? other : highest))
  const proposals = all.map(formatTotalOrderTimestamp).join(', ')
  const announced = update(
    step,
    {},
    note('agrees', { text: entry.text, proposals, stamp: formatTotalOrderTimestamp(stamp) }),
    ...sendToOthers(step.patch, { type: 'agreed', id: entry.id, stamp }),
  )
  return markAgreed(announced, entry, stamp)
}

export function adoptAgreedIsisPriority(node: State, event: EventOf<'agreed'>): Result {
  const entry = findEntry(node, event.message.id)
  return !entry || entry.isAgreed ? ignore(event) : markAgreed(begin(node), entry, event.message.stamp)
}

const markAgreed = (step: Step, entry: HoldBackEntry, stamp: TotalOrderTimestamp): Step =>
  saveEntry(update(step, { counter: Math.max(step.patch.counter, stamp.time) }), { ...entry, stamp, isAgreed: true })

// Delivery

export const hasHeldBackMessages = ({ queue }: State): boolean => queue.length > 0
export const isHoldBackQueueEmpty = ({ queue }: State): boolean => queue.length === 0

/** One delivery can unblock others, so the node checks its queue again after each. */
export function deliverReadyBroadcasts(node: State, { config }: BroadcastEvent): Result {
  let step = begin(node)
  for (;;) {
    const { patch } = step
    const ready = patch.queue.find((entry) => !findHoldBackReason(patch, entry, config))
    if (!ready) return explainWaits(step, config)
    step = deliver(step, ready, config)
  }
}

const deliveryNotes = {
  none: 'delivers',
  fifo: 'delivers',
  causal: 'deliversWithVector',
  sequencer: 'deliversWithNumber',
  lamport: 'deliversWithTimestamp',
  isis: 'deliversWithPriority',
} as const

function deliver(step: Step, entry: HoldBackEntry, config: BroadcastConfig): Step {
  const { id, origin, seq, text } = entry
  const node = applyDeliveredBroadcast(step.patch, entry)
  const stamp = node.numbers[id] ?? formatBroadcastTimestamp(entry)
  const values = { id, origin, seq, text, stamp, vector: formatBroadcastVector(node.vector) }
  const due = node.replies.filter(({ to }) => (to === null ? origin !== node.self : to === text))
  const change = {
    ...node,
    disk: { ...node.disk, delivered: [...node.disk.delivered, { id, origin, seq, text }] },
    queue: node.queue.filter((other) => other !== entry),
    numbers: omit(node.numbers, id),
    replies: node.replies.filter((reply) => !due.includes(reply)),
  }
  const delivered = update(step, change, note(deliveryNotes[node.order], values))
  return due.reduce((current, reply) => broadcast(current, reply.text, config), delivered)
}

const holdNotes = {
  majority: 'holdsForMajority',
  next: 'holdsForEarlier',
  causes: 'holdsForEarlier',
  numbered: 'holdsForNumber',
  turn: 'holdsForTurn',
  head: 'holdsBehind',
  later: 'holdsForLater',
  agreed: 'holdsForAgreement',
} as const

/** Records what each queued message waits for, with a note whenever the condition is a new one. */
function explainWaits(step: Step, config: BroadcastConfig): Step {
  const notes: EngineEffect[] = []
  const queue = step.patch.queue.map((entry) => {
    const unmet = findHoldBackReason(step.patch, entry, config)
    if (!unmet) return entry
    const { condition, missing, values } = unmet
    if (condition !== entry.wait?.condition)
      notes.push(
        note(holdNotes[condition], { text: entry.text, stamp: formatBroadcastTimestamp(entry), missing, values }),
      )
    return { ...entry, wait: { condition, missing } }
  })
  return update(step, { queue }, ...notes)
}
