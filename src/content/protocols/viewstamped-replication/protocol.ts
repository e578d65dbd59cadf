import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { getEvenClusterWarnings, majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { initVrReplica, vrSpec, type VrReplicaState } from './definitions.ts'
import { vrInvariants, vrMetrics } from './invariants.ts'
import { parseInitialVrLogs } from './log.ts'
import * as normal from './normal-case-rules.ts'
import * as recovery from './recovery-rules.ts'
import * as viewChange from './view-change-rules.ts'
import { getVrReplicaVisuals, vrReplicaAccessors, labelVrMessage, viewVrReplica, vrMessageNames } from './view.ts'

const rules = { ...normal, ...viewChange, ...recovery }

/** A full disk crashes a replica, which could exceed the number of tolerated failures. */
const tolerates = DEFAULT_TOLERATED_FAULTS.filter((kind) => kind !== 'diskFull')

const earlierView = { guard: 'isFromEarlierVrView', actions: 'ignoreEarlierVrView' } as const
const missedView = { guard: 'isFromLaterVrView', target: '#stateTransfer', actions: 'requestStateOfNewView' } as const
const missedStartView = { ...missedView, guard: 'isFromCurrentVrView' } as const
const newView = { guard: 'isFromLaterVrView', target: '#backup', actions: 'handleStartView' } as const
const gapInLog = { guard: 'isMissingLogEntries', actions: ['requestMissingEntries', 'learnCommitNumber'] } as const
const primaryTimeout = { target: '#gathering', actions: ['suspectVrPrimary', 'sendStartViewChange'] } as const
const ignored = { actions: 'ignoreWhileRecovering' } as const
const joinWith = <Count extends string>(count: Count) =>
  ({
    guard: 'isFromLaterVrView',
    target: '#gathering',
    actions: ['joinVrViewChange', 'sendStartViewChange', count],
  }) as const

/** Viewstamped Replication (Liskov and Cowling, "Viewstamped Replication Revisited", 2012), without reconfiguration. */
export const protocol = defineProtocol(vrSpec, rules, {
  id: 'viewstamped-replication',
  version: 1,
  title: 'Viewstamped Replication',
  leaderTitle: 'primary',
  idLabels: {
    messages: { ...vrMessageNames, request: 'REQUEST', response: 'REPLY' },
    states: { viewChange: 'view-change', gathering: 'gathering replicas', awaitingView: 'awaiting new view' },
    guards: {
      isFromCurrentVrView: 'same view',
      isFromLaterVrView: 'later view',
      isFromEarlierVrView: 'earlier view',
      isPrimaryOfOwnView: 'is primary',
      mustRunVrRecovery: 'restarted',
      hasEnoughStartViewChanges: 'f others joined',
      hasEnoughDoViewChanges: 'f + 1 logs',
      hasEnoughRecoveryResponses: 'f + 1 responses',
      recoversIntoAbandonedView: 'later view on disk',
      isUsableVrNewState: 'fits the log',
    },
  },
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
  ],
  invariants: vrInvariants,
  metrics: vrMetrics,
  tolerates,
  assumes: (_config, servers) => ({ tolerates, maxCrashes: servers - majorityOf(servers) }),
  isRecovering: ({ context }: NodeState) => (context as Partial<VrReplicaState>).hasLostState === true,
  typicalCluster: () => ({
    sizes: [3, 5],
    clients: 2,
    createWorkload: ({ servers, clients }, untilMs, { integer, pick }) =>
      Array.from({ length: clients.length > 0 ? 16 : 0 }, (_, i) => ({
        atMs: integer(`at ${i}`, 0, Math.floor(untilMs) - 1),
        client: pick(`client ${i}`, clients),
        to: pick(`to ${i}`, servers),
        key: 'x',
        ...(i % 3 === 2 ? { op: 'read' } : { op: 'write', value: i + 1 }),
      })),
  }),
  validateSetup({ initialLogs }, { length }) {
    if (length < 3) return { found: String(length), expected: 'at least 3 replicas' }
    const logs = parseInitialVrLogs(initialLogs)
    if (logs?.length === 0 || logs?.length === length) return undefined
    const expected = `a view and a log for each of the ${length} replicas, such as “0: a b”, separated by semicolons`
    return { knob: 'initialLogs', found: `“${initialLogs}”`, expected }
  },
  configWarnings: ({ commitIntervalMs, viewChangeTimeoutMs }, servers) => [
    ...getEvenClusterWarnings(servers),
    ...(commitIntervalMs < viewChangeTimeoutMs
      ? []
      : [
          `The COMMIT interval is ${commitIntervalMs} ms, but a backup times out after ${viewChangeTimeoutMs} ms, so it may replace a healthy primary.`,
        ]),
  ],
  view: viewVrReplica,
  label: labelVrMessage,
  visuals: getVrReplicaVisuals,
  ...vrReplicaAccessors,
  start: initVrReplica,
  /** The top-level states are the paper's three values of `status`. */
  chart: {
    initial: 'normal',
    states: {
      normal: {
        initial: 'backup',
        on: {
          prepare: [missedView, earlierView],
          commit: [missedView, earlierView],
          startViewChange: [joinWith('recordStartViewChange'), earlierView],
          doViewChange: [joinWith('recordDoViewChange'), earlierView],
          startView: [newView, earlierView],
          recovery: { actions: 'answerRecoveryRequest' },
        },
        states: {
          backup: {
            id: 'backup',
            on: {
              start: [
                {
                  guard: 'mustRunVrRecovery',
                  target: '#recovering',
                  actions: ['chooseRecoveryNonce', 'sendRecoveryRequest'],
                },
                {
                  guard: 'isPrimaryOfOwnView',
                  target: 'primary',
                  actions: ['skipRecoveryIfRestarted', 'startAsVrPrimary'],
                },
                { actions: ['skipRecoveryIfRestarted', 'startAsVrBackup'] },
              ],
              request: { actions: 'redirectToVrPrimary' },
              prepare: [gapInLog, { guard: 'isFromCurrentVrView', actions: ['sendPrepareOk', 'learnCommitNumber'] }],
              commit: [gapInLog, { guard: 'isFromCurrentVrView', actions: 'learnCommitNumber' }],
              newState: { guard: 'isUsableVrNewState', actions: 'installVrNewState' },
              viewChangeTimeout: primaryTimeout,
            },
          },
          primary: {
            id: 'primary',
            on: {
              request: [
                { guard: 'isNewClientRequest', actions: 'sendVrPrepare' },
                { actions: 'answerRepeatedRequest' },
              ],
              prepareOk: [{ guard: 'isFromCurrentVrView', actions: 'recordPrepareOk' }, earlierView],
              commitTimeout: { actions: 'sendCommitWhenIdle' },
              getState: [{ guard: 'isFromCurrentVrView', actions: 'sendVrNewState' }, earlierView],
            },
          },
        },
      },
      viewChange: {
        initial: 'gathering',
        on: {
          request: { actions: 'dropRequestWhileUnavailable' },
          prepare: [missedView, missedStartView, earlierView],
          commit: [missedView, missedStartView, earlierView],
          startViewChange: [
            joinWith('recordStartViewChange'),
            { guard: 'isFromCurrentVrView', actions: 'recordStartViewChange' },
            earlierView,
          ],
          doViewChange: [
            joinWith('recordDoViewChange'),
            { guard: 'isFromCurrentVrView', actions: 'recordDoViewChange' },
            earlierView,
          ],
          startView: [newView, { ...newView, guard: 'isFromCurrentVrView' }, earlierView],
          recovery: { actions: 'ignoreRecoveryRequest' },
        },
        states: {
          gathering: {
            id: 'gathering',
            always: { guard: 'hasEnoughStartViewChanges', target: 'awaitingView', actions: 'sendDoViewChange' },
            on: { viewChangeTimeout: { actions: ['noteViewChangeLacksQuorum', 'sendStartViewChange'] } },
          },
          awaitingView: {
            always: {
              guard: 'hasEnoughDoViewChanges',
              target: '#primary',
              actions: ['startViewWithBestLog', 'startAsVrPrimary'],
            },
            on: { viewChangeTimeout: { target: 'gathering', actions: ['abandonViewChange', 'sendStartViewChange'] } },
          },
          stateTransfer: {
            id: 'stateTransfer',
            on: {
              newState: { guard: 'isUsableVrNewState', target: '#backup', actions: 'installVrNewState' },
              viewChangeTimeout: primaryTimeout,
            },
          },
        },
      },
      recovering: {
        id: 'recovering',
        always: [
          {
            guard: 'recoversIntoAbandonedView',
            target: '#gathering',
            actions: ['installVrRecoveryState', 'resumeViewChange', 'sendStartViewChange'],
          },
          { guard: 'hasEnoughRecoveryResponses', target: '#backup', actions: 'installVrRecoveryState' },
        ],
        on: {
          recoveryResponse: { actions: 'recordRecoveryResponse' },
          recoveryTimeout: { actions: ['noteRecoveryIncomplete', 'sendRecoveryRequest'] },
          request: { actions: 'dropRequestWhileUnavailable' },
          recovery: { actions: 'ignoreRecoveryRequest' },
          prepare: ignored,
          commit: ignored,
          startViewChange: ignored,
          doViewChange: ignored,
          startView: ignored,
        },
      },
    },
  },
})
