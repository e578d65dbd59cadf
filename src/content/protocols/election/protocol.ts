import type { NodeState } from '../../../core/engine/protocol.ts'
import type { SystemAssumptions } from '../../../core/engine/system-model.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DELAY_ONLY_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import * as bullyRules from './bully-rules.ts'
import { electionSpec, initElectionNode, type ElectionConfig } from './definitions.ts'
import { validateElectionIds } from './assign-node-ids.ts'
import { electionInvariants, electionMetrics } from './invariants.ts'
import * as ringRules from './ring-rules.ts'
import { isNodeInElection, labelElectionMessage, viewElectionNode } from './view.ts'

function getAssumptions({ algorithm, skipCrashed, ackTimeoutMs, answerTimeoutMs }: ElectionConfig): SystemAssumptions {
  if (algorithm === 'bully')
    return { tolerates: ['crash', 'restart', 'skew'], reliable: true, maxDelayMs: answerTimeoutMs / 2 }
  const links = { fifo: true, reliable: true }
  return skipCrashed
    ? { ...links, tolerates: ['skew'], maxDelayMs: ackTimeoutMs / 2 }
    : { ...links, tolerates: DELAY_ONLY_FAULTS }
}

/** The leader is a non-participant too. */
const nonParticipantTransitions = {
  op: { guard: 'isElectCommand', target: 'participant', actions: ['joinRingElection', 'startRingElection'] },
  election: [
    { guard: 'carriesSuspectedId', target: 'participant', actions: ['ackRingMessage', 'discardAndRestartElection'] },
    { guard: 'isOwnCandidateId', target: 'leader', actions: ['ackRingMessage', 'announceRingLeader'] },
    {
      guard: 'isLargerCandidateId',
      target: 'participant',
      actions: ['ackRingMessage', 'joinRingElection', 'forwardLargerCandidateId'],
    },
    { target: 'participant', actions: ['ackRingMessage', 'joinRingElection', 'replaceSmallerCandidateId'] },
  ],
} as const

const onCommandToElect = { guard: 'isElectCommand', target: 'awaitingAnswer', actions: 'noteManualElection' } as const
const onElectionAfterDeciding = [
  { guard: 'isFromEndedElection', actions: 'answerBullyElection' },
  { target: 'awaitingAnswer', actions: 'takeOverBullyElection' },
] as const

/**
 * Elects the node with the highest id: on a one-way ring (Chang & Roberts, "An Improved Algorithm for Decentralized
 * Extrema-Finding in Circular Configurations of Processes", 1979), or with the bully algorithm (Garcia-Molina,
 * "Elections in a Distributed Computing System", 1982).
 */
