import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { chainInvariants } from './invariants.ts'
import * as rules from './rules.ts'
import { initChainNode, chainReplicationSpec } from './definitions.ts'
import { labelChainMessage, getChainVisuals, getChainReplicaEntries, viewChainNode } from './view.ts'

/**
 * Chain replication (van Renesse & Schneider 2004): updates enter at the head and are acknowledged by the tail, which
 * also serves queries. A master, which must not fail permanently, removes unresponsive servers. The paper assumes
 * fail-stop servers and reliable links; here the tail holds a lease and lost messages are resent.
 */
export const protocol = defineProtocol(chainReplicationSpec, rules, {
  id: 'chain-replication',
  version: 1,
  title: 'Chain replication',
  idLabels: {
    messages: { beat: 'heartbeat', append: 'update', stored: 'ack', lineup: 'configuration' },
    timers: { beat: 'heartbeat', silence: 'failure detection' },
    states: { placed: 'reconfiguring', alone: 'head and tail', outside: 'not in chain' },
  },
  leaderTitle: 'head of the chain',
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
  ],
  invariants: chainInvariants,
  optionalChecks: [
    { check: 'somebody-leads' },
    { check: 'sure-entries-agree' },
    { check: 'copies-catch-up' },
    { check: 'enough-answered' },
  ],
  metrics: [],
  view: viewChainNode,
  visuals: getChainVisuals,
  label: labelChainMessage,
  replica: getChainReplicaEntries,
  isReplica: ({ leaf }) => leaf.path !== 'master',
  start: initChainNode,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'booting',
    states: {
      booting: {
        on: {
          start: [
            { guard: 'isChainMaster', target: 'master', actions: 'startChainMaster' },
            { target: 'server', actions: 'startChainServer' },
          ],
        },
      },
      master: {
        on: {
          beat: { actions: 'answerChainHeartbeat' },
          silenceTimeout: { actions: 'removeFailedChainServers' },
          request: { actions: 'redirectToHeadOrTail' },
        },
      },
      server: {
        initial: 'placed',
        on: {
          append: { actions: 'applyPredecessorUpdates' },
          stored: { actions: 'handleChainUpdateAck' },
          lineup: { target: '.placed', actions: 'adoptChainMembership' },
          beatTimeout: { actions: 'sendHeartbeatToMaster' },
          resendTimeout: { actions: 'resendChainUpdates' },
          request: { actions: 'redirectToHeadOrTail' },
        },
        states: {
          placed: {
            always: [
              { guard: 'isHeadAndTail', target: 'alone' },
              { guard: 'isChainHead', target: 'head' },
              { guard: 'isChainTail', target: 'tail' },
              { guard: 'isOutsideChain', target: 'outside' },
              { target: 'middle' },
            ],
          },
          alone: {
            on: {
              request: [{ guard: 'isUpdateRequest', actions: 'handleHeadUpdate' }, { actions: 'handleTailQuery' }],
            },
          },
          head: {
            on: {
              request: [{ guard: 'isUpdateRequest', actions: 'handleHeadUpdate' }, { actions: 'redirectToHeadOrTail' }],
            },
          },
          middle: {},
          tail: {
            on: {
              request: [{ guard: 'isUpdateRequest', actions: 'redirectToHeadOrTail' }, { actions: 'handleTailQuery' }],
            },
          },
          outside: {},
        },
      },
    },
  },
})
