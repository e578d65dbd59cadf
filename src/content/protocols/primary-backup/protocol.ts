import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { rowIdCachingClientHooks, viewClientWithLastRowBadge } from './row-id-caching-client.ts'
import { primaryBackupInvariants, isPrimaryServer, primaryBackupMetrics } from './invariants.ts'
import * as elections from './rules/elections.ts'
import * as backup from './rules/backup.ts'
import * as primary from './rules/primary.ts'
import * as requests from './rules/requests.ts'
import * as snapshots from './rules/snapshots.ts'
import { initPrimaryBackupServer, primaryBackupSpec, type PrimaryBackupServer } from './definitions.ts'
import {
  labelPrimaryBackupMessage,
  getPrimaryBackupVisuals,
  primaryBackupReplicaAccessors,
  viewPrimaryBackupNode,
} from './view.ts'

/** The state transitions of a backup or candidate that has heard from no primary for too long. */
const onDetectTimeout = [
  { guard: 'canSelfPromote', target: '#primary', actions: 'selfPromoteToPrimary' },
  { guard: 'isAutomaticFailover', target: '#dryRun', actions: 'startFailoverPreVote' },
  { target: '#backup', actions: 'suspectPrimaryAndWait' },
] as const

const onOperator = [
  { guard: 'isSetSyncStandbysCommand', actions: 'setSyncStandbys' },
  { guard: 'isForcedPromotion', target: '#primary', actions: 'promoteByOperator' },
  { guard: 'isPromoteCommand', target: '#election', actions: 'forceFailoverElection' },
] as const

const rejectStale = { guard: 'hasStaleEpoch', actions: 'rejectStalePrimary' } as const

/** A primary's transitions on a message from another primary. */
const onRivalPrimary = [
  { guard: 'hasHigherEpoch', target: 'backup', actions: ['yieldToHigherEpoch', 'appendEntriesOnBackup'] },
  rejectStale,
] as const

const rules = { ...elections, ...backup, ...primary, ...requests, ...snapshots }

/**
 * Primary-backup replication: one primary accepts writes and ships its log to the backups. Manual failover models MySQL
 * and PostgreSQL; automatic failover models MongoDB replica sets.
 */
