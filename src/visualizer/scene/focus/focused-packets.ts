import type { Protocol } from '#engine/simulator/protocol.ts'
import { getIdLabel } from '#engine/simulator/protocol/labels.ts'
import { getLabelVariants } from '../network/label-variants.ts'
import type { PacketModel } from '../network/packet-model.ts'
import type { NodeNameLookup } from '../text/format.ts'
import { isOutsideStep, nameRival, type Focus } from './focus.ts'

/** Returns a message as a step of playback shows it. A message of the step is a dot unless it carries a label. */
export function toFocusedPacket(
  model: PacketModel,
  focus: Focus,
  protocol: Protocol,
  nameOf: NodeNameLookup,
): PacketModel {
  const { sendId, messageId } = model
  const { step } = focus
  const rival = step?.rivals.get(sendId)
  if (!step?.messages.has(sendId)) return { ...model, rival: rival?.rank, isOutsideStep: isOutsideStep(focus, sendId) }
  // A queue has its own places and labels.
  if (model.waitsFor) return { ...model, rival: rival?.rank }

  const dot = { ...model, rival: rival?.rank, routine: false, isRepeated: true }
  if (!step.labeled.has(sendId)) return dot

  const texts = new Set([...getLabelVariants(model.text), getIdLabel(protocol, 'messages', messageId.type)])
  const variants = [...texts].filter((text, i) => i === 0 || text.length < model.text.length)
  return { ...dot, stepLabels: variants.map((text) => nameRival(text, messageId, rival, nameOf)) }
}
