import { createDeadlineTimerStarter } from '../../../core/protocol-kit/deadline-timer.ts'
import {
  describeGeneralsKnowledge,
  getGeneralsMessageName,
  getMissingGeneralsMessages,
  twoGeneralsSpec,
} from './definitions.ts'
import type {
  TwoGeneralsEvent,
  TwoGeneralsMessageEvent,
  TwoGeneralsHandlerResult as Result,
  TwoGeneralsState as State,
} from './definitions.ts'

const { note, send } = twoGeneralsSpec
const startDeadline = createDeadlineTimerStarter(twoGeneralsSpec)

const sendCopies = ({ other }: State, number: number, { mono, config }: TwoGeneralsEvent) =>
  Array.from({ length: config.copies }, () =>
    send(other, { type: number === 1 ? 'attack' : 'ack', number, sentAt: mono }),
  )

export const isFirstTwoGeneralsBoot = ({ hasCrashed }: State): boolean => !hasCrashed

export const startTwoGeneralsRound = (general: State, event: TwoGeneralsEvent): Result => ({
  patch: { received: 0, nightStartedAt: event.mono },
  effects: [
    startDeadline('dawn', event.config.nightMs),
    ...(general.isFirst ? [note('proposes', { other: general.other }), ...sendCopies(general, 1, event)] : []),
  ],
})

export const isFromCurrentExchange = ({ nightStartedAt }: State, { message }: TwoGeneralsMessageEvent): boolean =>
  message.sentAt >= nightStartedAt

export function receiveGeneralsMessage(general: State, event: TwoGeneralsMessageEvent): Result {
  const { number } = event.message
  const name = getGeneralsMessageName(number)
  if (number <= general.received) return { effects: [note('ignoresCopy', { name }, 'routine')] }
  const patch = { received: number }
  const knowledge = describeGeneralsKnowledge({ ...general, ...patch })
  if (number >= event.config.messages) return { patch, effects: [note('receivesLast', { name, knowledge })] }
  const reply = getGeneralsMessageName(number + 1)
  return {
    patch,
    effects: [note('acknowledges', { name, reply, knowledge }), ...sendCopies(general, number + 1, event)],
  }
}

export const ignoreLateGeneralsMessage = (_general: State, { message }: TwoGeneralsMessageEvent): Result => ({
  effects: [note('tooLate', { name: getGeneralsMessageName(message.number) })],
})

export const hasAllGeneralsMessages = (general: State): boolean => getMissingGeneralsMessages(general).length === 0

export const attackAtDawn = ({ due }: State): Result => ({
  effects: [note(due.length > 0 ? 'attacks' : 'attacksUnconfirmed')],
})

export const decideNotToAttack = (general: State): Result => ({
  effects: [note('staysInCamp', { name: getGeneralsMessageName(getMissingGeneralsMessages(general)[0] ?? 1) })],
})
