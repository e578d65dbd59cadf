import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { defineRole } from '../../../core/protocol-kit/role.ts'
import { invariants, metrics } from './invariants.ts'
import * as clientRules from './rules/charge-client.ts'
import * as serverRules from './rules/charge-server.ts'
import * as streamRules from './rules/streams.ts'
import { initChannelServer, initChannelClient, channelSpec } from './definitions.ts'
import { clientView, label, visuals, replica, view } from './view.ts'

const rules = { ...streamRules, ...clientRules, ...serverRules }

/**
 * Message delivery over a lossy network: streams with optional sequence numbers and acknowledgements, and retried
 * requests with or without idempotency keys.
 */
export const protocol = defineProtocol(channelSpec, rules, {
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
  metrics,
  view,
  clientView,
  label,
  visuals,
  replica,
  replicates: false,

  start: initChannelServer,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'serving',
    states: {
      serving: {
        on: {
          data: [
            { guard: 'isUnnumbered', actions: 'deliverUnnumbered' },
            { guard: 'isDuplicateMessage', actions: 'discardDuplicate' },
            { actions: 'deliverNumbered' },
          ],
          charge: [
            { guard: 'hasInvalidSignature', actions: 'ignoreForged' },
            { guard: 'isChargeInProgress', actions: 'ignoreRetry' },
            { guard: 'hasKnownKey', actions: 'replayResponse' },
            { guard: 'mustStoreKeyFirst', actions: 'storeIdempotencyKey' },
            { actions: 'handleCharge' },
          ],
          chargeTimeout: { actions: 'applyPendingCharge' },
          start: { guard: 'isRecountEnabled', actions: 'scheduleRecount' },
          recountTimeout: { actions: 'recountCharges' },
        },
      },
    },
  },

  client: defineRole(channelSpec, rules, {
    start: initChannelClient,
    chart: {
      initial: 'booting',
      on: {
        ack: { actions: 'handleStreamAck' },
        resendTimeout: { actions: 'retransmit' },
      },
      states: {
        booting: {
          on: {
            start: [
              { guard: 'hasPendingRequest', target: 'waiting', actions: 'resumeRequest' },
              { target: 'idle', actions: 'resumeResendTimer' },
            ],
          },
        },
        idle: {
          on: {
            op: [
              { guard: 'isSendOp', actions: 'sendStreamMessage' },
              { target: 'waiting', actions: 'startCharge' },
            ],
            response: { actions: 'handleLateResponse' },
          },
        },
        waiting: {
          on: {
            response: [
              { guard: 'isPendingResponse', target: 'idle', actions: 'handleChargeResponse' },
              { actions: 'handleLateResponse' },
            ],
            answerTimeout: [
              { guard: 'hasRetries', actions: 'retryRequest' },
              { target: 'idle', actions: 'abandonCharge' },
            ],
          },
        },
      },
    },
  }),
})
