import { defaultClientView } from '../../../core/protocol-kit/client.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { client } from './client.ts'
import { invariants, measures } from './invariants.ts'
import * as merging from './rules/merging.ts'
import * as waiting from './rules/waiting.ts'
import * as writing from './rules/writing.ts'
import { boot, register } from './definitions.ts'
import { label, marks, replica, view } from './view.ts'

const rules = { ...writing, ...waiting, ...merging }

/**
 * Registers that every server takes writes to: each writes here and tells the others later. What they then agree on is decided by
 * stamps (Cassandra, DFS Replication), or left open by version vectors (Dynamo, Riak).
 */
export const protocol = defineProtocol(register, rules, {
  id: 'register',
  version: 2,
  title: 'Registers with many writers',
  wallClockOps: ['write'],
  clientClockFaults: ({ order }) => (order === 'client clock' ? ['skew', 'drift'] : []),
  client,
  clientView: defaultClientView,
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
  ],
  invariants,
  optionalChecks: [{ check: 'enough-answered' }],
  metrics: measures,
  view,
  visuals: marks,
  replica,
  label,
  start: boot,
  chart: {
    initial: 'booting',
    states: {
      booting: { on: { start: { target: 'serving', actions: 'begin' } } },
      serving: {
        on: {
          request: [
            { guard: 'isRead', actions: 'read' },
            { guard: 'isRepeated', actions: 'recognise' },
            { guard: 'isWrite', actions: 'write' },
            { actions: 'refuseUnknown' },
          ],
          ask: { actions: 'answer' },
          tell: { actions: 'hear' },
          replicate: { actions: 'takeIn' },
          sync: { actions: 'takeIn' },
          syncTimeout: { actions: 'sendSync' },
          stampTimeout: { actions: 'waitedOut' },
        },
      },
    },
  },
})
