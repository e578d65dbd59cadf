import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { defineRole } from '../../../core/protocol-kit/role.ts'
import { invariants, measures } from './invariants.ts'
import * as rules from './rules/serving.ts'
import * as sessions from './rules/session.ts'
import { boot, bootSession, diskSchema, transactions } from './definitions.ts'
import { label, marks, replica, sessionView, view } from './view.ts'

/**
 * Isolation levels on one database: locks on what is written, and versions for those who read. Read committed, snapshot and serializable
 * are PostgreSQL's (Ports & Grittner, VLDB 2012, after Cahill, Röhm & Fekete 2008), read uncommitted and repeatable read MySQL's, by the
 * schedules of Hermitage (Kleppmann 2014). Gaps between rows are not locked.
 */
export const protocol = defineProtocol(transactions, rules, {
  id: 'transactions',
  version: 3,
  title: 'Transactions and isolation',
  operations: [
    {
      op: 'read',
      label: 'Read a row',
      by: 'client',
      takes: ['key'],
      semantics: 'txn',
      changes: false,
      template: 'read {key}',
    },
    {
      op: 'write',
      label: 'Write a row',
      by: 'client',
      takes: ['key', 'value'],
      semantics: 'txn',
      template: '{key} = {value}',
    },
    { op: 'txn', label: 'Transaction', by: 'client', takes: [], semantics: 'txn' },
  ],
  invariants,
  metrics: measures,
  view,
  clientView: sessionView,
  label,
  visuals: marks,
  replica,
  replicates: false,

  start: boot,
  diskSchema,
  // The number of a new transaction takes with it what has been committed.
  persistent(server, { disk = server.disk }, { rules: safety }) {
    if (safety['commit-is-durable']) return disk
    return disk.begun > server.disk.begun ? { ...server.disk, begun: disk.begun } : undefined
  },
  chart: {
    initial: 'booting',
    states: {
      booting: { on: { start: { target: 'serving', actions: 'comeBack' } } },
      serving: {
        initial: 'quiet',
        on: {
          statement: [
            { guard: 'isBegin', actions: 'begin' },
            { guard: 'isForgotten', actions: 'admitIgnorance' },
            { guard: 'isNext', actions: 'execute' },
          ],
          idleTimeout: { actions: 'rollBackIdle' },
        },
        states: {
          quiet: {
            always: [
              { guard: 'someWait', target: 'contended' },
              { guard: 'isBusy', target: 'busy' },
            ],
          },
          busy: {
            always: [
              { guard: 'someWait', target: 'contended' },
              { guard: 'isQuiet', target: 'quiet' },
            ],
          },
          contended: {
            always: [
              { guard: 'isBusy', target: 'busy' },
              { guard: 'isQuiet', target: 'quiet' },
            ],
          },
        },
      },
    },
  },

  client: defineRole(transactions, sessions, {
    start: bootSession,
    chart: {
      initial: 'idle',
      on: {
        aborted: [
          { guard: 'mayRunAgain', target: '.asking', actions: 'runAgain' },
          { guard: 'isAwaited', target: '.idle', actions: 'acceptAbort' },
        ],
      },
      states: {
        idle: { on: { op: { target: 'asking', actions: 'begin' } } },
        asking: {
          on: {
            result: [
              { guard: 'endsIt', target: 'idle', actions: 'finish' },
              { guard: 'mustWait', target: 'thinking', actions: 'think' },
              { guard: 'isAwaited', actions: 'goOn' },
            ],
            unknown: { guard: 'isAwaited', target: 'idle', actions: 'admitLoss' },
            requestTimeout: { target: 'idle', actions: 'giveUp' },
          },
        },
        thinking: { on: { stepTimeout: { target: 'asking', actions: 'sendNext' } } },
      },
    },
  }),
})
