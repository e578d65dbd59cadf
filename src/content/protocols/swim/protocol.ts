import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { swimInvariants, swimMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { getChangedSwimEntries, initSwimNode, swimSpec, type SwimNodeState } from './definitions.ts'
import { labelSwimMessage, getSwimVisuals, viewSwimNode } from './view.ts'

const onUnackedPeriod = { actions: ['suspectProbeTarget', 'probeNextMember'], target: 'pinging' } as const
const onAck = [
  { guard: 'isAckForProbeTarget', target: 'idle', actions: 'handlePingAck' },
  { actions: 'handlePingAck' },
] as const

/** Das, Gupta & Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol", 2002. */
export const protocol = defineProtocol(swimSpec, rules, {
  id: 'swim',
  version: 1,
  title: 'SWIM gossip membership',
  idLabels: {
    messages: { pingReq: 'ping-req' },
    timers: { period: 'protocol period' },
    states: { asking: 'probing indirectly' },
  },
  admitsServers: 'all',
  operations: [
    { op: 'list', label: 'Count members', by: 'client', takes: [], changes: false, template: 'count the members' },
    { op: 'suspect', label: 'Suspect a member', by: 'operator', takes: [], template: 'suspect a random neighbor' },
  ],
  invariants: swimInvariants,
  metrics: swimMetrics,
  estimateStepCost: ({ context }: NodeState<SwimNodeState>) =>
    1 + getChangedSwimEntries(context.changedEntries).length / 16,
  view: viewSwimNode,
  label: labelSwimMessage,
  visuals: getSwimVisuals,
  replicates: false,
  start: initSwimNode,
  chart: {
    initial: 'booting',
    on: {
      ping: { actions: 'handlePing' },
      pingReq: { actions: 'handlePingReq' },
      ack: { actions: 'handlePingAck' },
      suspicionTimeout: { actions: 'declareSuspectsDead' },
      op: { actions: 'suspectRandomNeighbor' },
      request: { actions: 'replyWithLiveMemberCount' },
    },
    states: {
      booting: { on: { start: { target: 'idle', actions: 'startSwimProbeTimer' } } },
      idle: { on: { periodTimeout: { target: 'pinging', actions: 'probeNextMember' } } },
      pinging: {
        on: {
          periodTimeout: onUnackedPeriod,
          ackTimeout: { target: 'asking', actions: 'sendPingReqs' },
          ack: onAck,
        },
      },
      /** Waiting for an ack from an indirect probe. */
      asking: { on: { periodTimeout: onUnackedPeriod, ack: onAck } },
    },
  },
})
