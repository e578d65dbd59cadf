import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants } from './invariants.ts'
import * as rules from './rules.ts'
import { initChainNode, chainSpec } from './definitions.ts'
import { label, visuals, replica, view } from './view.ts'

/**
 * Chain replication (van Renesse & Schneider 2004): updates enter at the head and are acknowledged by the tail, which
 * also serves queries. A master, which must not fail permanently, removes unresponsive servers. The paper assumes
 * fail-stop servers and reliable links; here the tail holds a lease and lost messages are resent.
 */
export const protocol = defineProtocol(chainSpec, rules, {
  id: 'chain-replication',
  version: 1,
  title: 'Chain replication',
  leaderTitle: 'head of the chain',
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
  ],
  invariants,
  optionalChecks: [
    { check: 'somebody-leads' },
    { check: 'sure-entries-agree' },
    { check: 'copies-catch-up' },
    { check: 'enough-answered' },
  ],
  metrics: [],
  view,
  visuals,
  label,
  replica,
  isReplica: ({ leaf }) => leaf.path !== 'master',
  start: initChainNode,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'booting',
    states: {
      booting: {
        on: {
          start: [
            { guard: 'isMaster', target: 'master', actions: 'startMaster' },
            { target: 'server', actions: 'startChainServer' },
          ],
        },
      },
      master: {
        on: {
          beat: { actions: 'handleHeartbeat' },
          silenceTimeout: { actions: 'removeFailedServers' },
          request: { actions: 'redirectClient' },
        },
      },
      server: {
        initial: 'placed',
        on: {
          append: { actions: 'handleAppend' },
          stored: { actions: 'handleAck' },
          lineup: { target: '.placed', actions: 'handleMembership' },
          beatTimeout: { actions: 'sendHeartbeat' },
          resendTimeout: { actions: 'resendUpdates' },
          request: { actions: 'redirectClient' },
        },
        states: {
          placed: {
            always: [
              { guard: 'isHeadAndTail', target: 'alone' },
              { guard: 'isHead', target: 'head' },
              { guard: 'isTail', target: 'tail' },
              { guard: 'isOutsideChain', target: 'outside' },
              { target: 'middle' },
            ],
          },
          alone: {
            on: { request: [{ guard: 'isUpdate', actions: 'handleUpdate' }, { actions: 'handleQuery' }] },
          },
          head: {
            on: { request: [{ guard: 'isUpdate', actions: 'handleUpdate' }, { actions: 'redirectClient' }] },
          },
          middle: {},
          tail: {
            on: { request: [{ guard: 'isUpdate', actions: 'redirectClient' }, { actions: 'handleQuery' }] },
          },
          outside: {},
        },
      },
    },
  },
})