export const protocol = defineProtocol(primaryBackupSpec, rules, {
  id: 'primary-backup',
  version: 3,
  title: 'Primary-backup replication',
  idLabels: {
    messages: { ship: 'replicate', shipAck: 'replication ack', requestVote: 'vote request' },
    timers: {
      detect: 'failure detection',
      ship: 'replication',
      stepDown: 'step-down',
      semiSync: 'semi-sync',
      unpack: 'restore',
    },
    states: { dryRun: 'pre-vote' },
  },
  leaderTitle: 'primary',
  client: rowIdCachingClientHooks,
  clientView: viewClientWithLastRowBadge,
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
    { op: 'insert', label: 'Insert', by: 'client', takes: ['value'], semantics: 'write' },
    {
      op: 'recover',
      label: 'Restore from snapshot',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'restore {key}',
    },
    { op: 'promote', label: 'Promote to primary', by: 'operator', takes: [] },
    {
      op: 'reconfigure',
      label: 'Set synchronous replicas',
      by: 'operator',
      takes: ['value'],
      template: 'set the synchronous replicas to {value}',
      serverArgument: {
        in: 'value',
        label: 'Synchronous replicas',
        except: 'asked',
        candidates: ({ context }: NodeState<PrimaryBackupServer>) => context.disk.syncStandbys ?? context.members,
      },
    },
  ],
  invariants: primaryBackupInvariants,
  optionalChecks: [
    { check: 'somebody-leads' },
    { check: 'copies-catch-up' },
    { check: 'seen-writes-survive' },
    { check: 'enough-answered' },
  ],
  metrics: primaryBackupMetrics,
  view: viewPrimaryBackupNode,
  label: labelPrimaryBackupMessage,
  visuals: getPrimaryBackupVisuals,
  ...primaryBackupReplicaAccessors,
  acceptsWrites: (node) => node.up === 'up' && isPrimaryServer(node),
  clusterOf: (node) => (isPrimaryServer(node) ? node.id : undefined),
  start: initPrimaryBackupServer,
  chart: {
    initial: 'booting',
    on: { snapshotTimeout: { actions: 'takePrimaryBackupSnapshot' } },
    states: {
      booting: {
        exit: 'scheduleSnapshot',
        on: {
          start: [
            { guard: 'isInitialPrimary', target: 'primary', actions: 'startAsInitialPrimary' },
            { guard: 'shouldResumePrimary', target: 'primary', actions: 'resumeAsPrimary' },
            { target: 'backup', actions: 'startAsStandby' },
          ],
        },
      },
      backup: {
        id: 'backup',
        entry: 'becomeBackup',
        on: {
          ship: [rejectStale, { actions: 'appendEntriesOnBackup' }],
          heartbeat: [rejectStale, { actions: 'appendEntriesOnBackup' }],
          requestVote: { actions: 'handleFailoverVoteRequest' },
          detectTimeout: onDetectTimeout,
          request: { actions: 'redirectToPrimary' },
          op: onOperator,
        },
      },
      candidate: {
        initial: 'dryRun',
        on: {
          ship: [rejectStale, { target: 'backup', actions: 'appendEntriesOnBackup' }],
          heartbeat: [rejectStale, { target: 'backup', actions: 'appendEntriesOnBackup' }],
          requestVote: [
            { guard: 'hasHigherEpoch', target: 'backup', actions: 'handleFailoverVoteRequest' },
            { actions: 'handleFailoverVoteRequest' },
          ],
          vote: { guard: 'hasHigherEpoch', target: 'backup', actions: 'adoptEpoch' },
          detectTimeout: onDetectTimeout,
          request: { actions: 'redirectToPrimary' },
          op: onOperator,
        },
        states: {
          dryRun: {
            id: 'dryRun',
            on: {
              vote: { guard: 'isFailoverPreVoteGranted', actions: 'recordFailoverVote' },
              requestVote: { guard: 'shouldWithdrawCandidacy', target: '#backup', actions: 'withdrawCandidacy' },
            },
            always: { guard: 'hasVoteMajority', target: 'election', actions: 'startFailoverElection' },
          },
          election: {
            id: 'election',
            on: { vote: { guard: 'isVoteGranted', actions: 'recordFailoverVote' } },
            always: { guard: 'hasVoteMajority', target: '#primary', actions: 'winFailoverElection' },
          },
        },
      },
      primary: {
        id: 'primary',
        exit: 'stopPrimaryTimers',
        on: {
          ship: onRivalPrimary,
          heartbeat: onRivalPrimary,
          shipAck: [
            { guard: 'hasHigherEpoch', target: 'backup', actions: ['yieldToHigherEpoch', 'adoptEpoch'] },
            { actions: 'handleLogShippingAck' },
          ],
          requestVote: [
            { guard: 'hasHigherEpoch', target: 'backup', actions: ['yieldToHigherEpoch', 'handleFailoverVoteRequest'] },
            { actions: 'handleFailoverVoteRequest' },
          ],
          heartbeatTimeout: { actions: 'sendHeartbeatsToBackups' },
          shipTimeout: { actions: 'shipLogBatch' },
          stepDownTimeout: { guard: 'isAutomaticFailover', target: 'backup', actions: 'stepDownAsPrimary' },
          semiSyncTimeout: { actions: 'fallBackToAsync' },
          unpackTimeout: { actions: 'finishKeyRestoreOnPrimary' },
          request: [
            { guard: 'isRestoringSnapshot', actions: 'rejectWhileRestoring' },
            { guard: 'isSnapshotRestoreRequest', actions: 'startSnapshotRestore' },
            { actions: 'serveRequestAsPrimary' },
          ],
          op: { guard: 'isSetSyncStandbysCommand', actions: 'setSyncStandbys' },
        },
      },
    },
  },
})
