import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { defineNodeKind } from '../../../core/protocol-kit/define-node-kind.ts'
import { mvccInvariants, mvccMetrics } from './invariants.ts'
import * as rules from './rules/database-server.ts'
import * as sessions from './rules/client-session.ts'
import { initMvccDatabase, initMvccClientSession, mvccDiskSchema, transactionIsolationSpec } from './definitions.ts'
import { labelMvccMessage, getMvccVisuals, getCommittedRowEntries, viewMvccClient, viewMvccNode } from './view.ts'

/**
 * Isolation levels on a single database with write locks and multiversion reads. Read committed, snapshot and
 * serializable follow PostgreSQL (Ports & Grittner, VLDB 2012; Cahill, Röhm & Fekete 2008). Read uncommitted and
 * repeatable read follow MySQL, as documented by Hermitage (Kleppmann 2014). There are no gap locks.
 */
export const protocol = defineProtocol(transactionIsolationSpec, rules, {
  id: 'transactions',
  version: 3,
  title: 'Transactions and isolation',
  idLabels: {
    messages: { aborted: 'rollback', unknown: 'unknown transaction' },
    timers: { step: 'next statement' },
    states: { quiet: 'idle', asking: 'waiting' },
  },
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
  invariants: mvccInvariants,
  metrics: mvccMetrics,
  view: viewMvccNode,
  clientView: viewMvccClient,
  label: labelMvccMessage,
  visuals: getMvccVisuals,
  replica: getCommittedRowEntries,
  replicates: false,

  start: initMvccDatabase,
  diskSchema: mvccDiskSchema,
  // Without durable commits, only `begin` writes to disk, and that write also saves all earlier commits.
  persistent(server, { disk = server.disk }, { rules: safety }) {
    if (safety['commit-is-durable']) return disk
    return disk.begun > server.disk.begun ? { ...server.disk, begun: disk.begun } : undefined
  },
  chart: {
    initial: 'booting',
    states: {
      booting: { on: { start: { target: 'serving', actions: 'noteDatabaseRecovery' } } },
      serving: {
        initial: 'quiet',
        on: {
          statement: [
            { guard: 'isBeginStatement', actions: 'beginServerTxn' },
            { guard: 'isStatementForUnknownTxn', actions: 'replyUnknownTxn' },
            { guard: 'isNextTxnStatement', actions: 'handleTxnStatement' },
          ],
          idleTimeout: { actions: 'abortIdleTxns' },
        },
        states: {
          quiet: {
            always: [
              { guard: 'hasTxnWaitingForLock', target: 'contended' },
              { guard: 'hasOnlyUnblockedTxns', target: 'busy' },
            ],
          },
          busy: {
            always: [
              { guard: 'hasTxnWaitingForLock', target: 'contended' },
              { guard: 'hasNoActiveTxns', target: 'quiet' },
            ],
          },
          contended: {
            always: [
              { guard: 'hasOnlyUnblockedTxns', target: 'busy' },
              { guard: 'hasNoActiveTxns', target: 'quiet' },
            ],
          },
        },
      },
    },
  },

  client: defineNodeKind(transactionIsolationSpec, sessions, {
    start: initMvccClientSession,
    chart: {
      initial: 'idle',
      on: {
        aborted: [
          { guard: 'canRetryTxn', target: '.asking', actions: 'retryTxn' },
          { guard: 'isAwaitedStatementReply', target: '.idle', actions: 'handleTxnAborted' },
        ],
      },
      states: {
        idle: { on: { op: { target: 'asking', actions: 'beginClientTxn' } } },
        asking: {
          on: {
            result: [
              { guard: 'isCommitOrAbortResult', target: 'idle', actions: 'finishClientTxn' },
              { guard: 'mustDelayNextTxnStep', target: 'thinking', actions: 'delayNextTxnStep' },
              { guard: 'isAwaitedStatementReply', actions: 'sendNextStatement' },
            ],
            unknown: { guard: 'isAwaitedStatementReply', target: 'idle', actions: 'endTxnUnknownToDatabase' },
            requestTimeout: { target: 'idle', actions: 'handleStatementTimeout' },
          },
        },
        thinking: { on: { stepTimeout: { target: 'asking', actions: 'sendDelayedStatement' } } },
      },
    },
  }),
})
