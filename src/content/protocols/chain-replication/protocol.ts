import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, chainReplication } from './definitions.ts'
import { label, marks, replica, view } from './view.ts'

/**
 * Chain replication (van Renesse & Schneider 2004): updates enter at the head and are acknowledged by the tail, which also answers
 * queries. A master, which must not fail for good, takes the silent out of the chain. Beyond the paper, whose servers stop when they
 * fail, the tail holds a lease, and links may lose messages.
 */
export const protocol = defineProtocol(chainReplication, rules, {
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
  visuals: marks,
  label,
  replica,
  isReplica: ({ leaf }) => leaf.path !== 'master',
  start: boot,
  whenDiskIsFull: 'refuse',
  chart: {
    initial: 'booting',
    states: {
      booting: {
        on: {
          start: [
            { guard: 'isMaster', target: 'master', actions: 'beginToWatch' },
            { target: 'server', actions: 'begin' },
          ],
        },
      },
      master: {
        on: {
          beat: { actions: 'hear' },
          silenceTimeout: { actions: 'missSigns' },
          request: { actions: 'redirect' },
        },
      },
      server: {
        initial: 'placed',
        on: {
          append: { actions: 'takeAppend' },
          stored: { actions: 'takeStored' },
          lineup: { target: '.placed', actions: 'takeLineup' },
          beatTimeout: { actions: 'showLife' },
          resendTimeout: { actions: 'resend' },
          request: { actions: 'redirect' },
        },
        states: {
          placed: {
            always: [
              { guard: 'isAlone', target: 'alone' },
              { guard: 'isHead', target: 'head' },
              { guard: 'isTail', target: 'tail' },
              { guard: 'isOutside', target: 'outside' },
              { target: 'middle' },
            ],
          },
          alone: {
            on: { request: [{ guard: 'isUpdate', actions: 'beginUpdate' }, { actions: 'answerQuery' }] },
          },
          head: {
            on: { request: [{ guard: 'isUpdate', actions: 'beginUpdate' }, { actions: 'redirect' }] },
          },
          middle: {},
          tail: {
            on: { request: [{ guard: 'isUpdate', actions: 'redirect' }, { actions: 'answerQuery' }] },
          },
          outside: {},
        },
      },
    },
  },
})
