import type { NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { shardInvariants, shardMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { initShardServer, shardingSpec, type ShardServerState } from './definitions.ts'
import { labelShardMessage, getShardVisuals, getShardReplicaEntries, viewShardNode } from './view.ts'

const getCurrentShards = ({ context }: NodeState<ShardServerState>): readonly NodeId[] => context.disk.map.shards
const getNonShardServers = (controller: NodeState<ShardServerState>): readonly NodeId[] =>
  controller.context.members.filter((id) => !getCurrentShards(controller).includes(id))

/**
 * Spreads keys over shards by hash modulo, consistent hashing (Karger et al., STOC 1997), ranges or a directory. The
 * first server is the controller: it changes the shard map when a shard joins or leaves, and the shards then migrate
 * their keys. There is no replication.
 */
export const protocol = defineProtocol(shardingSpec, rules, {
  id: 'sharding',
  version: 2,
  title: 'Sharding',
  idLabels: {
    messages: { map: 'shard map', move: 'key transfer', moved: 'transfer ack', settled: 'migration done' },
    states: { keeper: 'controller', changing: 'resharding', settled: 'stable', moving: 'migrating' },
  },
  leaderTitle: null,
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
    {
      op: 'join',
      label: 'Add a shard',
      by: 'operator',
      takes: ['key'],
      template: 'add shard {key}',
      leaderOnly: true,
      serverArgument: { in: 'key', label: 'Server', except: 'asked', candidates: getNonShardServers },
    },
    {
      op: 'leave',
      label: 'Remove a shard',
      by: 'operator',
      takes: ['key'],
      template: 'remove shard {key}',
      leaderOnly: true,
      serverArgument: { in: 'key', label: 'Server', except: 'asked', candidates: getCurrentShards },
    },
    {
      op: 'remap',
      label: 'Rebuild the shard map',
      by: 'operator',
      takes: [],
      template: 'rebuild the shard map',
      leaderOnly: true,
    },
  ],
  invariants: shardInvariants,
  metrics: shardMetrics,
  view: viewShardNode,
  label: labelShardMessage,
  visuals: getShardVisuals,
  replica: getShardReplicaEntries,
  replicates: false,
  start: initShardServer,
  chart: {
    initial: 'booting',
    states: {
      booting: {
        on: {
          start: [
            { guard: 'isShardMapChangePending', target: 'keeper.changing', actions: 'resendShardMap' },
            { guard: 'isShardController', target: 'keeper', actions: 'persistInitialDisk' },
            { guard: 'isShardMigrating', target: 'shard.moving', actions: 'resendMigratingRows' },
            { target: 'shard', actions: 'persistInitialDisk' },
          ],
        },
      },
      keeper: {
        initial: 'idle',
        on: { request: { actions: 'redirectToOwningShard' } },
        states: {
          idle: {
            on: {
              op: [
                { guard: 'canChangeShardMap', target: 'changing', actions: 'changeShardMap' },
                { actions: 'rejectShardMapChange' },
              ],
            },
          },
          changing: {
            on: {
              op: { actions: 'rejectShardMapChange' },
              settled: [
                { guard: 'isLastMigrationReport', target: 'idle', actions: 'finishShardMapChange' },
                { guard: 'isAwaitedMigrationReport', actions: 'recordMigrationDone' },
              ],
              resendTimeout: { actions: 'resendShardMap' },
            },
          },
        },
      },
      shard: {
        initial: 'settled',
        on: { request: { actions: 'serveShardRequest' } },
        states: {
          settled: {
            on: {
              map: [
                { guard: 'isNewerShardMap', target: 'moving', actions: 'adoptShardMap' },
                { guard: 'isCurrentShardMap', actions: 'resendMigrationDone' },
              ],
              move: { guard: 'isCurrentRowTransfer', actions: 'resendRowTransferAck' },
            },
          },
          moving: {
            on: {
              move: [
                { guard: 'isAwaitedRowTransfer', actions: 'installMigratedRows' },
                { guard: 'isCurrentRowTransfer', actions: 'resendRowTransferAck' },
              ],
              moved: { guard: 'isExpectedRowTransferAck', actions: 'deleteMovedRows' },
              resendTimeout: { actions: 'resendMigratingRows' },
            },
            always: { guard: 'hasShardFinishedMigrating', target: 'settled', actions: 'finishShardMigration' },
          },
        },
      },
    },
  },
})
