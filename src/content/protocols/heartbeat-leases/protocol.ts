import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants, metrics } from './invariants.ts'
import * as rules from './rules.ts'
import { initHeartbeatNode, heartbeatSpec } from './definitions.ts'
import { label, visuals, view } from './view.ts'

/**
 * Heartbeat failure detection in two setups: members that monitor each other, optionally with indirect probes, or one
 * monitor that assigns tasks to workers, with or without leases.
 */
export const protocol = defineProtocol(heartbeatSpec, rules, {
  id: 'heartbeat',
  version: 2,
  title: 'Heartbeats and leases',
  operations: [
    {
      op: 'ask',
      label: 'Ask',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'reach {key} through {to}',
      serverArgument: { in: 'key', label: 'Who is to be reached', except: 'asked' },
    },
  ],
  invariants,
  metrics,
  view,
  label,
  visuals,
  replicates: false,
  start: initHeartbeatNode,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'booting',
    on: {
      request: { actions: 'routeToKeyOwner' },
      forward: { actions: 'handleForward' },
      answer: { actions: 'relayAnswer' },
    },
    states: {
      booting: {
        on: {
          start: [
            { guard: 'isAllToAll', target: 'member', actions: ['startFailureDetector', 'broadcastHeartbeat'] },
            { guard: 'isMonitor', target: 'monitor', actions: 'startMonitor' },
            { target: 'worker', actions: 'requestLease' },
          ],
        },
      },
      member: {
        on: {
          beatTimeout: { actions: 'broadcastHeartbeat' },
          beat: { actions: 'handleHeartbeat' },
          silenceTimeout: { actions: 'suspectOverduePeers' },
          probe: { actions: 'handleProbe' },
          ping: { actions: 'handlePing' },
          pong: { actions: 'handlePong' },
          reached: { actions: 'handleProbeSuccess' },
          probeTimeout: { actions: 'handleProbeTimeout' },
        },
      },
      monitor: {
        on: {
          beat: { actions: 'grantLease' },
          silenceTimeout: { actions: 'dropOverdueWorkers' },
          handoverTimeout: { actions: 'reassignTasks' },
        },
      },
      worker: {
        on: {
          beatTimeout: { actions: 'requestLease' },
          invite: { actions: 'requestLease' },
          grant: { actions: 'handleGrant' },
          workTimeout: { actions: 'workOnTasks' },
          leaseTimeout: { actions: 'handleLeaseTimeout' },
        },
      },
    },
  },
})
