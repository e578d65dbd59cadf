import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { manner, viewOfClient } from './client.ts'
import { invariants, isPrimary, measures } from './invariants.ts'
import * as elections from './rules/elections.ts'
import * as following from './rules/following.ts'
import * as leading from './rules/leading.ts'
import * as serving from './rules/serving.ts'
import * as snapshots from './rules/snapshots.ts'
import { boot, primaryBackup } from './definitions.ts'
import type { Server } from './definitions.ts'
import { label, marks, replica, view } from './view.ts'

/** A backup, or a candidate that got nowhere, has waited in vain. */
const onSilence = [
  { guard: 'takesOverAlone', target: '#primary', actions: 'takeOver' },
  { guard: 'isAutomatic', target: '#dryRun', actions: 'soundOut' },
  { target: '#backup', actions: 'missPrimary' },
] as const

const onOperator = [
  { guard: 'isReconfiguration', actions: 'reconfigure' },
  { guard: 'isOrder', target: '#primary', actions: 'obeyOperator' },
  { guard: 'isPromotion', target: '#election', actions: 'standAsTold' },
] as const

const rules = { ...elections, ...following, ...leading, ...serving, ...snapshots }

/**
 * One primary takes the writes and ships its log to the backups: MySQL's and PostgreSQL's replication under manual failover,
 * MongoDB's replica sets under automatic failover.
 */
export const protocol = defineProtocol(primaryBackup, rules, {
  id: 'primary-backup',
  version: 3,
  title: 'Primary-backup replication',
  leaderTitle: 'primary',
  client: manner,
  clientView: viewOfClient,
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
    { op: 'insert', label: 'Insert', by: 'client', takes: ['value'], semantics: 'write' },
    {
      op: 'recover',
      label: 'Get back from the snapshot',
      by: 'client',
      takes: ['key'],
      changes: false,
      template: 'get {key} back',
    },
    { op: 'promote', label: 'Promote to primary', by: 'operator', takes: [] },
    {
      op: 'reconfigure',
      label: 'Name the standbys for sync',
      by: 'operator',
      takes: ['value'],
      template: 'let sync wait for {value}',
      serverArgument: {
        in: 'value',
        label: 'Sync waits for',
        except: 'asked',
        candidates: ({ context }: NodeState<Server>) => context.disk.waitsFor ?? context.members,
      },
    },
  ],
  invariants,
  optionalChecks: [
    { check: 'somebody-leads' },
    { check: 'copies-catch-up' },
    { check: 'seen-writes-survive' },
    { check: 'enough-answered' },
  ],
  metrics: measures,
  view,
  label,
  visuals: marks,
  replica,
  acceptsWrites: (node) => node.up === 'up' && isPrimary(node),
  clusterOf: (node) => (isPrimary(node) ? node.id : undefined),
  start: boot,
  chart: {
    initial: 'booting',
    on: { snapshotTimeout: { actions: 'takeSnapshot' } },
    states: {
      booting: {
        exit: 'awaitSnapshot',
        on: {
          start: [
            { guard: 'leadsAtFirst', target: 'primary', actions: 'leadFirst' },
            { guard: 'leadsAgain', target: 'primary', actions: 'resumeOffice' },
            { target: 'backup', actions: 'join' },
          ],
        },
      },
      backup: {
        id: 'backup',
        entry: 'becomeBackup',
        on: {
          ship: [{ guard: 'isFenced', actions: 'refuse' }, { actions: 'follow' }],
          heartbeat: [{ guard: 'isFenced', actions: 'refuse' }, { actions: 'follow' }],
          requestVote: { actions: 'considerVote' },
          detectTimeout: onSilence,
          request: { actions: 'redirect' },
          op: onOperator,
        },
      },
      candidate: {
        initial: 'dryRun',
        on: {
          ship: [
            { guard: 'isFenced', actions: 'refuse' },
            { target: 'backup', actions: 'follow' },
          ],
          heartbeat: [
            { guard: 'isFenced', actions: 'refuse' },
            { target: 'backup', actions: 'follow' },
          ],
          requestVote: [{ guard: 'isLater', target: 'backup', actions: 'considerVote' }, { actions: 'considerVote' }],
          vote: { guard: 'isLater', target: 'backup', actions: 'enterLater' },
          detectTimeout: onSilence,
          request: { actions: 'redirect' },
          op: onOperator,
        },
        states: {
          dryRun: {
            id: 'dryRun',
            on: {
              vote: { guard: 'wouldVoteForMe', actions: 'countVote' },
              requestVote: { guard: 'wouldStandBack', target: '#backup', actions: 'standBack' },
            },
            always: { guard: 'hasMajority', target: 'election', actions: 'stand' },
          },
          election: {
            id: 'election',
            on: { vote: { guard: 'votesForMe', actions: 'countVote' } },
            always: { guard: 'hasMajority', target: '#primary', actions: 'takeOffice' },
          },
        },
      },
      primary: {
        id: 'primary',
        exit: 'leaveOffice',
        on: {
          ship: [
            { guard: 'isLater', target: 'backup', actions: ['giveWay', 'follow'] },
            { guard: 'isFenced', actions: 'refuse' },
          ],
          heartbeat: [
            { guard: 'isLater', target: 'backup', actions: ['giveWay', 'follow'] },
            { guard: 'isFenced', actions: 'refuse' },
          ],
          shipAck: [{ guard: 'isLater', target: 'backup', actions: ['giveWay', 'enterLater'] }, { actions: 'hearAck' }],
          requestVote: [
            { guard: 'isLater', target: 'backup', actions: ['giveWay', 'considerVote'] },
            { actions: 'considerVote' },
          ],
          heartbeatTimeout: { actions: 'sendHeartbeats' },
          shipTimeout: { actions: 'shipBatch' },
          stepDownTimeout: { guard: 'isAutomatic', target: 'backup', actions: 'stepDown' },
          semiSyncTimeout: { actions: 'stopWaiting' },
          unpackTimeout: { actions: 'handOver' },
          request: [
            { guard: 'isUnpacking', actions: 'turnAway' },
            { guard: 'isRecovery', actions: 'unpack' },
            { actions: 'serve' },
          ],
          op: { guard: 'isReconfiguration', actions: 'reconfigure' },
        },
      },
    },
  },
})
