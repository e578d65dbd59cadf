import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { crdtInvariants, crdtMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { initCrdtReplica, crdtSpec } from './definitions.ts'
import { labelCrdtMessage, getCrdtVisuals, getCrdtPendingPeers, getCrdtReplicaEntries, viewCrdtNode } from './view.ts'

/**
 * Conflict-free replicated data types: each replica serves requests locally, gossips its changes and merges those of
 * its peers. Counters, sets and registers follow Shapiro et al. 2011; deltas and their acknowledgements follow Almeida,
 * Shoker & Baquero 2018.
 *
 * Reads of counters and sets are left out of the client history, because no checker model supports increments or
 * removals.
 */
export const protocol = defineProtocol(crdtSpec, rules, {
  id: 'crdt',
  version: 3,
  title: 'Conflict-free replicated data types',
  wallClockOps: ['write', 'remove'],
  operations: [
    {
      op: 'increment',
      label: 'Increment',
      by: 'client',
      takes: ['key', 'value'],
      semantics: 'add',
      of: 'counter',
      template: 'add {value} to {key}',
    },
    {
      op: 'decrement',
      label: 'Decrement',
      by: 'client',
      takes: ['key', 'value'],
      semantics: 'add',
      of: 'counter',
      template: 'subtract {value} from {key}',
    },
    { op: 'count', label: 'Read counter', by: 'client', takes: ['key'], changes: false },
    { op: 'add', label: 'Add', by: 'client', takes: ['key', 'value'], semantics: 'add', of: 'set' },
    {
      op: 'remove',
      label: 'Remove',
      by: 'client',
      takes: ['key', 'value'],
      removes: true,
      template: 'remove {value} from {key}',
    },
    { op: 'elements', label: 'List elements', by: 'client', takes: ['key'], changes: false },
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
  ],
  // A wipe loses unreplicated updates, but the rest stays correct because the replica starts a new entry.
  tolerates: [...DEFAULT_TOLERATED_FAULTS, 'wipe'],
  invariants: crdtInvariants,
  optionalChecks: [
    { check: 'counts-add-up', requests: { change: 'increment', undo: 'decrement', read: 'count' } },
    { check: 'all-know-in-the-end', requests: { change: 'add', undo: 'remove', read: 'elements' } },
  ],
  metrics: crdtMetrics,
  view: viewCrdtNode,
  label: labelCrdtMessage,
  visuals: getCrdtVisuals,
  replica: getCrdtReplicaEntries,
  pendingPeers: getCrdtPendingPeers,
  start: initCrdtReplica,
  chart: {
    initial: 'booting',
    states: {
      booting: { on: { start: { target: 'serving', actions: 'startCrdtReplica' } } },
      serving: {
        on: {
          request: { actions: 'handleCrdtRequest' },
          gossipTimeout: { actions: 'sendCrdtGossip' },
          gossip: { actions: 'handleCrdtGossip' },
          gossipAck: { actions: 'handleCrdtGossipAck' },
        },
      },
    },
  },
})
