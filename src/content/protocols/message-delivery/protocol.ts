import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { defineRole } from '../../../core/protocol-kit/role.ts'
import { invariants, measures } from './invariants.ts'
import * as asking from './rules/asking.ts'
import * as charging from './rules/charging.ts'
import * as streams from './rules/streams.ts'
import { boot, bootClient, channel } from './definitions.ts'
import { clientView, label, marks, replica, view } from './view.ts'

const rules = { ...streams, ...asking, ...charging }

/**
 * What two machines can make of a network that loses: a stream of messages, plain, numbered or acknowledged, and requests that are
 * repeated, with or without a key by which the server knows them again.
 */
export const protocol = defineProtocol(channel, rules, {
  id: 'channel',
  version: 2,
  title: 'Messages and requests',
  operations: [
    {
      op: 'send',
      label: 'Send a message',
      by: 'client',
      takes: ['value'],
      semantics: 'append',
      template: 'send {value}',
    },
    {
      op: 'charge',
      label: 'Charge an account',
      by: 'client',
      takes: ['key', 'value'],
      semantics: 'append',
      template: 'pay {value} from {key}',
    },
  ],
  invariants,
  metrics: measures,
  view,
  clientView,
  label,
  visuals: marks,
  replica,
  replicates: false,

  start: boot,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'serving',
    states: {
      serving: {
        on: {
          data: [
            { guard: 'isUnnumbered', actions: 'show' },
            { guard: 'isRepetition', actions: 'showOnce' },
            { actions: 'place' },
          ],
          charge: [
            { guard: 'isForged', actions: 'ignoreForged' },
            { guard: 'isBegun', actions: 'letWait' },
            { guard: 'isKnown', actions: 'answerAgain' },
            { guard: 'mustStoreKeyFirst', actions: 'storeKey' },
            { actions: 'charge' },
          ],
          chargeTimeout: { actions: 'chargeBegun' },
          start: { guard: 'countsCharges', actions: 'awaitRecount' },
          recountTimeout: { actions: 'recount' },
        },
      },
    },
  },

  client: defineRole(channel, rules, {
    start: bootClient,
    chart: {
      initial: 'booting',
      on: {
        ack: { actions: 'confirm' },
        resendTimeout: { actions: 'resend' },
      },
      states: {
        booting: {
          on: {
            start: [
              { guard: 'wasAsking', target: 'waiting', actions: 'resumeAsking' },
              { target: 'idle', actions: 'begin' },
            ],
          },
        },
        idle: {
          on: {
            op: [
              { guard: 'isMessage', actions: 'sendMessage' },
              { target: 'waiting', actions: 'ask' },
            ],
            response: { actions: 'hearLate' },
          },
        },
        waiting: {
          on: {
            response: [{ guard: 'isMine', target: 'idle', actions: 'hear' }, { actions: 'hearLate' }],
            answerTimeout: [
              { guard: 'hasRetries', actions: 'askAgain' },
              { target: 'idle', actions: 'giveUp' },
            ],
          },
        },
      },
    },
  }),
})