export const protocol = defineProtocol(
  electionSpec,
  { ...ringRules, ...bullyRules },
  {
    id: 'election',
    version: 1,
    title: 'Ring and bully election',
    idLabels: {
      messages: {
        election: 'ELECTION',
        elected: 'ELECTED',
        ack: 'ACK',
        rejoin: 'REJOIN',
        answer: 'ANSWER',
        coordinator: 'COORDINATOR',
        heartbeat: 'HEARTBEAT',
      },
      timers: { ack: 'ACK', detector: 'failure detection' },
      states: { changRoberts: 'Chang–Roberts', nonParticipant: 'non-participant' },
      guards: { isChangRoberts: 'Chang–Roberts' },
    },
    operations: [
      {
        op: 'elect',
        label: 'Start an election',
        by: 'operator',
        takes: [],
        template: 'start an election',
        isOffered: (node: NodeState) => !isNodeInElection(node),
      },
      {
        op: 'detect',
        label: 'Suspect the coordinator',
        by: 'operator',
        takes: [],
        template: 'suspect the coordinator',
        only: { algorithm: ['bully'] },
        isOffered: ({ leaf }: NodeState) => leaf.path === 'bully.follower',
      },
    ],
    laneLabels: {
      startsRing: 'start',
      discardsSmaller: 'discard {id}',
      winsRing: 'leader',
      restartsRing: 'restart',
      startsBully: 'start',
      suspects: 'suspect {coordinator}',
      isHighest: 'coordinator',
      getsNoAnswer: 'coordinator',
      getsNoCoordinator: 'start again',
    },
    assumes: getAssumptions,
    validateSetup: validateElectionIds,
    typicalCluster: () => ({
      sizes: [5, 2, 3, 4, 6],
      clients: 0,
      // Each burst makes several nodes start at almost the same time.
      createWorkload: ({ servers }, untilMs, { integer, chance }) =>
        [0, 1].flatMap((burst) => {
          const startMs = integer(`burst ${burst}`, 0, Math.max(0, untilMs - 100))
          const first = integer(`first ${burst}`, 0, servers.length - 1)
          return servers.flatMap((node, i) => {
            const atMs = startMs + integer(`delay ${burst} ${node}`, 0, 1 + 60 * burst)
            return i === first || chance(`starts ${burst} ${node}`, 0.6) ? { atMs, node, op: 'elect' } : []
          })
        }),
    }),
    invariants: electionInvariants,
    metrics: electionMetrics,
    view: viewElectionNode,
    label: labelElectionMessage,
    replicates: false,
    start: initElectionNode,
    chart: {
      initial: 'booting',
      states: {
        booting: {
          on: {
            start: [
              { guard: 'isChangRoberts', target: 'changRoberts', actions: 'rejoinRing' },
              { guard: 'hasBullyNodeRestarted', target: 'bully.awaitingAnswer', actions: 'noteElectionAfterRestart' },
              { guard: 'isInitialBullyCoordinator', target: 'bully.coordinator' },
              { target: 'bully' },
            ],
          },
        },
        changRoberts: {
          initial: 'nonParticipant',
          on: {
            op: { actions: 'rejectRingElectionCommand' },
            elected: [
              {
                guard: 'carriesSuspectedId',
                target: '.participant',
                actions: ['ackRingMessage', 'discardAndRestartElection'],
              },
              { guard: 'isOwnCandidateId', actions: ['ackRingMessage', 'endLeaderAnnouncement'] },
              { target: '.nonParticipant', actions: ['ackRingMessage', 'recordRingLeader'] },
            ],
            ack: { actions: 'recordRingAck' },
            rejoin: { actions: 'readmitNodeToRing' },
            ackTimeout: [
              { guard: 'isCandidateUnresponsive', target: '.participant', actions: 'skipSuccessorAndRestartElection' },
              { actions: 'skipCrashedSuccessor' },
            ],
          },
          states: {
            nonParticipant: { on: nonParticipantTransitions },
            participant: {
              always: { guard: 'isAloneOnRing', target: 'leader', actions: 'electSelfOnEmptyRing' },
              on: {
                election: [
                  { guard: 'carriesSuspectedId', actions: ['ackRingMessage', 'discardAndRestartElection'] },
                  { guard: 'isOwnCandidateId', target: 'leader', actions: ['ackRingMessage', 'announceRingLeader'] },
                  { guard: 'isLargerCandidateId', actions: ['ackRingMessage', 'forwardLargerCandidateId'] },
                  { guard: 'isRestartedElection', actions: ['ackRingMessage', 'replaceSmallerCandidateId'] },
                  { actions: ['ackRingMessage', 'discardSmallerCandidateId'] },
                ],
              },
            },
            leader: { on: nonParticipantTransitions },
          },
        },
        bully: {
          initial: 'follower',
          on: {
            op: { actions: 'rejectBullyCommand' },
            election: { actions: 'answerBullyElection' },
            answer: { actions: 'ignoreBullyAnswer' },
            coordinator: { target: '.follower', actions: 'acceptBullyCoordinator' },
            heartbeat: { guard: 'isFromHigherCoordinator', target: '.follower', actions: 'acceptBullyCoordinator' },
          },
          states: {
            follower: {
              entry: 'startBullyFailureDetector',
              exit: 'stopBullyFailureDetector',
              on: {
                op: [onCommandToElect, { target: 'awaitingAnswer', actions: 'suspectBullyCoordinator' }],
                election: onElectionAfterDeciding,
                heartbeat: { guard: 'isFromCoordinator', actions: 'startBullyFailureDetector' },
                detectorTimeout: { target: 'awaitingAnswer', actions: 'suspectBullyCoordinator' },
              },
            },
            awaitingAnswer: {
              entry: 'sendElectionToHigherIds',
              exit: 'stopBullyAnswerTimer',
              always: { guard: 'hasNoHigherIdNode', target: 'coordinator', actions: 'announceBullyCoordinator' },
              on: {
                answer: { target: 'awaitingCoordinator', actions: 'awaitBullyCoordinator' },
                answerTimeout: { target: 'coordinator', actions: 'announceBullyCoordinator' },
              },
            },
            awaitingCoordinator: {
              exit: 'stopBullyCoordinatorTimer',
              on: { coordinatorTimeout: { target: 'awaitingAnswer', actions: 'noteBullyCoordinatorTimeout' } },
            },
            coordinator: {
              entry: 'startBullyHeartbeats',
              exit: 'stopBullyHeartbeats',
              on: {
                op: onCommandToElect,
                election: onElectionAfterDeciding,
                heartbeatTimeout: { actions: ['sendBullyHeartbeats', 'startBullyHeartbeats'] },
              },
            },
          },
        },
      },
    },
  },
)
