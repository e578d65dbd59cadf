import type { RandomWorkloadGenerator } from '../../../core/engine/system-model.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { ONLY_REPLICATED_2PC, ONLY_PLAIN_MULTI_PAXOS, multiPaxosSpec, type MultiPaxosConfig } from './definitions.ts'
import { multiPaxosLogInvariants, multiPaxosLogMetrics } from './invariants.ts'
import * as acceptor from './rules/acceptor.ts'
import * as bankShard from './rules/bank-shard.ts'
import * as coordinator from './rules/coordinator.ts'
import * as keyValueStore from './rules/key-value-store.ts'
import * as participant from './rules/participant.ts'
import * as proposer from './rules/proposer.ts'
import { getMultiPaxosStateToPersist, initMultiPaxosServer, isMultiPaxosLeader } from './server-state.ts'
import { multiPaxosDiskSchema, type MultiPaxosNode, type MultiPaxosServerState } from './server-state.ts'
import { groupTxnInvariants, groupTxnMetrics } from './transaction-invariants.ts'
import { listAccountNames } from './bank-transaction-model.ts'
import { multiPaxosReplicaAccessors, getMultiPaxosVisuals, labelMultiPaxosMessage, viewMultiPaxosNode } from './view.ts'

const rules = {
  ...acceptor,
  ...proposer,
  ...keyValueStore,
  ...bankShard,
  ...coordinator,
  ...participant,
  isSingleLog: ({ groups }: MultiPaxosServerState) => groups.length === 0,
}

const createWorkload =
  ({ algorithm, groups }: MultiPaxosConfig): RandomWorkloadGenerator['createWorkload'] =>
  ({ clients }, untilMs, rng) =>
    Array.from({ length: clients.length === 0 ? 0 : algorithm === 'multi-paxos' ? 24 : 8 }, (_, i) => {
      const { chance, integer, pick } = rng.scope(i)
      const when = { atMs: integer('at', 0, untilMs - 1), client: pick('client', clients) }
      if (algorithm === 'multi-paxos')
        return { ...when, key: 'x', ...(chance('writes', 0.7) ? { op: 'write', value: i + 1 } : { op: 'read' }) }
      const accounts = listAccountNames(groups)
      const payer = pick('payer', accounts)
      const others = accounts.filter((account) => account !== payer)
      const payees = chance('all', 0.3) ? others.join() : pick('payee', others)
      return { ...when, op: 'transfer', key: `${payer}>${payees}`, value: chance('overdraws', 0.1) ? 9000 : 10 + i }
    }).toSorted((a, b) => a.atMs - b.atMs)

const nackIfBelowPromise = { guard: 'isBelowPromisedBallot', actions: 'sendPaxosNack' } as const

/** Returns the parts of a replica's chart that do not depend on its state machine, which `execute` runs. */
function createReplicaChartParts<const Execute extends string>(execute: Execute) {
  const accept = ['acceptProposal', 'learnAnnouncedSlots', execute] as const
  const heartbeat = ['handlePaxosHeartbeat', 'learnAnnouncedSlots', execute] as const
  const yieldToHigherBallot = {
    prepare: [nackIfBelowPromise, { target: 'follower', actions: ['stepDownAsProposer', 'promiseBallot'] }],
    accept: [nackIfBelowPromise, { target: 'follower', actions: ['stepDownAsProposer', ...accept] }],
    heartbeat: [nackIfBelowPromise, { target: 'follower', actions: ['stepDownAsProposer', ...heartbeat] }],
    nack: { guard: 'isNackForBallot', target: 'follower', actions: ['stepDownAsProposer', 'startPaxosElectionTimer'] },
  } as const
  return {
    booting: {
      always: [
        { guard: 'isInitialPaxosProposer', target: 'candidate' },
        { target: 'follower', actions: [execute, 'startPaxosElectionTimer'] },
      ],
    },
    followerOn: {
      prepare: [nackIfBelowPromise, { actions: 'promiseBallot' }],
      accept: [nackIfBelowPromise, { actions: accept }],
      heartbeat: [nackIfBelowPromise, { actions: heartbeat }],
      chosen: { actions: ['learnChosenValues', execute] },
      electionTimeout: { target: 'candidate' },
      op: { target: 'candidate' },
    },
    candidate: {
      entry: ['startNewBallot', 'startPaxosElectionTimer'],
      always: { guard: 'hasMajorityOfPromises', target: 'leader', actions: ['recoverOpenSlots', 'becomePaxosLeader'] },
    },
    candidateOn: {
      ...yieldToHigherBallot,
      promise: { guard: 'isNewPromiseForBallot', actions: 'recordPromise' },
      electionTimeout: { target: 'candidate', reenter: true },
      op: { target: 'candidate', reenter: true },
    },
    leaderOn: {
      ...yieldToHigherBallot,
      catchUp: { actions: 'answerPaxosCatchUp' },
      heartbeatTimeout: { actions: 'sendPaxosHeartbeats' },
      resendTimeout: { actions: 'resendAccepts' },
      op: { actions: 'noteAlreadyLeader' },
    },
  } as const
}

