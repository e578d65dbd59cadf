import type { SendMessageParams } from './protocol.ts'
import {
  ScheduledEvent,
  type SimulationState,
  type HeldMessage,
  type MessageEnvelope,
  type NodeRuntime,
} from './simulation-state.ts'
import { getOrCreateMessageFlow } from './link-table.ts'
import type { MutableLinkState } from './link-table.ts'
import {
  isLinkCut,
  isMessageDuplicated,
  isMessageLost,
  getSlowLinkDelay,
  sampleMessageDelay,
  getTransmissionTime,
  type MessageRandomKey,
} from './network.ts'
import type { MessageId, MessageLossReason } from './trace.ts'

const DEFAULT_MESSAGE_BYTES = 200

/** Sends a message and returns its envelope, or null if the receiver does not exist. */
export function transmitMessage(
  sim: SimulationState,
  node: NodeRuntime,
  params: SendMessageParams,
  cause: number,
): MessageEnvelope | null {
  const { message, bytes = DEFAULT_MESSAGE_BYTES } = params
  const to = sim.indexById.get(params.to)
  if (to === undefined) return null
  sim.messagesSent++
  sim.bytesSent += bytes
  const link = sim.links.get(node.index, to, sim.nodes)
  const flow = getOrCreateMessageFlow(link, message.type, sim.plan.seed, node.planned, sim.nodeAt(to).planned)
  const key = flow.next(sim.at)
  const loss = getLossReason(sim, link, node.index, to, key, message.type)
  const envelope: MessageEnvelope = { from: node.index, to, message, key, copy: 0, sendId: sim.traceCount, loss }
  const leavesAt = reserveBandwidth(sim, link, bytes)
  const arrivesAt = computeArrival(link, envelope, leavesAt)
  enqueueMessage(sim, envelope, loss ? midpoint(sim.at, arrivesAt) : arrivesAt, arrivesAt, cause)
  if (!loss && isMessageDuplicated(link.params, key)) sendDuplicateMessage(sim, envelope, 1, leavesAt, cause)
  return envelope
}

/** Sends another copy of a message. The copy departs at `leavesAt` and draws its own delay. */
export function sendDuplicateMessage(
  sim: SimulationState,
  original: MessageEnvelope,
  copy: number,
  leavesAt: number,
  cause: number,
): void {
  const link = sim.links.get(original.from, original.to, sim.nodes)
  const envelope: MessageEnvelope = { ...original, copy, sendId: sim.traceCount, loss: null }
  const arrivesAt = Math.max(sim.at, computeArrival(link, envelope, leavesAt))
  enqueueMessage(sim, envelope, arrivesAt, arrivesAt, cause)
}

function enqueueMessage(
  sim: SimulationState,
  envelope: MessageEnvelope,
  endsAt: number,
  arrivesAt: number,
  cause: number,
): void {
  sim.trace?.push({
    id: sim.traceCount,
    at: sim.at,
    step: sim.steps,
    cause,
    kind: 'send',
    node: sim.nodeAt(envelope.from).planned.id,
    birth: createMessageId(sim, envelope),
    message: envelope.message,
    arrivesAt,
  })
  sim.traceCount++
  sim.eventQueue.push(new ScheduledEvent(endsAt, sim.seq++, 'message', envelope.to, envelope.sendId, envelope))
}

/** Returns why a message will be lost (a cut or random loss), or null. The sender is never notified. */
function getLossReason(
  sim: SimulationState,
  link: MutableLinkState,
  from: number,
  to: number,
  key: MessageRandomKey,
  type: string,
): MessageLossReason | null {
  if (!link.params.exists || isPartitioned(sim, from, to) || isLinkCut(link.fault, type)) return 'blocked'
  return isMessageLost(link.params, link.fault, key, 0, type) ? 'lost' : null
}

function isPartitioned({ partition }: SimulationState, from: number, to: number): boolean {
  if (!partition) return false
  const a = partition.sideOf.get(from)
  const b = partition.sideOf.get(to)
  return a !== undefined && b !== undefined && a !== b
}

