import { msToMicros, type SendMessageParams } from '../protocol.ts'
import {
  ScheduledEvent,
  type SimulationState,
  type HeldMessage,
  type MessageEnvelope,
  type NodeRuntime,
} from '../run/simulation-state.ts'
import { getMessageSequence, type MutableLinkState } from './link-table.ts'
import {
  isMessageDuplicated,
  isMessageLost,
  getSlowLinkDelay,
  sampleMessageDelay,
  getTransmissionTime,
} from './links.ts'
import { enqueueOrStallMessage, isFifoLink, isMessageBlocked, isReliableLink } from './link-guarantees.ts'
import { createMessageId, getMessageId } from './message-id.ts'
import type { MessageLossReason } from '../trace.ts'

const DEFAULT_MESSAGE_BYTES = 200

/** Sends a message and returns its envelope, or null if the receiver does not exist. Senders never learn of a loss. */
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
  sim.sentByType.set(message.type, (sim.sentByType.get(message.type) ?? 0) + 1)
  const link = sim.links.get(node.index, to, sim.nodes)
  const flow = getMessageSequence(link, message.type, sim.plan.seed, node.planned, sim.nodeAt(to).planned)
  const key = flow.next(sim.at)
  const isBlocked =
    !link.params.exists || (isMessageBlocked(sim, { from: node.index, to, message }) && !isReliableLink(sim, link))
  const loss = isBlocked ? 'blocked' : isMessageLost(link.params, link.fault, key) ? 'lost' : null
  const envelope: MessageEnvelope = {
    from: node.index,
    to,
    message,
    key,
    copy: 0,
    sendId: sim.traceCount,
    sentInStep: sim.steps,
    loss,
  }
  const leavesAt = reserveBandwidth(sim, link, bytes)
  const arrivesAt = computeArrival(sim, link, envelope, leavesAt, params.delayMs)
  enqueueMessage(sim, envelope, loss ? midpoint(sim.at, arrivesAt) : arrivesAt, arrivesAt, cause)
  if (!loss && isMessageDuplicated(link.params, key)) sendDuplicateMessage(sim, envelope, 1, leavesAt, cause)
  return envelope
}

/** Sends another copy of a message. The copy departs at `leavesAt` and draws its own delay. With null, it arrives now. */
export function sendDuplicateMessage(
  sim: SimulationState,
  original: MessageEnvelope,
  copy: number,
  leavesAt: number | null,
  cause: number,
): void {
  const link = sim.links.get(original.from, original.to, sim.nodes)
  const envelope: MessageEnvelope = { ...original, copy, sendId: sim.traceCount, loss: null }
  const arrivesAt = leavesAt === null ? sim.at : Math.max(sim.at, computeArrival(sim, link, envelope, leavesAt))
  enqueueMessage(sim, envelope, arrivesAt, arrivesAt, cause)
}

function enqueueMessage(
  sim: SimulationState,
  envelope: MessageEnvelope,
  endsAt: number,
  arrivesAt: number,
  cause: number,
): void {
  const id = sim.traceCount++
  const { at, steps: step } = sim
  if (sim.trace) {
    const messageId = createMessageId(sim, envelope)
    const { message } = envelope
    sim.trace.push({ id, at, step, cause, kind: 'send', node: messageId.from, messageId, message, arrivesAt })
  }
  enqueueOrStallMessage(sim, new ScheduledEvent(endsAt, sim.seq++, 'message', envelope.to, envelope.sendId, envelope))
}

const midpoint = (from: number, to: number): number => from + Math.floor((to - from) / 2)

/** Queues the message for transmission and returns the time when its last bit is sent. */
function reserveBandwidth(sim: SimulationState, link: MutableLinkState, bytes: number): number {
  const kbps = link.fault?.kbps ?? link.params.kbps
  if (kbps === undefined) return sim.at
  sim.links.edit(link).wireFreeAt = Math.max(sim.at, link.wireFreeAt) + getTransmissionTime(bytes, kbps)
  return link.wireFreeAt
}

function computeArrival(
  sim: SimulationState,
  link: MutableLinkState,
  { key, copy, message }: MessageEnvelope,
  leavesAt: number,
  delayMs?: number,
): number {
  const delay = delayMs === undefined ? sampleMessageDelay(link.params, key, copy) : msToMicros(delayMs)
  const arrivesAt = leavesAt + delay + getSlowLinkDelay(link.fault, message.type)
  if (!isFifoLink(sim, link)) return arrivesAt
  sim.links.edit(link).lastArrival = Math.max(arrivesAt, link.lastArrival)
  return link.lastArrival
}

export function recordMessageLoss(
  sim: SimulationState,
  envelope: MessageEnvelope,
  why: MessageLossReason,
  progress: number,
  cause: number,
): void {
  sim.rememberMessage(envelope, true)
  const id = sim.traceCount++
  if (!sim.trace) return
  const { at, steps: step } = sim
  const { message, sendId: send } = envelope
  const messageId = getMessageId(sim, envelope)
  sim.trace.push({
    id,
    at,
    step,
    cause,
    kind: 'undelivered',
    node: messageId.to,
    messageId,
    message,
    send,
    why,
    progress,
  })
}

export const getFlightProgress = (sim: SimulationState, event: ScheduledEvent): number => {
  const sentAt = event.envelope?.key.sentAt ?? sim.at
  const end = event.envelope?.loss ? 0.5 : 1
  return event.at > sentAt ? Math.min(end, (end * (sim.at - sentAt)) / (event.at - sentAt)) : end
}

/** Drops the messages on cut links, unless the link is reliable. */
export const dropBlockedMessages = (sim: SimulationState, cause: number): void =>
  dropMessagesWhere(
    sim,
    (envelope) =>
      isMessageBlocked(sim, envelope) && !isReliableLink(sim, sim.links.get(envelope.from, envelope.to, sim.nodes)),
    'blocked',
    cause,
  )

/** Drops the in-flight and held messages that match, except those already queued at a slow node or about to be lost. */
export function dropMessagesWhere(
  sim: SimulationState,
  matches: (envelope: MessageEnvelope) => boolean,
  why: MessageLossReason,
  cause: number,
): void {
  const isDropped = ({ envelope, slowed }: ScheduledEvent): boolean =>
    envelope !== null && envelope.loss === null && !slowed && matches(envelope)
  for (const event of sim.eventQueue.remove((queued) => queued.kind === 'message' && isDropped(queued))) {
    if (event.envelope) recordMessageLoss(sim, event.envelope, why, getFlightProgress(sim, event), cause)
  }
  const dropped = sim.heldMessages.filter((held) => isDropped(held.event))
  if (dropped.length === 0) return
  sim.heldMessages = sim.heldMessages.filter((held) => !isDropped(held.event))
  for (const held of dropped)
    if (held.event.envelope) recordMessageLoss(sim, held.event.envelope, why, getHeldProgress(held), cause)
}

export const getHeldProgress = ({ event, heldAt, remainingUs }: HeldMessage): number => {
  const sentAt = event.envelope?.key.sentAt ?? heldAt
  return heldAt + remainingUs > sentAt ? (heldAt - sentAt) / (heldAt - sentAt + remainingUs) : 0
}
