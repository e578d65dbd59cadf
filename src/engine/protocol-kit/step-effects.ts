import type { Message, NodeId } from '#engine/simulator/protocol.ts'
import type { PseudocodeHandledEvent } from '#engine/simulator/protocol/pseudocode.ts'
import type { KnownNote } from '#engine/simulator/trace.ts'

type StepEffects = Pick<PseudocodeHandledEvent, 'effects'>

/**
 * Returns the values of the notes with these names that a step emitted, in order. `note` is the note's name. The step of a
 * panel supplies `N`. An invariant has only `effects`, so it passes its `NoteName`.
 */
export const getNotesEmittedInStep = <N extends string>(
  { effects }: PseudocodeHandledEvent<unknown, unknown, N> | StepEffects,
  ...names: readonly KnownNote<N>[]
): readonly Readonly<Record<string, string | number> & { note: KnownNote<N> }>[] =>
  effects.flatMap(({ type, params }) => {
    if (type !== 'note') return []
    const note = names.find((name) => name === params.note)
    return note ? [{ ...params.values, note }] : []
  })

/** Returns the messages of one type that a step sent, in order, each with its receiver. */
export const getMessagesSentInStep = <Sent extends Message>(
  { effects }: StepEffects,
  messageType: Sent['type'],
): readonly { readonly to: NodeId; readonly message: Sent }[] =>
  effects.flatMap(({ type, params }) =>
    type === 'send' && params.message.type === messageType ? [{ to: params.to, message: params.message as Sent }] : [],
  )
