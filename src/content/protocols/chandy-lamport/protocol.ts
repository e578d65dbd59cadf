import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants, measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, money } from './definitions.ts'
import { label, marks, view } from './view.ts'

/** Chandy & Lamport, "Distributed Snapshots: Determining Global States of Distributed Systems", 1985, with banks that pay each other. */
export const protocol = defineProtocol(money, rules, {
  id: 'money',
  version: 1,
  title: 'Distributed snapshots (Chandy-Lamport)',
  operations: [
    {
      op: 'pay',
      label: 'Pay another bank',
      by: 'client',
      takes: ['key', 'value'],
      template: 'pay {value} to {key}',
      serverArgument: { in: 'key', label: 'Who gets it', except: 'asked' },
    },
    {
      op: 'count',
      label: 'Count the money',
      by: 'client',
      takes: [],
      changes: false,
      template: 'count the money',
    },
  ],
  invariants,
  metrics: measures,
  view,
  label,
  visuals: marks,
  replicates: false,
  start: boot,
  chart: {
    initial: 'open',
    on: {
      request: [{ guard: 'isCount', actions: 'beginCount' }, { actions: 'pay' }],
      payment: { actions: 'receive' },
      marker: { actions: 'receive' },
      missing: { actions: 'sendAgain' },
      report: { actions: 'hearReport' },
    },
    states: { open: {} },
  },
})
