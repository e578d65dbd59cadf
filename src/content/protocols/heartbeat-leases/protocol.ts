import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { heartbeatInvariants, heartbeatMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { initHeartbeatNode, heartbeatLeasesSpec } from './definitions.ts'
import { labelHeartbeatMessage, getHeartbeatVisuals, viewHeartbeatNode } from './view.ts'

/**
 * Heartbeat failure detection in two setups: members that monitor each other, optionally with indirect probes, or one
 * monitor that assigns tasks to workers, with or without leases.
 */
export const protocol = defineProtocol(heartbeatLeasesSpec, rules, {
  id: 'heartbeat',
  version: 2,
  title: 'Heartbeats and leases',
  idLabels: {
    messages: {
      beat: 'heartbeat',
      answer: 'forwarded response',
      reached: 'probe ack',
      invite: 'new task',
      grant: 'lease',
    },
    timers: { beat: 'heartbeat', silence: 'failure detection' },
  },
  operations: [
    {
      op: 'ask',
      label: 'Send a request',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'reach {key} through {to}',
      serverArgument: { in: 'key', label: 'Target node', except: 'asked' },
    },
  ],
  invariants: heartbeatInvariants,
  metrics: heartbeatMetrics,
  view: viewHeartbeatNode,
  label: labelHeartbeatMessage,
  visuals: getHeartbeatVisuals,
  replicates: false,
  start: initHeartbeatNode,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'booting',
    on: {
      request: { actions: 'routeToKeyOwner' },
      forward: { actions: 'answerOrForwardToKeyOwner' },
      answer: { actions: 'relayKeyOwnerResponse' },
    },
    states: {
      booting: {
        on: {
          start: [
            {
              guard: 'isAllToAllMonitoring',
              target: 'member',
              actions: ['startFailureDetector', 'broadcastHeartbeat'],
            },
            { guard: 'isHeartbeatMonitor', target: 'monitor', actions: 'startHeartbeatMonitor' },
            { target: 'worker', actions: 'requestWorkerTaskLease' },
          ],
        },
      },
      member: {
        on: {
          beatTimeout: { actions: 'broadcastHeartbeat' },
          beat: { actions: 'markSenderAlive' },
          silenceTimeout: { actions: 'suspectOverduePeers' },
          probe: { actions: 'relayIndirectProbe' },
          ping: { actions: 'handleHeartbeatProbePing' },
          pong: { actions: 'relayPongToProber' },
          reached: { actions: 'handleIndirectProbeSuccess' },
          probeTimeout: { actions: 'handleHeartbeatProbeTimeout' },
        },
      },
      monitor: {
        on: {
          beat: { actions: 'grantWorkerTaskLease' },
          silenceTimeout: { actions: 'dropOverdueWorkers' },
          handoverTimeout: { actions: 'reassignDeadWorkerTasks' },
        },
      },
      worker: {
        on: {
          beatTimeout: { actions: 'requestWorkerTaskLease' },
          invite: { actions: 'requestWorkerTaskLease' },
          grant: { actions: 'acceptWorkerTaskLease' },
          workTimeout: { actions: 'workOnLeasedTasks' },
          leaseTimeout: { actions: 'handleTaskLeaseTimeout' },
        },
      },
    },
  },
})
