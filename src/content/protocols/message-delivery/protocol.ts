import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { defineNodeKind } from '../../../core/protocol-kit/define-node-kind.ts'
import { deliveryInvariants, deliveryMetrics } from './invariants.ts'
import * as clientRules from './rules/charge-client.ts'
import * as serverRules from './rules/charge-server.ts'
import * as streamRules from './rules/sequenced-streams.ts'
import { initDeliveryServer, initDeliveryClient, messageDeliverySpec } from './definitions.ts'
import {
  viewDeliveryClient,
  labelDeliveryMessage,
  getDeliveryVisuals,
  deliveryReplicaAccessors,
  viewDeliveryNode,
} from './view.ts'

const rules = { ...streamRules, ...clientRules, ...serverRules }

/**
 * Message delivery over a lossy network: streams with optional sequence numbers and acknowledgements, and retried
 * requests with or without idempotency keys.
 */
export const protocol = defineProtocol(messageDeliverySpec, rules, {
  id: 'channel',
  version: 2,
  title: 'Message delivery and retries',
  idLabels: { timers: { answer: 'response' } },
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
  invariants: deliveryInvariants,
  metrics: deliveryMetrics,
  view: viewDeliveryNode,
  clientView: viewDeliveryClient,
  label: labelDeliveryMessage,
  visuals: getDeliveryVisuals,
  ...deliveryReplicaAccessors,
  replicates: false,

  start: initDeliveryServer,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'serving',
    states: {
      serving: {
        on: {
          data: [
            { guard: 'lacksSequenceNumber', actions: 'deliverUnsequencedMessage' },
            { guard: 'isDuplicateMessage', actions: 'reackDuplicateMessage' },
            { actions: 'deliverSequencedMessage' },
          ],
          charge: [
            { guard: 'hasInvalidChargeSignature', actions: 'ignoreBadlySignedCharge' },
            { guard: 'isChargeInProgress', actions: 'ignoreInProgressRetry' },
            { guard: 'hasKnownIdempotencyKey', actions: 'resendIdempotentResponse' },
            { guard: 'mustStoreIdempotencyKeyFirst', actions: 'storeIdempotencyKey' },
            { actions: 'handleCharge' },
          ],
          chargeTimeout: { actions: 'applyNextPaymentCharge' },
          start: { guard: 'isChargeCountingEnabled', actions: 'scheduleChargeRecount' },
          recountTimeout: { actions: 'recountPaymentCharges' },
        },
      },
    },
  },

  client: defineNodeKind(messageDeliverySpec, rules, {
    start: initDeliveryClient,
    chart: {
      initial: 'booting',
      on: {
        ack: { actions: 'handleSequencedMessageAck' },
        resendTimeout: { actions: 'retransmitOldestUnacked' },
      },
      states: {
        booting: {
          on: {
            start: [
              { guard: 'hasPendingCharge', target: 'waiting', actions: 'resendChargeAfterCrash' },
              { target: 'idle', actions: 'resumeResendTimer' },
            ],
          },
        },
        idle: {
          on: {
            op: [
              { guard: 'isSendMessageOp', actions: 'sendSequencedMessage' },
              { target: 'waiting', actions: 'sendChargeRequest' },
            ],
            response: { actions: 'reportLateChargeOutcome' },
          },
        },
        waiting: {
          on: {
            response: [
              { guard: 'isResponseToPendingCharge', target: 'idle', actions: 'handleChargeResponse' },
              { actions: 'reportLateChargeOutcome' },
            ],
            answerTimeout: [
              { guard: 'hasRetriesLeft', actions: 'retryChargeRequest' },
              { target: 'idle', actions: 'abandonCharge' },
            ],
          },
        },
      },
    },
  }),
})
