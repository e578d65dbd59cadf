import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { warnIfEvenClusterSize } from '../../../core/protocol-kit/quorum.ts'
import { invariants, measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, paxos } from './definitions.ts'
import { label, marks, view } from './view.ts'

/** Paxos for a single value: Lamport, "Paxos Made Simple", 2001. Each server is proposer, acceptor and learner. */
export const protocol = defineProtocol(paxos, rules, {
  id: 'paxos',
  version: 1,
  title: 'Paxos',
  operations: [
    { op: 'propose', label: 'Ask for a value', by: 'client', takes: ['value'], template: 'have {value} chosen' },
  ],
  invariants,
  metrics: measures,
  optionalChecks: [{ check: 'falls-silent' }],
  configWarnings: (_config, servers) => warnIfEvenClusterSize(servers),
  view,
  label,
  visuals: marks,
  replicates: false,
  start: boot,
  persistent: (_server, { disk }, { rules: { 'promise-is-durable': isDurable } }) => (isDurable ? disk : undefined),
  chart: {
    initial: 'idle',
    on: {
      prepare: { actions: 'promise' },
      accept: { actions: 'accept' },
    },
    states: {
      idle: {
        on: {
          request: { target: 'preparing', actions: 'wish' },
          chosen: { target: 'learned', actions: 'learn' },
        },
      },
      preparing: {
        entry: 'prepare',
        always: { guard: 'isHeeded', target: 'proposing' },
        on: {
          promise: { actions: 'countPromise' },
          refuse: { actions: 'heedRefusal' },
          retryTimeout: { target: 'preparing', reenter: true },
          request: { actions: 'waitToo' },
          chosen: { target: 'learned', actions: 'learn' },
        },
      },
      proposing: {
        entry: 'propose',
        always: { guard: 'isAccepted', target: 'learned', actions: 'choose' },
        on: {
          accepted: { actions: 'countAccepted' },
          refuse: { actions: 'heedRefusal' },
          retryTimeout: { target: 'preparing' },
          request: { actions: 'waitToo' },
          chosen: { target: 'learned', actions: 'learn' },
        },
      },
      learned: {
        on: { request: { actions: 'tellChosen' } },
      },
    },
  },
})
