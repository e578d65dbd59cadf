import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DELAY_ONLY_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import * as centralRules from './central-rules.ts'
import { mutexSpec, type MutexNodeState } from './definitions.ts'
import { mutexInvariants } from './invariants.ts'
import * as maekawaRules from './maekawa-rules.ts'
import { mutexMetrics } from './metrics.ts'
import * as sharedRules from './rules.ts'
import { getMutexConfigWarnings, initMutexNode, validateMutexSetup } from './setup.ts'
import * as timestampRules from './lamport-ricart-agrawala-rules.ts'
import * as tokenRingRules from './token-ring-rules.ts'
import { getMutexVisuals, labelMutexMessage, viewMutexNode } from './view.ts'
import { getMutexRandomRunSetup } from './random-run-setup.ts'

const rules = { ...sharedRules, ...centralRules, ...tokenRingRules, ...timestampRules, ...maekawaRules }

const canRequest = ({ context }: NodeState<MutexNodeState>): boolean => context.job === 'process' && !context.request

/** Five algorithms for distributed mutual exclusion. In each, a process is in state RELEASED, WANTED or HELD. */
export const protocol = defineProtocol(mutexSpec, rules, {
  id: 'mutex',
  version: 1,
  title: 'Distributed mutual exclusion',
  leaderTitle: null,
  idLabels: {
    messages: {
      request: 'REQUEST',
      grant: 'GRANT',
      release: 'RELEASE',
      token: 'TOKEN',
      write: 'WRITE',
      ack: 'ACK',
      reply: 'REPLY',
      failed: 'FAILED',
      inquire: 'INQUIRE',
      relinquish: 'RELINQUISH',
      app: 'APP',
    },
    timers: { exit: 'critical section' },
    states: { released: 'RELEASED', wanted: 'WANTED', held: 'HELD', ricartAgrawala: 'Ricart–Agrawala' },
  },
  laneLabels: { multicasts: 'request {timestamp}', enters: 'enter', exits: 'exit', regenerates: 'token {generation}' },
  operations: [
    {
      op: 'request',
      label: 'Request the critical section',
      by: 'operator',
      takes: [],
      template: 'request the critical section',
      isOffered: canRequest,
    },
    {
      op: 'requestFor',
      label: 'Request for a given time (ms)',
      by: 'operator',
      takes: ['value'],
      exampleValue: '50',
      template: 'request the critical section for {value} ms',
      isOffered: canRequest,
    },
    {
      op: 'requestWithTimestamp',
      label: 'Request with a given timestamp',
      by: 'operator',
      takes: ['value'],
      exampleValue: '41',
      template: 'request the critical section with timestamp {value}',
      only: { algorithm: ['lamport', 'ricart-agrawala', 'maekawa'] },
      isOffered: (node: NodeState<MutexNodeState>) => canRequest(node) && node.context.hasClock,
    },
    {
      op: 'send',
      label: 'Send an application message',
      by: 'operator',
      takes: ['key'],
      template: 'send an application message to {key}',
      serverArgument: { in: 'key', label: 'Recipient', except: 'asked' },
    },
  ],
  assumes: ({ algorithm, rules: { 'fifo-links': isFifo } }) => ({
    tolerates: DELAY_ONLY_FAULTS,
    reliable: true,
    fifo: algorithm === 'maekawa' || (algorithm === 'lamport' && isFifo),
  }),
  usesDisk: ({ context }) => context.job === 'coordinator',
  typicalCluster: getMutexRandomRunSetup,
  validateSetup: validateMutexSetup,
  configWarnings: getMutexConfigWarnings,
  invariants: mutexInvariants,
  metrics: mutexMetrics,
  view: viewMutexNode,
  label: labelMutexMessage,
  visuals: getMutexVisuals,
  replicates: false,
  start: initMutexNode,
  chart: {
    initial: 'starting',
    on: {
      op: [{ guard: 'isAppSendCommand', actions: 'sendAppMessage' }, { actions: 'rejectMutexCommand' }],
      app: { actions: ['advanceLamportClock', 'receiveAppMessage'] },
      grant: { actions: 'ignoreUnexpectedMessage' },
      release: { actions: 'ignoreUnexpectedMessage' },
      reply: { actions: 'ignoreUnexpectedMessage' },
    },
    states: {
      starting: {
        on: {
          start: [
            { guard: 'isMutexCoordinator', target: 'coordinator', actions: 'recoverMutexCoordinator' },
            { guard: 'usesCentralMutex', target: 'central' },
            { guard: 'isSharedResource', target: 'resource' },
            { guard: 'usesTokenRing', target: 'tokenRing', actions: 'startTokenRingNode' },
            { guard: 'usesLamportMutex', target: 'lamport' },
            { guard: 'usesMaekawa', target: 'maekawa' },
            { target: 'ricartAgrawala' },
          ],
        },
      },

      central: {
        initial: 'released',
        states: {
          released: {
            on: {
              op: {
                guard: 'isValidMutexCommand',
                target: 'wanted',
                actions: ['createMutexRequest', 'requestLockFromCoordinator'],
              },
            },
          },
          wanted: { on: { grant: { target: 'held' } } },
          held: {
            entry: 'enterCriticalSection',
            on: { exitTimeout: { target: 'released', actions: ['exitCriticalSection', 'releaseLockToCoordinator'] } },
          },
        },
      },
      coordinator: {
        initial: 'free',
        states: {
          free: {
            on: { request: { actions: 'grantMutexRequest' } },
            always: { guard: 'isMutexHeld', target: 'granted' },
          },
          granted: {
            on: {
              request: { actions: 'queueMutexRequest' },
              release: { guard: 'isFromMutexHolder', actions: 'grantNextMutexRequest' },
            },
            always: { guard: 'isMutexFree', target: 'free' },
          },
        },
      },

      tokenRing: {
        initial: 'released',
        on: {
          token: [
            { guard: 'isTokenFencedOff', actions: 'discardStaleToken' },
            { guard: 'hasRingToken', actions: 'passDuplicateToken' },
            { actions: 'receiveToken' },
          ],
          tokenTimeout: { actions: 'createRingToken' },
        },
        states: {
          released: {
            on: {
              op: {
                guard: 'isValidMutexCommand',
                target: 'wanted',
                actions: ['createMutexRequest', 'noteWaitingForToken'],
              },
            },
            always: { guard: 'canPassToken', actions: 'passToken' },
          },
          wanted: { always: { guard: 'hasRingToken', target: 'held' } },
          held: {
            entry: ['enterCriticalSection', 'writeToSharedResource'],
            on: { exitTimeout: { target: 'released', actions: 'exitCriticalSection' } },
          },
        },
      },
      resource: {
        on: {
          write: [{ guard: 'isTokenFencedOff', actions: 'rejectFencedWrite' }, { actions: 'acceptResourceWrite' }],
        },
      },

      lamport: {
        initial: 'released',
        on: {
          request: { actions: ['advanceLamportClock', 'enqueueAndAckMutexRequest', 'recordLamportMutexPermission'] },
          ack: { actions: ['advanceLamportClock', 'receiveMutexAck', 'recordLamportMutexPermission'] },
          release: { actions: ['advanceLamportClock', 'dequeueReleasedMutexRequest', 'recordLamportMutexPermission'] },
          app: { actions: ['advanceLamportClock', 'receiveAppMessage', 'recordLamportMutexPermission'] },
        },
        states: {
          released: {
            on: {
              op: {
                guard: 'isValidMutexCommand',
                target: 'wanted',
                actions: [
                  'createMutexRequest',
                  'enqueueOwnMutexRequest',
                  'multicastMutexRequest',
                  'recordLamportMutexPermission',
                ],
              },
            },
          },
          wanted: { always: { guard: 'canEnterLamportMutex', target: 'held', actions: 'noteLamportMutexEntry' } },
          held: {
            entry: 'enterCriticalSection',
            on: { exitTimeout: { target: 'released', actions: ['exitCriticalSection', 'multicastMutexRelease'] } },
          },
        },
      },

      ricartAgrawala: {
        initial: 'released',
        on: { request: { actions: ['advanceLamportClock', 'sendMutexReply'] } },
        states: {
          released: {
            on: {
              op: {
                guard: 'isValidMutexCommand',
                target: 'wanted',
                actions: ['createMutexRequest', 'multicastMutexRequest'],
              },
            },
          },
          wanted: {
            on: {
              request: { guard: 'isOwnRequestOlder', actions: ['advanceLamportClock', 'deferMutexReply'] },
              reply: { guard: 'isNewMutexReply', actions: ['advanceLamportClock', 'recordMutexReply'] },
            },
            always: { guard: 'hasAllMutexReplies', target: 'held' },
          },
          held: {
            entry: 'enterCriticalSection',
            on: {
              request: { actions: ['advanceLamportClock', 'deferMutexReply'] },
              exitTimeout: { target: 'released', actions: ['exitCriticalSection', 'sendDeferredMutexReplies'] },
            },
          },
        },
      },

      maekawa: {
        initial: 'released',
        on: {
          request: { actions: ['advanceLamportClock', 'handleMaekawaMessage'] },
          grant: { actions: 'handleMaekawaMessage' },
          release: { actions: 'handleMaekawaMessage' },
          failed: { actions: 'handleMaekawaMessage' },
          inquire: { actions: 'handleMaekawaMessage' },
          relinquish: { actions: 'handleMaekawaMessage' },
        },
        states: {
          released: {
            on: {
              op: {
                guard: 'isValidMutexCommand',
                target: 'wanted',
                actions: ['createMutexRequest', 'requestMaekawaVotes'],
              },
            },
          },
          wanted: { always: { guard: 'hasAllMaekawaVotes', target: 'held' } },
          held: {
            entry: 'enterCriticalSection',
            on: { exitTimeout: { target: 'released', actions: ['exitCriticalSection', 'releaseMaekawaVotes'] } },
          },
        },
      },
    },
  },
})
