import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getGeneralsMessageName, getMissingGeneralsMessages } from './definitions.ts'
import type { TwoGeneralsMessageEvent, TwoGeneralsState } from './definitions.ts'

const text = `
# At night
when night falls                            @ do:startTwoGeneralsRound
  set a timer for dawn                      @ eval:dawn
  the first general sends ATTACK            @ send:attack eval:copies
on message i (ATTACK is message 1)          @ on:attack | on:ack
  if it is new and arrives before dawn      @ eval:isNew
    if i < k                                @ eval:isNotLast
      send ACK i                            @ eval:copies

# At dawn
when the timer expires                      @ on:dawnTimeout
  if every expected message has arrived     @ eval:hasAll
    attack
  otherwise do not attack                   @ do:decideNotToAttack
`

type Step = PseudocodeHandledEvent<TwoGeneralsState, TwoGeneralsMessageEvent>

const listMessages = (numbers: readonly number[]): string => numbers.map(getGeneralsMessageName).join(', ')

const evaluators = {
  dawn: ({ event }: Step) => `in ${event.config.nightMs} ms`,
  copies: ({ event: { config } }: Step) => config.copies === 1 || `${config.copies} copies`,
  isNew({ has, event }: Step): PseudocodeLineEvaluation {
    const name = getGeneralsMessageName(event.message.number)
    if (has('note:tooLate')) return [false, `${name} is too late`]
    return has('note:ignoresCopy') ? [false, `${name} has arrived before`] : [true, name]
  },
  isNotLast: ({ has, event }: Step): PseudocodeLineEvaluation => [
    has('send:ack'),
    `i is ${event.message.number}, k is ${event.config.messages}`,
  ],
  hasAll({ before }: Step): PseudocodeLineEvaluation {
    const missing = getMissingGeneralsMessages(before)
    if (missing.length > 0) return [false, `missing ${listMessages(missing)}`]
    return [true, before.due.length > 0 ? `received ${listMessages(before.due)}` : 'it expects none']
  },
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'both generals must decide at dawn',
    links: 'may lose, delay or duplicate any message, so no protocol can guarantee all three properties',
    failures: 'none; both generals are loyal',
  }),
  text,
  evaluators,
}
