import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { serviceInvariants, serviceMetrics } from './invariants.ts'
import * as calls from './rules/downstream-calls.ts'
import * as addressCache from './rules/address-cache.ts'
import * as migration from './rules/customer-migration.ts'
import * as processing from './rules/request-queue.ts'
import { initServiceNode, serviceDiskSchema, serviceCallsSpec } from './definitions.ts'
import { labelServiceMessage, getServiceVisuals, paymentReplicaAccessors, viewServiceNode } from './view.ts'

const admission = [
  // Ignore the retry: the response to the original request answers it.
  { guard: 'isRetryOfPendingRequest' },
  { guard: 'isCustomerMigrated', actions: 'forwardToCustomersNewServer' },
  { guard: 'isQueueFull', actions: 'rejectQueueFull' },
] as const

const whenFree = [...admission, { target: 'busy', actions: 'acceptServiceRequest' }] as const
const whenBusy = [...admission, { actions: 'enqueueServiceRequest' }] as const

const rules = {
  ...processing,
  ...calls,
  ...migration,
  evictExpiredServiceAddresses: addressCache.evictExpiredServiceAddresses,
}

/** Services that call each other. Each processes one request at a time and responds once its dependencies have. */
export const protocol = defineProtocol(serviceCallsSpec, rules, {
  id: 'services',
  version: 1,
  title: 'Service calls (RPC)',
  idLabels: {
    messages: { answer: 'call response', refuse: 'rejection', move: 'migration', movedIn: 'migration ack' },
    timers: { answer: 'response', move: 'migration', forget: 'cache expiry' },
    states: { free: 'idle' },
  },
  operations: [
    { op: 'ask', label: 'Send a request', by: 'client', takes: ['key'], changes: false, template: 'get {key}' },
    { op: 'mend', label: 'Request a repair', by: 'client', takes: ['key'], changes: false, template: 'repair {key}' },
    {
      op: 'pay',
      label: 'Make a payment',
      by: 'client',
      takes: ['key', 'value'],
      semantics: 'append',
      template: 'pay {value} from {key}',
    },
    {
      op: 'put',
      label: 'Store a value',
      by: 'client',
      takes: ['key', 'value'],
      valueMayBeServer: true,
      template: 'set {key} to {value}',
    },
    { op: 'look', label: 'Read a stored value', by: 'client', takes: ['key'], changes: false, template: 'get {key}' },
    { op: 'job', label: 'Submit a job', by: 'operator', takes: ['key'], template: 'get {key}' },
  ],
  invariants: serviceInvariants,
  metrics: serviceMetrics,
  view: viewServiceNode,
  label: labelServiceMessage,
  visuals: getServiceVisuals,
  ...paymentReplicaAccessors,
  replicates: false,
  start: initServiceNode,
  diskSchema: serviceDiskSchema,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'free',
    on: {
      answer: { actions: 'handleDownstreamResponse' },
      refuse: { actions: 'handleDownstreamRejection' },
      answerTimeout: { actions: 'handleDownstreamTimeout' },
      move: { actions: 'receiveMigratingCustomer' },
      movedIn: { actions: 'finishCustomerMigration' },
      moveTimeout: { actions: 'sendMigratingCustomer' },
      forgetTimeout: { actions: 'evictExpiredServiceAddresses' },
    },
    states: {
      free: { on: { request: whenFree, call: whenFree, op: whenFree } },
      busy: {
        on: {
          request: whenBusy,
          call: whenBusy,
          op: whenBusy,
          workTimeout: [
            { guard: 'hasQueuedRequests', actions: ['finishLocalServiceWork', 'startNextServiceRequest'] },
            { target: 'free', actions: 'finishLocalServiceWork' },
          ],
        },
      },
    },
  },
})