const midpoint = (from: number, to: number): number => from + Math.floor((to - from) / 2)

/** Queues the message for transmission and returns the time when its last bit is sent. */
function reserveBandwidth(sim: SimulationState, link: MutableLinkState, bytes: number): number {
  const kbps = link.fault?.kbps ?? link.params.kbps
  if (kbps === undefined) return sim.at
  link.wireFreeAt = Math.max(sim.at, link.wireFreeAt) + getTransmissionTime(bytes, kbps)
  return link.wireFreeAt
}

function computeArrival(link: MutableLinkState, { key, copy, message }: MessageEnvelope, leavesAt: number): number {
  const arrivesAt = leavesAt + sampleMessageDelay(link.params, key, copy) + getSlowLinkDelay(link.fault, message.type)
  if (!link.params.fifo) return arrivesAt
  link.lastArrival = Math.max(arrivesAt, link.lastArrival)
  return link.lastArrival
}

/** Returns a message's id. Reuses the object from its `send` event, so that all its trace events share one. */
export function getMessageId(sim: SimulationState, envelope: MessageEnvelope): MessageId {
  const sent = sim.trace?.[envelope.sendId]
  return sent?.kind === 'send' ? sent.birth : createMessageId(sim, envelope)
}

const createMessageId = (
  sim: SimulationState,
  { from, to, message, key: { sentAt, k }, copy }: MessageEnvelope,
): MessageId => ({
  from: sim.nodeAt(from).planned.id,
  to: sim.nodeAt(to).planned.id,
  type: message.type,
  sentAt,
  k,
  copy,
})

export function recordMessageLoss(
  sim: SimulationState,
  envelope: MessageEnvelope,
  why: MessageLossReason,
  progress: number,
  cause: number,
): void {
  sim.trace?.push({
    id: sim.traceCount,
    at: sim.at,
    step: sim.steps,
    cause,
    kind: 'gone',
    node: sim.nodeAt(envelope.to).planned.id,
    birth: getMessageId(sim, envelope),
    message: envelope.message,
    send: envelope.sendId,
    why,
    progress,
  })
  sim.traceCount++
}

export const getMessageTravelFraction = (sim: SimulationState, event: ScheduledEvent): number => {
  const sentAt = event.envelope?.key.sentAt ?? sim.at
  const end = event.envelope?.loss ? 0.5 : 1
  return event.at > sentAt ? Math.min(end, (end * (sim.at - sentAt)) / (event.at - sentAt)) : end
}

/** Drops in-flight and held messages whose link is now cut, except those queued at a slow node. */
export function dropBlockedMessages(sim: SimulationState, cause: number): void {
  const isBlocked = ({ envelope, slowed }: ScheduledEvent): boolean =>
    envelope !== null &&
    envelope.loss === null &&
    !slowed &&
    (isPartitioned(sim, envelope.from, envelope.to) ||
      isLinkCut(sim.links.get(envelope.from, envelope.to, sim.nodes).fault, envelope.message.type))
  for (const event of sim.eventQueue.remove((queued) => queued.kind === 'message' && isBlocked(queued))) {
    if (event.envelope) recordMessageLoss(sim, event.envelope, 'blocked', getMessageTravelFraction(sim, event), cause)
  }
  const blocked = sim.heldMessages.filter((held) => isBlocked(held.event))
  if (blocked.length === 0) return
  sim.heldMessages = sim.heldMessages.filter((held) => !isBlocked(held.event))
  for (const held of blocked)
    if (held.event.envelope) recordMessageLoss(sim, held.event.envelope, 'blocked', getHeldMessageProgress(held), cause)
}

export const getHeldMessageProgress = ({ event, heldAt, remainingUs }: HeldMessage): number => {
  const sentAt = event.envelope?.key.sentAt ?? heldAt
  return heldAt + remainingUs > sentAt ? (heldAt - sentAt) / (heldAt - sentAt + remainingUs) : 0
}
