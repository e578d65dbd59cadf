import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { voltInvariants, voltMetrics } from './invariants.ts'
import * as replication from './rules/replication.ts'
import * as multiPartition from './rules/multi-partition.ts'
import * as membership from './rules/membership.ts'
import * as clusterRestart from './rules/cluster-restart.ts'
import * as callQueue from './rules/call-queue.ts'
import { initVoltHost, partitionedStoreSpec } from './definitions.ts'
import {
  getVoltClusterId,
  getVoltReplicationFactor,
  hostHoldsReplicaOfKey,
  labelVoltMessage,
  getVoltVisuals,
  getVoltReplicaEntries,
  canVoltHostCommitAlone,
  viewVoltNode,
} from './view.ts'

const rules = { ...membership, ...clusterRestart, ...replication, ...callQueue, ...multiPartition }

/**
 * An in-memory database modeled on VoltDB (Stonebraker & Weisberg 2013). Each partition is on K + 1 hosts, all replicas
 * execute stored procedures in the same order, and hosts agree on a new membership after a failure.
 */
export const protocol = defineProtocol(partitionedStoreSpec, rules, {
  id: 'partitioned-store',
  version: 2,
  title: 'Sharded in-memory database (VoltDB)',
  idLabels: {
    messages: {
      gather: 'multi-partition call',
      stand: 'fragment',
      stands: 'fragment ack',
      goOn: 'release',
      run: 'replicated call',
      ran: 'call ack',
      copy: 'shard data',
      halt: 'shutdown',
    },
    states: { counting: 'determining role', leading: 'leader of shard 1', following: 'member' },
  },
  wallClockOps: ['stamp'],
  // Only `order` is in the checked history: reads also return `roll` and `stamp` values, which no request contains.
  operations: [
    {
      op: 'order',
      label: 'Order',
      by: 'client',
      takes: ['key', 'value'],
      semantics: 'add',
      template: 'order {key} = {value}',
    },
    { op: 'roll', label: 'Roll a die for', by: 'client', takes: ['key'] },
    { op: 'stamp', label: 'Write the current time to', by: 'client', takes: ['key'] },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], changes: false },
    { op: 'prices', label: 'Read all prices', by: 'client', takes: [], changes: false },
    { op: 'report', label: 'Run a report on all rows', by: 'operator', takes: [], changes: false },
    { op: 'rejoin', label: 'Discard data and rejoin', by: 'operator', takes: [] },
  ],
  // Disk faults are tolerated because, without a command log, the database does not rely on the disk.
  tolerates: [...DEFAULT_TOLERATED_FAULTS, 'wipe', 'noFsync'],
  invariants: voltInvariants,
  metrics: voltMetrics,
  view: viewVoltNode,
  visuals: getVoltVisuals,
  label: labelVoltMessage,
  replica: getVoltReplicaEntries,
  isReplica: hostHoldsReplicaOfKey,
  replicationFactor: getVoltReplicationFactor,
  acceptsWrites: canVoltHostCommitAlone,
  clusterOf: getVoltClusterId,
  start: initVoltHost,
  chart: {
    initial: 'booting',
    on: {
      op: [{ guard: 'isReportQueryOp' }, { target: '.joining', actions: 'wipeAndRejoin' }],
    },
    states: {
      booting: {
        on: {
          start: [
            { guard: 'isBootAtTimeZero', target: 'serving', actions: 'formInitialCluster' },
            { target: 'joining', actions: 'recoverVoltHostFromDisk' },
          ],
        },
      },
      serving: {
        on: {
          heartbeatTimeout: { actions: 'handleVoltHeartbeatTimer' },
          heartbeat: { guard: 'isHeartbeatFromOwnCluster', actions: 'handleVoltHeartbeat' },
          join: { guard: 'canAdmitHost', actions: 'admitHost' },
          request: [
            { guard: 'isMultiPartitionCall', actions: 'forwardMultiPartitionCall' },
            { guard: 'mustQueueCall', actions: 'enqueueProcedureCall' },
            { actions: 'handleProcedureCall' },
          ],
          flushTimeout: { actions: 'flushCommandLogOnTimer' },
          callTimeout: { actions: ['finishRunningProcedureCall', 'finishIfAllFragmentsRan'] },
          gather: { guard: 'isCurrentEpoch', actions: 'enqueueMultiPartitionCall' },
          stand: { actions: 'enqueueCallFragment' },
          stands: { actions: ['handleFragmentDone', 'finishIfAllFragmentsRan'] },
          goOn: { guard: 'isCurrentEpoch', actions: 'unblockDataPartitions' },
          op: { guard: 'isReportQueryOp', actions: 'enqueueVoltReportQuery' },
          run: { actions: 'executeReplicatedCall' },
          ran: { actions: 'handleReplicaCallAck' },
          copy: { actions: 'installDataPartitionCopy' },
          halt: { guard: 'isCurrentEpoch', target: 'stopped', actions: 'noteHostToldToHalt' },
        },
        always: [
          { guard: 'isHostStopped', target: 'stopped' },
          { guard: 'hasLostDataPartition', target: 'stopped', actions: 'noteDataPartitionLost' },
        ],
        initial: 'counting',
        states: {
          counting: {
            always: [
              { guard: 'isOnlyHost', target: 'alone' },
              { guard: 'leadsFirstDataPartition', target: 'leading' },
              { target: 'following' },
            ],
          },
          leading: { always: { guard: 'isOnlyHost', target: 'alone' } },
          following: { always: { guard: 'leadsFirstDataPartition', target: 'counting' } },
          alone: { always: { guard: 'hasOtherHosts', target: 'counting' } },
        },
      },
      stopped: { entry: 'stopVoltHeartbeats', on: { request: { actions: 'rejectProcedureCall' } } },
      joining: {
        on: {
          heartbeatTimeout: { actions: 'retryClusterJoin' },
          join: { actions: 'recordJoinRequest' },
          heartbeat: [
            { guard: 'isClusterInvitation', actions: 'acceptClusterInvitation' },
            { guard: 'isHeartbeatFromOwnCluster', actions: 'handleVoltHeartbeat' },
          ],
          request: { actions: 'rejectProcedureCall' },
        },
        always: [
          { guard: 'isClusterMember', target: 'serving' },
          { guard: 'canRestartCluster', actions: 'restoreClusterFromDisk' },
        ],
      },
    },
  },
})
