import type { Micros } from '#engine/simulator/protocol.ts'
import type { Context } from '../context.ts'
import { getArrivals, getField, type SentMessage } from '../messages.ts'
import type { LossReason } from '../tolerance.ts'

/** Checks what has made up for a lost message of a consensus protocol. `key` is the field that names its round or slot. */

const getLaterArrivals = ({ from, to, send }: SentMessage, until: Micros, context: Context) =>
  getArrivals(to, { since: context.from, until }, context).filter(
    (next) => next.send > send && next.messageId.from === from,
  )

/** Returns true if the same message has been sent again, and has arrived by `at`. */
export const isRepeated = (lost: SentMessage, key: string, at: Micros, context: Context): boolean =>
  getLaterArrivals(lost, at, context).some(
    ({ message }) => message.type === lost.message.type && getField(message, key) === getField(lost.message, key),
  )

/** Gives `reason` if the message's round has ended with the note `decision` without it. Otherwise, looks for a resend. */
export const ifDecided =
  <N extends string>(decision: N, key: string, reason: string): LossReason<N> =>
  (lost, at, context) => {
    const { history, names } = context
    const decided = history
      .notes(decision)
      .filter(({ node }) => node === lost.from || node === lost.to)
      .find((note) => note.at <= at && note.values[key] === getField(lost.message, key))

    if (isRepeated(lost, key, decided?.at ?? at, context)) return `${names(lost.from)} sends it again`
    return decided && reason
  }

/** Gives `reason` if the sender's next signal has arrived before the receiver has written one of `timeoutNotes`. */
export const ifInTime =
  <N extends string>(signals: readonly string[], timeoutNotes: readonly N[], reason: string): LossReason<N> =>
  (lost, at, context) => {
    const next = getLaterArrivals(lost, at, context).find(({ message }) => signals.includes(message.type))
    const timeout = context.run.notes(...timeoutNotes).find(({ node }) => node === lost.to)
    return next && next.at < (timeout?.at ?? Infinity) ? reason : undefined
  }
