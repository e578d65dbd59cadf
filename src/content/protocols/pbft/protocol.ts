import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DELAY_ONLY_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { getPbftForgeryForms, getPbftForgeableFields, PBFT_FORGEABLE_FIELD_TYPES } from './byzantine-message-forms.ts'
import { initPbftByzantineMemory, updatePbftByzantineMemory } from './byzantine-memory.ts'
import { pbftByzantineStrategies } from './byzantine-strategies.ts'
import * as checkpointRules from './checkpoint-rules.ts'
import { pbftClientNodeKind } from './client.ts'
import { initPbftReplica, pbftSpec } from './definitions.ts'
import { pbftInvariants, pbftMetrics } from './invariants.ts'
import { PBFT_MESSAGE_NAMES } from './messages.ts'
import * as normalCaseRules from './normal-case-rules.ts'
import { getPbftFaultBound } from './replica-state-helpers.ts'
import * as retransmissionRules from './retransmission-rules.ts'
import * as viewChangeRules from './view-change-rules.ts'
import { getPbftVisuals, labelPbftMessage, viewPbftClient, viewPbftReplica } from './view.ts'

const TOLERATED_FAULTS = [
  ...DELAY_ONLY_FAULTS,
  ...(['byzantine', 'crash', 'restart', 'lossy', 'drop', 'duplicate', 'timeout'] as const),
]

const ignoreUnacceptable = [
  { guard: 'isForStalePbftView', actions: 'ignoreStalePbftView' },
  { guard: 'isOutsideWaterMarks', actions: 'ignoreOutsideWaterMarks' },
] as const
const onExecutedRequest = {
  guard: 'isRequestAlreadyExecuted',
  actions: ['resendCachedReply', 'startStatusTimerOnRequest'],
} as const
const onCheckpointQuorum = { guard: 'hasCheckpointQuorum', actions: 'garbageCollectPbftLog' } as const

/**
 * Castro & Liskov, "Practical Byzantine Fault Tolerance", 1999, §4.1 to §4.5: the protocol with signatures, and without
 * the optimizations of §5.
 */
export const protocol = defineProtocol(
  pbftSpec,
  { ...normalCaseRules, ...checkpointRules, ...viewChangeRules, ...retransmissionRules },
  {
    id: 'pbft',
    version: 1,
    title: 'PBFT',
    leaderTitle: 'primary',
    idLabels: { messages: PBFT_MESSAGE_NAMES, timers: { view: 'view change', status: 'retransmission' } },
    operations: [
      {
        op: 'submit',
        label: 'Submit a request',
        by: 'client',
        takes: ['value'],
        template: 'submit {value}',
        exampleValue: 'A',
      },
    ],
    laneLabels: {
      prepared: 'prepared {request}',
      executes: 'execute {request}',
      executesNull: 'execute ∅',
      stabilizes: 'stable #{seq}',
      installsState: 'install #{seq}',
      startsView: 'view {view}',
      entersView: 'view {view}',
    },
    assumes: (_config, servers) => ({ tolerates: TOLERATED_FAULTS, maxFaulty: getPbftFaultBound(servers) }),
    typicalCluster: () => ({
      sizes: [4],
      clients: 2,
      createWorkload: ({ clients }, untilMs, { integer, pick }) =>
        Array.from({ length: clients.length > 0 ? integer('requests', 2, 6) : 0 }, (_, i) => ({
          atMs: integer(`at ${i}`, 0, Math.max(0, Math.floor(untilMs * 0.8))),
          client: pick(`client ${i}`, clients),
          op: 'submit',
          value: 'ABCDEF'.charAt(i),
        })),
    }),
    byzantine: {
      start: initPbftByzantineMemory,
      observe: updatePbftByzantineMemory,
      getForms: getPbftForgeryForms,
      partTypes: PBFT_FORGEABLE_FIELD_TYPES,
      toParts: getPbftForgeableFields,
      strategies: pbftByzantineStrategies,
    },
    invariants: pbftInvariants,
    metrics: pbftMetrics,
    view: viewPbftReplica,
    visuals: getPbftVisuals,
    label: labelPbftMessage,
    client: pbftClientNodeKind,
    clientView: viewPbftClient,
    clientsPickServer: () => true,
    replicates: false,
    start: initPbftReplica,
    chart: {
      initial: 'replica',
      states: {
        replica: {
          initial: 'normal',
          on: {
            start: { guard: 'hasPbftReplicaRestarted', actions: 'sendPbftStatus' },
            request: [onExecutedRequest, { actions: ['trackPendingPbftRequest', 'startStatusTimerOnRequest'] }],
            prePrepare: [...ignoreUnacceptable, { actions: 'recordPrePrepare' }],
            prepare: [...ignoreUnacceptable, { actions: 'recordPbftVote' }],
            commit: [...ignoreUnacceptable, { actions: 'recordPbftVote' }],
            checkpoint: { actions: 'recordCheckpointMessage' },
            viewTimeout: { target: '.viewChange', actions: 'suspectPbftPrimary' },
            viewChange: { actions: 'recordViewChangeMessage' },
            newView: [
              { guard: 'isOutdatedNewView' },
              { guard: 'isValidNewView', target: '.normal.backup', actions: 'acceptNewView' },
              { actions: 'rejectNewView' },
            ],
            statusTimeout: { actions: 'sendPbftStatus' },
            status: { actions: ['sendStateTransfer', 'resendMissingPbftMessages'] },
            state: [
              { guard: 'stateMatchesDigest', actions: 'installTransferredState' },
              { actions: 'rejectTransferredState' },
            ],
          },
          states: {
            normal: {
              initial: 'backup',
              always: [
                { guard: 'mustJoinViewChange', target: 'viewChange', actions: 'joinPbftViewChange' },
                { guard: 'hasPrepareQuorum', actions: 'sendPbftCommit' },
                { guard: 'hasCommitQuorum', actions: 'markPbftRequestCommitted' },
                { guard: 'isCheckpointDue', actions: 'takePbftCheckpoint' },
                { guard: 'isNextRequestCommitted', actions: 'executeNextPbftRequest' },
                onCheckpointQuorum,
                { guard: 'mustStartRequestTimer', actions: 'startViewChangeTimer' },
              ],
              states: {
                backup: {
                  always: [
                    { guard: 'isPbftPrimary', target: 'primary' },
                    { guard: 'hasNewPrePrepare', actions: 'sendPbftPrepare' },
                  ],
                  on: {
                    request: [
                      onExecutedRequest,
                      {
                        actions: ['trackPendingPbftRequest', 'relayRequestToPbftPrimary', 'startStatusTimerOnRequest'],
                      },
                    ],
                  },
                },
                primary: { always: { guard: 'canAssignSequenceNumber', actions: 'sendPrePrepare' } },
              },
            },
            viewChange: {
              always: [
                { guard: 'mustJoinViewChange', actions: 'joinPbftViewChange' },
                onCheckpointQuorum,
                { guard: 'canSendNewView', target: 'normal.primary', actions: 'sendNewView' },
                { guard: 'isWaitingForNewView', actions: 'startViewChangeTimer' },
              ],
            },
          },
        },
      },
    },
  },
)
