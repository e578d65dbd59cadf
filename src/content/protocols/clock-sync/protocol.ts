import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { clockSyncSpec, initClockSyncNode, type ClockSyncState } from './definitions.ts'
import { clockSyncInvariants, clockSyncMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { isTimeServerOrCoordinator, usesBerkeley } from './rules.ts'
import { getClockSyncVisuals, labelClockSyncMessage, viewClockSyncNode } from './view.ts'

/** The states of Cristian's algorithm and of NTP, which differ in how a client takes a sample. */
const createClientServerStates = <const Action extends 'takeCristianSample' | 'takeNtpSample'>(takeSample: Action) =>
  ({
    initial: 'client',
    states: {
      client: {
        initial: 'unsynchronized',
        always: { guard: 'isTimeServerOrCoordinator', target: 'server' },
        on: {
          op: { target: '.waiting', actions: 'requestServerTime' },
          pollTimeout: { target: '.waiting', actions: 'requestServerTime' },
        },
        states: {
          unsynchronized: {},
          waiting: {
            on: {
              time: [
                { guard: 'isLatestTimeResponse', target: 'synchronized', actions: [takeSample, 'setClockBySample'] },
                { guard: 'isNewTimeResponse', actions: [takeSample, 'setClockBySample'] },
              ],
            },
          },
          synchronized: {},
        },
      },
      server: { on: { timeRequest: { actions: 'receiveTimeRequest' } } },
    },
  }) as const

/** Physical clock synchronization: Cristian 1989, NTP (RFC 5905) and the Berkeley algorithm (Gusella & Zatti 1989). */
export const protocol = defineProtocol(clockSyncSpec, rules, {
  id: 'clock-sync',
  version: 1,
  title: 'Clock synchronization',
  idLabels: {
    messages: { timeRequest: 'TIME?', time: 'TIME', adjust: 'ADJUST' },
    states: { cristian: 'Cristian', ntp: 'NTP', berkeley: 'Berkeley' },
    guards: { usesNtp: 'uses NTP', usesBerkeley: 'uses Berkeley' },
  },
  leaderTitle: null,
  adjustsClocks: true,
  operations: [
    {
      op: 'sync',
      label: 'Synchronize',
      by: 'operator',
      takes: [],
      template: 'synchronize',
      isOffered: ({ context }) =>
        isTimeServerOrCoordinator(context as ClockSyncState) === usesBerkeley(context as ClockSyncState),
    },
  ],
  // A restarted Berkeley member could apply an old adjustment.
  assumes: ({ algorithm, maxDriftPpm }) => ({
    tolerates: DEFAULT_TOLERATED_FAULTS.filter(
      (kind) => algorithm !== 'berkeley' || (kind !== 'restart' && kind !== 'diskFull'),
    ),
    maxDriftPpm,
  }),
  typicalCluster: ({ algorithm }) => ({
    sizes: algorithm === 'berkeley' ? [4, 2, 3, 5] : [3, 2, 4],
    clients: 0,
    createWorkload: ({ servers }, untilMs) =>
      (algorithm === 'berkeley' ? servers.slice(0, 1) : servers.slice(1)).map((node) => ({
        op: 'sync',
        node,
        poissonPerSecond: 6,
        untilMs,
      })),
  }),
  invariants: clockSyncInvariants,
  metrics: clockSyncMetrics,
  view: viewClockSyncNode,
  label: labelClockSyncMessage,
  visuals: getClockSyncVisuals,
  replicates: false,
  start: initClockSyncNode,
  chart: {
    initial: 'starting',
    on: {
      op: { actions: 'rejectClockSyncCommand' },
      processingTimeout: { actions: 'sendDelayedTimeResponse' },
      timeRequest: { actions: 'ignoreStaleTimeMessage' },
      time: { actions: 'ignoreStaleTimeMessage' },
      adjust: { actions: 'ignoreStaleTimeMessage' },
    },
    states: {
      starting: {
        on: {
          start: [
            { guard: 'usesBerkeley', target: 'berkeley', actions: 'startClockPolling' },
            { guard: 'usesNtp', target: 'ntp', actions: 'startClockPolling' },
            { target: 'cristian', actions: 'startClockPolling' },
          ],
        },
      },
      cristian: createClientServerStates('takeCristianSample'),
      ntp: createClientServerStates('takeNtpSample'),
      berkeley: {
        initial: 'member',
        states: {
          member: {
            initial: 'idle',
            always: { guard: 'isTimeServerOrCoordinator', target: 'coordinator' },
            on: {
              timeRequest: {
                guard: 'isNewBerkeleyRound',
                target: '.polled',
                actions: ['joinBerkeleyRound', 'stopClockSlew', 'receiveTimeRequest'],
              },
            },
            states: {
              idle: {},
              polled: {
                on: { adjust: { guard: 'isCurrentBerkeleyRound', target: 'idle', actions: 'applyClockAdjustment' } },
              },
            },
          },
          coordinator: {
            initial: 'idle',
            states: {
              idle: {
                on: {
                  op: { target: 'collecting', actions: ['stopClockSlew', 'startBerkeleyRound'] },
                  pollTimeout: { target: 'collecting', actions: ['stopClockSlew', 'startBerkeleyRound'] },
                },
              },
              collecting: {
                always: { guard: 'hasAllClockSamples', target: 'idle', actions: 'sendClockAdjustments' },
                on: {
                  time: { guard: 'isAwaitedTimeResponse', actions: 'takeCristianSample' },
                  roundTimeout: { target: 'idle', actions: 'sendClockAdjustments' },
                  op: { actions: 'skipBerkeleyRound' },
                  pollTimeout: { actions: 'skipBerkeleyRound' },
                },
              },
            },
          },
        },
      },
    },
  },
})
