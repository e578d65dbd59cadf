import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { invariants, measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, crdt } from './definitions.ts'
import { label, marks, owes, replica, view } from './view.ts'

/**
 * Replicas that never ask each other first: each does what a client asks for at once, tells the others when it can, and merges what it
 * hears. Counters, sets and registers as in Shapiro et al. 2011; deltas and their confirmations as in Almeida, Shoker & Baquero 2018.
 *
 * What counters and sets answer has no place in the clients' history: none of its models has an addend or a removal.
 */
export const protocol = defineProtocol(crdt, rules, {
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
      template: 'take {value} from {key}',
    },
    { op: 'count', label: 'Count', by: 'client', takes: ['key'], changes: false },
    { op: 'add', label: 'Add', by: 'client', takes: ['key', 'value'], semantics: 'add', of: 'set' },
    {
      op: 'remove',
      label: 'Remove',
      by: 'client',
      takes: ['key', 'value'],
      removes: true,
      template: 'remove {value} from {key}',
    },
    { op: 'elements', label: 'List', by: 'client', takes: ['key'], changes: false },
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
  ],
  // A lost disk loses what nobody else had, but what is left stays right: whoever lost it begins a new entry.
  tolerates: [...DEFAULT_TOLERATED_FAULTS, 'wipe'],
  invariants,
  optionalChecks: [
    { check: 'counts-add-up', requests: { change: 'increment', undo: 'decrement', read: 'count' } },
    { check: 'all-know-in-the-end', requests: { change: 'add', undo: 'remove', read: 'elements' } },
  ],
  metrics: measures,
  view,
  label,
  visuals: marks,
  replica,
  pendingPeers: owes,
  start: boot,
  chart: {
    initial: 'booting',
    states: {
      booting: { on: { start: { target: 'serving', actions: 'begin' } } },
      serving: {
        on: {
          request: { actions: 'serve' },
          gossipTimeout: { actions: 'gossip' },
          gossip: { actions: 'hear' },
          gossipAck: { actions: 'confirm' },
        },
      },
    },
  },
})
