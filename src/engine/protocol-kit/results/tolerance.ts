import type { Micros } from '#engine/simulator/protocol.ts'
import type { Sentence, Statement } from '#engine/simulator/protocol/results.ts'
import { describeLoss } from './causes.ts'
import type { Context } from './context.ts'
import { findNextArrival, getCopy, getDropped, type Arrival, type SentMessage } from './messages.ts'

/** The reasons why a fault does no harm. */

/** The type of a method, so that code for any protocol accepts the reasons of one protocol. */
export type LossReason<N extends string = string> = {
  explain(lost: SentMessage, at: Micros, context: Context<unknown, N>): string | undefined
}['explain']

/** Why single messages do no harm. Each reason follows “but”, and is `undefined` unless the run shows it by `at`. */
export interface MessageReasons<N extends string> {
  /** By message type. */
  readonly lost?: Readonly<Record<string, LossReason<N> | undefined>>
  /** Called only for a copy that makes its receiver neither store anything nor change its state. */
  readonly duplicated?: (copy: Arrival) => string | undefined
}

/** Gives `reason` if a later message of the same type has arrived on the same link. */
export const ifResent =
  (reason: string): LossReason =>
  (lost, at, context) => {
    const next = findNextArrival(lost, context)
    return next && next.at <= at ? reason : undefined
  }

/** Explains a tolerated drop, delay or duplicate. The work that has succeeded becomes the remark. */
export function explainToleratedMessage<N extends string>(
  { fact, at, what }: Statement,
  context: Context<unknown, N>,
  reasons: MessageReasons<NoInfer<N>>,
): Sentence | undefined {
  const text = explainMissing(at, reasons, context) ?? explainCopy(at, reasons, context)
  return text === undefined ? undefined : { text, remark: what.is === 'absorbed' ? undefined : fact }
}

function explainMissing(at: Micros, { lost = {} }: MessageReasons<string>, context: Context): string | undefined {
  const { delayed } = context
  if (delayed) {
    // What has made up for the message before it arrives would also make up for its loss.
    const reason = lost[delayed.message.type]?.(delayed, Math.min(at, delayed.at - 1), context)
    return reason && `${delayed.name} is delayed, but ${reason}`
  }

  const dropped = getDropped(context)
  if (!dropped || dropped.at > at) return undefined
  const reason = lost[dropped.message.type]?.(dropped, at, context)
  return reason && `${describeLoss(dropped, context)}, but ${reason}`
}

function explainCopy(at: Micros, { duplicated }: MessageReasons<string>, context: Context): string | undefined {
  const { run, names, formatMessage } = context
  const copy = getCopy(context)
  const [, second] = copy ? getTwins(copy, context) : []
  if (!second || second.at > at) return undefined

  const effects = run.events.filter(({ cause }) => cause === second.id)
  if (effects.some(({ kind }) => kind === 'persist' || kind === 'state')) return undefined

  const reason = duplicated?.(second)
  const message = `${names(second.messageId.from)}’s ${formatMessage(second.message)}`
  return reason && `${names(second.node)} receives ${message} twice, but ${reason}`
}

/** Returns the arrivals of a copy and of its original. Either may be first. */
export const getTwins = ({ node, message, messageId }: Arrival, { run }: Context): readonly Arrival[] =>
  run.events
    .filter((event) => event.kind === 'deliver')
    .filter((other) => other.node === node && other.message === message && other.messageId.sentAt === messageId.sentAt)

/** Returns true if no message is sent or received after the action, with it or without it. */
export const isIdle = ({ run, previous }: Context): boolean =>
  [run, previous].every(({ events }) => events.every(({ kind }) => kind !== 'send' && kind !== 'deliver'))

/** Returns a note of the step in which the duplicated message arrives for the second time. */
export function findNoteAtCopy<N extends string>(context: Context<unknown, N>, ...names: readonly NoInfer<N>[]) {
  const copy = getCopy(context)
  const [, second] = copy ? getTwins(copy, context) : []
  return context.run.notes(...names).find(({ step }) => step === second?.step)
}
