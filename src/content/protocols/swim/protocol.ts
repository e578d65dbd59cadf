import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants, measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, swim } from './definitions.ts'
import { label, marks, view } from './view.ts'

const probing = { actions: ['missTarget', 'probeNext'], target: 'pinging' } as const
const onAck = [{ guard: 'isOfTarget', target: 'idle', actions: 'hearAck' }, { actions: 'hearAck' }] as const

/** Das, Gupta & Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol", 2002. */
export const protocol = defineProtocol(swim, rules, {
  id: 'swim',
  version: 1,
  title: 'Membership by gossip (SWIM)',
  takesIn: 'all',
  operations: [
    {
      op: 'list',
      label: 'Ask how many there are',
      by: 'client',
      takes: [],
      changes: false,
      template: 'ask how many there are',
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
    initial: 'booting',
    on: {
      ping: { actions: 'answer' },
      pingReq: { actions: 'tryTarget' },
      ack: { actions: 'hearAck' },
      suspicionTimeout: { actions: 'giveUp' },
      request: { actions: 'serve' },
    },
    states: {
      booting: { on: { start: { target: 'idle', actions: 'begin' } } },
      idle: { on: { periodTimeout: { target: 'pinging', actions: 'probeNext' } } },
      pinging: {
        on: {
          periodTimeout: probing,
          ackTimeout: { target: 'asking', actions: 'askOthers' },
          ack: onAck,
        },
      },
      /** Others try. */
      asking: { on: { periodTimeout: probing, ack: onAck } },
    },
  },
})
