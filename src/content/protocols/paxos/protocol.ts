import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { getEvenClusterWarnings } from '../../../core/protocol-kit/quorum.ts'
import { paxosInvariants, paxosMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { initPaxosServer, paxosDiskSchema, paxosSpec } from './definitions.ts'
import { labelPaxosMessage, getPaxosVisuals, viewPaxosNode } from './view.ts'

/** Single-decree Paxos (Lamport, "Paxos Made Simple", 2001). Each server is proposer, acceptor and learner. */
export const protocol = defineProtocol(paxosSpec, rules, {
  id: 'paxos',
  version: 1,
  title: 'Paxos',
  idLabels: {
    messages: {
      prepare: 'Prepare',
      promise: 'Promise',
      accept: 'Accept',
      accepted: 'Accepted',
      refuse: 'Nack',
      chosen: 'Chosen',
    },
  },
  operations: [
    { op: 'propose', label: 'Propose a value', by: 'client', takes: ['value'], template: 'propose {value}' },
  ],
  invariants: paxosInvariants,
  metrics: paxosMetrics,
  optionalChecks: [{ check: 'falls-silent' }],
  configWarnings: (_config, servers) => getEvenClusterWarnings(servers),
  view: viewPaxosNode,
  label: labelPaxosMessage,
  visuals: getPaxosVisuals,
  replicates: false,
  start: initPaxosServer,
  diskSchema: paxosDiskSchema,
  persistent: (_server, { disk }, { rules: { 'promise-is-durable': isDurable } }) => (isDurable ? disk : undefined),
  chart: {
    initial: 'idle',
    on: {
      prepare: { actions: 'handlePrepare' },
      accept: { actions: 'handleAcceptRequest' },
    },
    states: {
      idle: {
        on: {
          request: { target: 'preparing', actions: 'handleProposeRequest' },
          chosen: { target: 'learned', actions: 'learnChosenValue' },
        },
      },
      preparing: {
        entry: 'sendPaxosPrepare',
        always: { guard: 'hasPromiseQuorum', target: 'proposing' },
        on: {
          promise: { actions: 'handlePromise' },
          refuse: { actions: 'handleProposalNack' },
          retryTimeout: { target: 'preparing', reenter: true },
          request: { actions: 'addClientToProposal' },
          chosen: { target: 'learned', actions: 'learnChosenValue' },
        },
      },
      proposing: {
        entry: 'sendAccept',
        always: { guard: 'hasAcceptQuorum', target: 'learned', actions: 'announceChosenValue' },
        on: {
          accepted: { actions: 'recordAcceptedReply' },
          refuse: { actions: 'handleProposalNack' },
          retryTimeout: { target: 'preparing' },
          request: { actions: 'addClientToProposal' },
          chosen: { target: 'learned', actions: 'learnChosenValue' },
        },
      },
      learned: {
        on: { request: { actions: 'respondWithChosenValue' } },
      },
    },
  },
})
