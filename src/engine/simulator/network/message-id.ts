import { microsToMs } from '../protocol.ts'
import type { MessageEnvelope, SimulationState } from '../run/simulation-state.ts'
import type { MessageId } from '../trace.ts'

/** Returns a message's id. Reuses the object from its `send` event, so that all its trace events share one. */
export function getMessageId(sim: SimulationState, envelope: MessageEnvelope): MessageId {
  const sent = sim.trace?.[envelope.sendId]
  return sent?.kind === 'send' ? sent.messageId : createMessageId(sim, envelope)
}

export function createMessageId(
  sim: SimulationState,
  { from, to, message: { type }, key, copy }: MessageEnvelope,
): MessageId {
  return { from: sim.nodeAt(from).planned.id, to: sim.nodeAt(to).planned.id, type, sentAt: key.sentAt, k: key.k, copy }
}

/** Returns the fields with which an intervention picks this message. */
export const toMessageRef = ({ from, to, type, sentAt, k, copy }: MessageId) => ({
  from,
  to,
  type,
  sentAtMs: microsToMs(sentAt),
  ...(k > 0 && { k }),
  ...(copy > 0 && { copy }),
})
