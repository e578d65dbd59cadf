import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { defineNodeKind } from '../../../core/protocol-kit/define-node-kind.ts'
import { quorumInvariants } from './invariants.ts'
import { quorumMetrics } from './metrics.ts'
import * as coordinator from './rules/coordinator.ts'
import * as replicaRules from './rules/replica-and-repair.ts'
import { initQuorumClient, initQuorumServer, quorumSpec, type QuorumNodeState } from './definitions.ts'
import { formatQuorumValue } from './versioned-values.ts'
import {
  labelQuorumMessage,
  getQuorumVisuals,
  getWritesLostToReadRepair,
  getQuorumReplicaEntries,
  viewQuorumNode,
} from './view.ts'

const rules = { ...coordinator, ...replicaRules }

const client = defineNodeKind(quorumSpec, rules, {
  start: initQuorumClient,
  chart: {
    initial: 'idle',
    on: {
      got: { actions: 'handleReplicaGetResponse' },
      kept: { actions: 'handleReplicaPutAck' },
      deadlineTimeout: { actions: 'expireOverdueQuorumOps' },
      againTimeout: { actions: 'retryReplicaRequests' },
    },
    states: {
      idle: { on: { start: { actions: 'startQuorumNode' }, op: { target: 'asked', actions: 'startQuorumOperation' } } },
      asked: {
        always: [
          { guard: 'isAwaitingCoordinator', target: 'waiting' },
          { guard: 'isInReadPhase', target: 'gathering' },
          { guard: 'isInWritePhase', target: 'storing' },
        ],
      },
      waiting: {
        on: { response: { actions: 'finishDelegatedQuorumOp' } },
        always: { guard: 'areAllQuorumOpsDone', target: 'idle' },
      },
      gathering: {
        always: [
          { guard: 'isInWritePhase', target: 'storing' },
          { guard: 'areAllQuorumOpsDone', target: 'idle' },
        ],
      },
      storing: { always: { guard: 'areAllQuorumOpsDone', target: 'idle' } },
    },
  },
})

/**
 * Leaderless quorum replication: a coordinator contacts all replicas and waits for R or W of them. With R + W > N this
 * is Gifford's weighted voting, as used in Dynamo; with majorities and write-back it is the atomic register of Attiya,
 * Bar-Noy and Dolev (ABD).
 */
export const protocol = defineProtocol(quorumSpec, rules, {
  id: 'quorum',
  version: 2,
  title: 'Read and write quorums',
  idLabels: {
    messages: { got: 'get reply', kept: 'put ack' },
    timers: { again: 'retry', handoff: 'hinted handoff', scrub: 'anti-entropy' },
    states: { asked: 'starting', gathering: 'read phase', storing: 'write phase' },
  },
  client,
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'add', label: 'Add to a list', by: 'client', takes: ['key', 'value'], semantics: 'add' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
    { op: 'cas', label: 'Compare-and-set', by: 'client', takes: ['key', 'value'], semantics: 'cas' },
  ],
  clientsPickServer: ({ coordination }) => coordination === 'client',
  invariants: quorumInvariants,
  optionalChecks: [{ check: 'enough-answered' }],
  metrics: quorumMetrics,
  /** Warns unless R + W > N, which guarantees that read and write quorums overlap (Gifford 1979). */
  configWarnings: ({ readQuorum: r, writeQuorum: w }, n) =>
    r + w > n ? [] : [`R + W = ${r} + ${w} is not greater than N = ${n}, so a read may miss the latest write.`],
  // A step copies the keys, and its note contains a value as text.
  estimateStepCost: ({ context }: NodeState<QuorumNodeState>) =>
    Object.values(context.disk?.copies ?? {}).reduce(
      (cost, { value }) => cost + (20 + formatQuorumValue(value).length) / 250,
      1,
    ),
  view: viewQuorumNode,
  visuals: getQuorumVisuals,
  replica: getQuorumReplicaEntries,
  repairOverwrites: getWritesLostToReadRepair,
  label: labelQuorumMessage,
  start: initQuorumServer,
  persistent: (_node, { disk }, { rules: on }) => (on['stored-before-ack'] ? disk : undefined),
  chart: {
    initial: 'booting',
    states: {
      booting: { on: { start: { target: 'serving', actions: 'startQuorumNode' } } },
      serving: {
        initial: 'replica',
        on: {
          request: { actions: 'coordinateQuorumRequest' },
          get: { actions: 'handleReplicaGet' },
          put: { actions: 'handleReplicaPut' },
          got: { actions: 'handleReplicaGetResponse' },
          kept: { actions: 'handleReplicaPutAck' },
          deadlineTimeout: { actions: 'expireOverdueQuorumOps' },
          againTimeout: { actions: 'retryReplicaRequests' },
          handoffTimeout: { actions: 'sendHintedHandoffs' },
          scrubTimeout: { actions: 'runAntiEntropy' },
        },
        states: {
          replica: { always: { guard: 'hasOpenQuorumOps', target: 'coordinator' } },
          coordinator: { always: { guard: 'hasNoQuorumOps', target: 'replica' } },
        },
      },
    },
  },
})
