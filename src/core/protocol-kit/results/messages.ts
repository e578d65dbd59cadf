import type { Message } from '#core/engine/protocol.ts'
import type { UndeliveredMessage } from '#core/engine/protocol/results.ts'
import type { Context } from './context.ts'

/** Finds messages in a run. */

/** Returns a field of a message of any type. */
export const getField = (message: Message, name: string): unknown => Reflect.get(message, name)

/** Returns the message that the user's latest action has dropped. */
export const getDropped = ({ action, run }: Context): UndeliveredMessage | undefined =>
  action.do === 'drop' ? run.undelivered.find(({ why }) => why === 'dropped') : undefined

/** Returns the arrival of the next message of the same type on the same link. */
export const findNextArrival = ({ from, to, message, send }: UndeliveredMessage, { run }: Context) =>
  run.events.find(
    (event) =>
      event.kind === 'deliver' &&
      event.send > send &&
      event.node === to &&
      event.messageId.from === from &&
      event.message.type === message.type,
  )
