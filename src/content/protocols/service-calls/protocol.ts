import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants, metrics } from './invariants.ts'
import * as calls from './rules/calls.ts'
import * as addressCache from './rules/address-cache.ts'
import * as migration from './rules/migration.ts'
import * as processing from './rules/processing.ts'
import { initServiceState, diskSchema, servicesSpec } from './definitions.ts'
import { label, visuals, replica, view } from './view.ts'

const admission = [
  // Ignore the retry: the response to the original request answers it.
  { guard: 'isAlreadyInProgress' },
  { guard: 'isCustomerMigrated', actions: 'forwardMigrated' },
  { guard: 'isQueueFull', actions: 'rejectQueueFull' },
] as const

const rules = { ...processing, ...calls, ...migration, evictExpiredAddresses: addressCache.evictExpiredAddresses }

/** Services that call each other. Each processes one request at a time and responds once its dependencies have. */
export const protocol = defineProtocol(servicesSpec, rules, {
  id: 'services',
  version: 1,
  title: 'Services that call each other',
  operations: [
    {
      op: 'ask',
      label: 'Ask for something',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'show {key}',
    },
    {
      op: 'mend',
      label: 'Have something mended',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'mend {key}',
    },
    {
      op: 'pay',
      label: 'Pay',
      by: 'client',
      takes: ['key', 'value'],
      semantics: 'append',
      template: 'pay {value} from {key}',
    },
    {
      op: 'put',
      label: 'Have something kept',
      by: 'client',
      takes: ['key', 'value'],
      valueMayBeServer: true,
      template: 'set {key} to {value}',
    },
    {
      op: 'look',
      label: 'Look at what is kept',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'show {key}',
    },
    { op: 'job', label: 'One more request', by: 'operator', takes: ['key'], template: 'show {key}' },
  ],
  invariants,
  metrics,
  view,
  label,
  visuals,
  replica,
  replicates: false,
  start: initServiceState,
  diskSchema,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'free',
    on: {
      answer: { actions: 'handleCallResponse' },
      refuse: { actions: 'handleCallRejection' },
      answerTimeout: { actions: 'handleCallTimeout' },
      move: { actions: 'receiveCustomerData' },
      movedIn: { actions: 'finishMigration' },
      moveTimeout: { actions: 'sendCustomerData' },
      forgetTimeout: { actions: 'evictExpiredAddresses' },
    },
    states: {
      free: {
        on: {
          request: [...admission, { target: 'busy', actions: 'acceptRequest' }],
          call: [...admission, { target: 'busy', actions: 'acceptRequest' }],
          op: [...admission, { target: 'busy', actions: 'acceptRequest' }],
        },
      },
      busy: {
        on: {
          request: [...admission, { actions: 'enqueueRequest' }],
          call: [...admission, { actions: 'enqueueRequest' }],
          op: [...admission, { actions: 'enqueueRequest' }],
          workTimeout: [
            { guard: 'hasQueuedRequests', actions: ['finishWork', 'startNextRequest'] },
            { target: 'free', actions: 'finishWork' },
          ],
        },
      },
    },
  },
})