const replica = createReplicaChartParts('executeChosenCommands')
const groupMember = createReplicaChartParts('executeChosenTxnRecords')

const routeTransfer = [
  { guard: 'isInvalidTransfer', actions: 'rejectBankTransfer' },
  { guard: 'isCoordinatedByOtherGroup', actions: 'redirectToCoordinatorGroup' },
] as const

/**
 * Multi-Paxos (Lamport, "Paxos Made Simple", 2001, §3), and two-phase commit between groups that each run it (Corbett et
 * al., "Spanner", 2012, §4.2.1). Every server is a proposer, an acceptor and a learner of its group's log.
 */
export const protocol = defineProtocol(multiPaxosSpec, rules, {
  id: 'multi-paxos',
  version: 1,
  title: 'Multi-Paxos',
  idLabels: {
    messages: {
      ...Object.fromEntries(
        'prepare promise accept accepted nack heartbeat chosen'.split(' ').map((id) => [id, id.toUpperCase()]),
      ),
      catchUp: 'CATCH-UP',
      txnPrepare: 'Prepare (2PC)',
      vote: 'Vote',
      decision: 'Decision',
      ack: 'Ack',
      inquiry: 'Decision request',
    },
  },
  operations: [
    {
      ...ONLY_PLAIN_MULTI_PAXOS,
      op: 'write',
      label: 'Write',
      by: 'client',
      takes: ['key', 'value'],
      semantics: 'write',
    },
    { ...ONLY_PLAIN_MULTI_PAXOS, op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
    {
      ...ONLY_REPLICATED_2PC,
      op: 'transfer',
      label: 'Transfer (A>B or A>B,C)',
      by: 'client',
      takes: ['key', 'value'],
      template: 'transfer {value}',
    },
    {
      op: 'elect',
      label: 'Start phase 1',
      by: 'operator',
      takes: [],
      template: 'start phase 1',
      isOffered: (node: MultiPaxosNode) => !isMultiPaxosLeader(node),
    },
  ],
  validateSetup: ({ algorithm, groups }, { length }) =>
    algorithm === 'two-phase-commit' && length < groups
      ? { found: String(length), expected: `at least ${groups} servers, one for each group` }
      : undefined,
  assumes: () => ({ tolerates: DEFAULT_TOLERATED_FAULTS }),
  typicalCluster: (config) => ({
    sizes: config.algorithm === 'multi-paxos' ? [3, 5] : [3 * config.groups],
    clients: config.algorithm === 'multi-paxos' ? 3 : 2,
    createWorkload: createWorkload(config),
  }),
  configWarnings: ({ heartbeatMs, electionTimeoutMs: [minTimeoutMs] }) =>
    heartbeatMs < minTimeoutMs
      ? []
      : [
          `The heartbeat interval is ${heartbeatMs} ms, but a follower can time out after ${minTimeoutMs} ms, so it may replace a healthy leader.`,
        ],
  invariants: [...groupTxnInvariants, ...multiPaxosLogInvariants],
  metrics: [...groupTxnMetrics, ...multiPaxosLogMetrics],
  view: viewMultiPaxosNode,
  label: labelMultiPaxosMessage,
  visuals: getMultiPaxosVisuals,
  ...multiPaxosReplicaAccessors,
  start: initMultiPaxosServer,
  diskSchema: multiPaxosDiskSchema,
  persistent: getMultiPaxosStateToPersist,
  chart: {
    initial: 'booting',
    states: {
      booting: { on: { start: [{ guard: 'isSingleLog', target: 'replica' }, { target: 'groupMember' }] } },
      replica: {
        initial: 'booting',
        states: {
          booting: replica.booting,
          follower: { on: { ...replica.followerOn, request: { actions: 'redirectToPaxosLeader' } } },
          candidate: {
            ...replica.candidate,
            on: { ...replica.candidateOn, request: { actions: 'queuePaxosCommand' } },
          },
          leader: {
            initial: 'proposing',
            on: replica.leaderOn,
            states: {
              proposing: {
                entry: 'executeAndProposeCommands',
                always: { guard: 'mustRepeatPhase1', target: 'preparing' },
                on: {
                  request: { actions: ['queuePaxosCommand', 'executeAndProposeCommands'] },
                  accepted: {
                    guard: 'isNewAcceptanceForBallot',
                    actions: ['recordSlotAcceptance', 'executeAndProposeCommands'],
                  },
                },
              },
              preparing: {
                entry: 'repeatPhase1',
                always: { guard: 'hasMajorityOfPromises', target: 'proposing', actions: 'recoverOpenSlots' },
                on: {
                  request: { actions: 'queuePaxosCommand' },
                  promise: { guard: 'isNewPromiseForBallot', actions: 'recordPromise' },
                  resendTimeout: { actions: 'resendPaxosPrepare' },
                },
              },
            },
          },
        },
      },
      groupMember: {
        initial: 'booting',
        states: {
          booting: groupMember.booting,
          follower: {
            on: { ...groupMember.followerOn, request: [...routeTransfer, { actions: 'redirectToPaxosLeader' }] },
          },
          candidate: {
            ...groupMember.candidate,
            on: { ...groupMember.candidateOn, request: [...routeTransfer, { actions: 'queueBankTransfer' }] },
          },
          leader: {
            initial: 'recovering',
            on: groupMember.leaderOn,
            states: {
              recovering: {
                entry: 'recoverTxnRecords',
                always: { guard: 'hasExecutedRecoveredSlots', target: 'serving' },
                on: {
                  request: [...routeTransfer, { actions: 'queueBankTransfer' }],
                  accepted: {
                    guard: 'isNewAcceptanceForBallot',
                    actions: ['recordSlotAcceptance', 'recoverTxnRecords'],
                  },
                },
              },
              serving: {
                entry: ['restorePreparedTxns', 'advanceGroupTxns'],
                on: {
                  request: [...routeTransfer, { actions: ['queueBankTransfer', 'advanceGroupTxns'] }],
                  accepted: {
                    guard: 'isNewAcceptanceForBallot',
                    actions: ['recordSlotAcceptance', 'advanceGroupTxns'],
                  },
                  txnPrepare: { actions: ['queueTxnPrepare', 'advanceGroupTxns'] },
                  vote: { actions: ['countParticipantGroupVote', 'advanceGroupTxns'] },
                  decision: { actions: ['replicateTxnDecision', 'advanceGroupTxns'] },
                  ack: { actions: ['countParticipantGroupAck', 'advanceGroupTxns'] },
                  inquiry: { actions: ['answerTxnDecisionRequest', 'advanceGroupTxns'] },
                  transactionTimeout: { actions: ['retryOrAbortTransactions', 'advanceGroupTxns'] },
                },
              },
            },
          },
        },
      },
    },
  },
})
