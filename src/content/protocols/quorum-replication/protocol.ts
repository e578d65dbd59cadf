import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { defineRole } from '../../../core/protocol-kit/role.ts'
import { invariants, measures } from './invariants.ts'
import * as coordinating from './rules/coordinating.ts'
import * as phases from './rules/phases.ts'
import * as replicating from './rules/replicating.ts'
import { bootClient, bootServer, quorum } from './definitions.ts'
import { label, marks, repairOverwrites, replica, view } from './view.ts'

const rules = { ...coordinating, ...replicating, ...phases }

/** The rounds of the operation that it has been asked for, one after the other. */
const client = defineRole(quorum, rules, {
  start: bootClient,
  chart: {
    initial: 'idle',
    on: {
      got: { actions: 'hearGot' },
      kept: { actions: 'hearKept' },
      deadlineTimeout: { actions: 'expire' },
      againTimeout: { actions: 'askAgain' },
    },
    states: {
      idle: { on: { start: { actions: 'begin' }, op: { target: 'asked', actions: 'ask' } } },
      asked: {
        always: [
          { guard: 'isDelegated', target: 'waiting' },
          { guard: 'isGathering', target: 'gathering' },
          { guard: 'isStoring', target: 'storing' },
        ],
      },
      waiting: {
        on: { response: { actions: 'hearAnswer' } },
        always: { guard: 'isAnswered', target: 'idle' },
      },
      gathering: {
        always: [
          { guard: 'isStoring', target: 'storing' },
          { guard: 'isAnswered', target: 'idle' },
        ],
      },
      storing: { always: { guard: 'isAnswered', target: 'idle' } },
    },
  },
})

/**
 * No server leads: whoever coordinates asks the replicas and waits for R or W of them. With R + W > N that is Gifford's weighted
 * voting and Dynamo's dial; with majorities and write-back it is the atomic register of Attiya, Bar-Noy and Dolev.
 */
export const protocol = defineProtocol(quorum, rules, {
  id: 'quorum',
  version: 2,
  title: 'Read and write quorums',
  client,
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'add', label: 'Add to a list', by: 'client', takes: ['key', 'value'], semantics: 'add' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
    { op: 'cas', label: 'Compare and set', by: 'client', takes: ['key', 'value'], semantics: 'cas' },
  ],
  clientsPickServer: ({ coordination }) => coordination === 'client',
  invariants,
  optionalChecks: [{ check: 'enough-answered' }],
  metrics: measures,
  /** Gifford 1979: else there are two quorums that have nobody in common. */
  configWarnings: ({ readQuorum, writeQuorum }, servers) =>
    readQuorum + writeQuorum > servers
      ? []
      : [
          `With ${servers} servers, ${readQuorum} + ${writeQuorum} is not more than ${servers}: a read may miss the last write.`,
        ],
  view,
  visuals: marks,
  replica,
  repairOverwrites,
  label,
  start: bootServer,
  persistent: (_node, { disk }, { rules: on }) => (on['stored-before-ack'] ? disk : undefined),
  chart: {
    initial: 'booting',
    states: {
      booting: { on: { start: { target: 'serving', actions: 'begin' } } },
      serving: {
        initial: 'replica',
        on: {
          request: { actions: 'serve' },
          get: { actions: 'show' },
          put: { actions: 'keep' },
          got: { actions: 'hearGot' },
          kept: { actions: 'hearKept' },
          deadlineTimeout: { actions: 'expire' },
          againTimeout: { actions: 'askAgain' },
          handoffTimeout: { actions: 'handOff' },
          scrubTimeout: { actions: 'scrub' },
        },
        states: {
          replica: { always: { guard: 'isBusy', target: 'coordinator' } },
          coordinator: { always: { guard: 'isIdle', target: 'replica' } },
        },
      },
    },
  },
})
