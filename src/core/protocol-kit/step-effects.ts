import type { Message, NodeId } from '#core/engine/protocol.ts'
import type { PseudocodeHandledEvent } from '#core/engine/protocol/pseudocode.ts'

type StepEffects = Pick<PseudocodeHandledEvent, 'effects'>

/** Returns the values of the notes with these names that a step emitted, in order. `note` is the note's name. */
export const getNotesEmittedInStep = (
  { effects }: StepEffects,
  ...names: readonly string[]
): readonly Readonly<Record<string, string | number>>[] =>
  effects.flatMap(({ type, params }) =>
    type === 'note' && names.includes(params.note) ? [{ ...params.values, note: params.note }] : [],
  )

/** Returns the messages of one type that a step sent, in order, each with its receiver. */
export const getMessagesSentInStep = <Sent extends Message>(
  { effects }: StepEffects,
  messageType: Sent['type'],
): readonly { readonly to: NodeId; readonly message: Sent }[] =>
  effects.flatMap(({ type, params }) =>
    type === 'send' && params.message.type === messageType ? [{ to: params.to, message: params.message as Sent }] : [],
  )
