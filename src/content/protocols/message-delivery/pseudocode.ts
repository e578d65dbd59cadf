import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { chunkedListLast, chunkedListSlice } from '../../../core/engine/chunked-list.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { formatFlatValue } from '../../../lib/format-text.ts'
import type {
  DeliveryClientState,
  DeliveryConfig,
  DeliveryEventOf,
  DeliveryInputEvent,
  DeliveryServerState,
} from './definitions.ts'

/** At-least-once requests with idempotency keys (Helland 2012), and sequence numbers with acks as in TCP. */
const text = `
# Requests with retries
client: to charge an account                   @ client do:sendChargeRequest eval:request
  choose a new idempotency key                 @ eval:pendingKey rule:keys
  save and send the request, start a timer
client: on timeout                             @ client on:answerTimeout
  if retries are left, resend it unchanged     @ eval:hasRetries
  otherwise give up: outcome unknown           @ do:abandonCharge
client: on the response, stop the timer        @ client do:handleChargeResponse
server: on a request                           @ on:charge
  ignore it if its signature is wrong          @ eval:isForged only:signed
  if its key is stored, only repeat the stored response   @ !note:forged !note:stillAtIt eval:isKeyKnown rule:keys
  charge the account                           @ note:charged eval:charged
    store key and response                     @ rule:keys
      on disk, atomically with the charge      @ only:keys rule:key-with-charge
    respond with the new balance
  store a new key, and charge later            @ note:keyFirst only:!key-with-charge only:keyComes=before
  ignore a retry until then                    @ note:stillAtIt only:!key-with-charge only:keyComes=before
server: later, charge and respond              @ on:chargeTimeout eval:charged only:!key-with-charge only:keyComes=before

# Messages with sequence numbers
sender: to send m                              @ client do:sendSequencedMessage eval:sent
  give m the next sequence number n            @ eval:numbered rule:numbers
  send m once                                  @ only:!acks
  send m, keep it until its ack arrives        @ only:acks
sender: on timeout, resend m                   @ client note:resent eval:resent only:acks
sender: on the ack of m, forget m              @ client note:acknowledged eval:acknowledged only:acks
receiver: on m                                 @ on:data eval:received
  if n was already received, discard m         @ eval:isDuplicate rule:numbers
  mark the skipped numbers as missing          @ note:gapSeen eval:gap rule:numbers
  buffer m while an earlier n is missing       @ note:heldBack eval:awaited only:early=wait rule:numbers
  deliver m                                    @ eval:delivered only:early=show
  deliver m, then any that waited for it       @ eval:delivered only:early=wait
  send an ack, even for a duplicate            @ send:ack only:acks

## Restarts and housekeeping
client: on restart, resend the request         @ client note:resumed
server: delete keys after the retention time   @ note:keyExpired
server: periodically recount the charges       @ on:recountTimeout | do:scheduleChargeRecount only:recountEveryMs routine
  correct the count in memory                  @ note:recounted
`

type Type = DeliveryInputEvent['type']
type ServerStep<T extends Type = Type> = PseudocodeHandledEvent<DeliveryServerState, DeliveryEventOf<T>>
type ClientStep = PseudocodeHandledEvent<DeliveryClientState, DeliveryInputEvent>

/** Returns an evaluator that shows one value of a note. */
const showNoteValue = (note: string, name: string) => (step: ServerStep) =>
  String(getNotesEmittedInStep(step, note)[0]?.[name])

const requestEvaluators = {
  request: ({ after: { disk } }: ClientStep) => `${disk.pending?.amount} from ${disk.pending?.account}`,
  pendingKey: ({ after }: ClientStep) => `key ${after.disk.pending?.id}`,
  hasRetries({ before }: ClientStep): PseudocodeLineEvaluation {
    const left = before.disk.pending?.retriesLeft ?? 0
    return [left > 0, `${left} left`]
  },
  isForged: ({ has }: ServerStep): PseudocodeLineEvaluation =>
    has('note:forged') ? [true, 'it does not match the request'] : [false, 'it matches the request'],
  isKeyKnown({ before, event: { message }, has }: ServerStep<'charge'>): PseudocodeLineEvaluation {
    const isKnown = has('do:resendIdempotentResponse')
    if (message.key === undefined) return [false, 'it has no key']
    const absence = before.keys.some(({ key }) => key === message.key) ? 'has expired' : 'is not stored'
    return [isKnown, `key ${message.key} ${isKnown ? 'is stored' : absence}`]
  },
  charged(step: ServerStep) {
    const [note] = getNotesEmittedInStep(step, 'charged')
    return note && `charges ${String(note['amount'])}; the balance is ${String(note['balance'])}`
  },
}

const streamEvaluators = {
  sent: showNoteValue('sent', 'what'),
  numbered: ({ after }: ClientStep) => `n = ${chunkedListLast(after.disk.sent)?.n}`,
  resent: showNoteValue('resent', 'what'),
  acknowledged: showNoteValue('acknowledged', 'what'),
  received: ({ event }: ServerStep<'data'>) => formatFlatValue(event.message.value),
  isDuplicate({ before, event: { from, message }, has }: ServerStep<'data'>): PseudocodeLineEvaluation {
    const { highest = 0, missing = [] } = before.disk.streams[from] ?? {}
    const gaps = missing.length > 0 ? `, missing: ${missing.join(', ')}` : ''
    return message.n !== undefined && [has('note:repetition'), `n is ${message.n}; highest so far: ${highest}${gaps}`]
  },
  gap: showNoteValue('gapSeen', 'missing'),
  awaited: showNoteValue('heldBack', 'missing'),
  delivered: ({ before, after }: ServerStep) =>
    chunkedListSlice(after.disk.effects, before.disk.effects.length)
      .map(({ value }) => formatFlatValue(value))
      .join(', ') || false,
}

export const pseudocode: Pseudocode = {
  model: ({ signed }: DeliveryConfig) => ({
    timing: 'asynchronous; a retry must arrive before its key expires',
    links: signed ? 'may lose, duplicate, reorder and modify requests' : 'may lose, duplicate and reorder messages',
    failures: 'crash-recovery',
  }),
  text,
  evaluators: { ...requestEvaluators, ...streamEvaluators },
}
