import type { NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { invariants, measures } from './invariants.ts'
import * as rules from './rules.ts'
import { boot, sharding } from './definitions.ts'
import type { Server } from './definitions.ts'
import { label, marks, replica, view } from './view.ts'

const shardsNow = ({ context }: NodeState<Server>): readonly NodeId[] => context.disk.map.shards
const outsiders = (keeper: NodeState<Server>): readonly NodeId[] =>
  keeper.context.members.filter((id) => !shardsNow(keeper).includes(id))

/**
 * Keys spread over shards: by the remainder of a hash, on a ring (Karger et al., STOC 1997), in ranges or by a directory. The first
 * server keeps the map and changes it when a shard joins or leaves; the shards then move what lies elsewhere by the new map. Each key
 * is on one shard: nothing is replicated here.
 */
export const protocol = defineProtocol(sharding, rules, {
  id: 'sharding',
  version: 2,
  title: 'Sharding',
  leaderTitle: null,
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
    {
      op: 'join',
      label: 'Let a server join',
      by: 'operator',
      takes: ['key'],
      template: 'let {key} join',
      leaderOnly: true,
      serverArgument: { in: 'key', label: 'Server', except: 'asked', candidates: outsiders },
    },
    {
      op: 'leave',
      label: 'Let a server leave',
      by: 'operator',
      takes: ['key'],
      template: 'let {key} leave',
      leaderOnly: true,
      serverArgument: { in: 'key', label: 'Server', except: 'asked', candidates: shardsNow },
    },
    {
      op: 'remap',
      label: 'Lay the keys out anew',
      by: 'operator',
      takes: [],
      template: 'lay the keys out anew',
      leaderOnly: true,
    },
  ],
  invariants,
  metrics: measures,
  view,
  label,
  visuals: marks,
  replica,
  replicates: false,
  start: boot,
  chart: {
    initial: 'booting',
    states: {
      booting: {
        on: {
          start: [
            { guard: 'isKeeperChanging', target: 'keeper.changing', actions: 'tellAgain' },
            { guard: 'isKeeper', target: 'keeper', actions: 'begin' },
            { guard: 'isUnsettled', target: 'shard.moving', actions: 'handOverAgain' },
            { target: 'shard', actions: 'begin' },
          ],
        },
      },
      keeper: {
        initial: 'idle',
        on: { request: { actions: 'direct' } },
        states: {
          idle: {
            on: {
              op: [{ guard: 'canChange', target: 'changing', actions: 'change' }, { actions: 'refuse' }],
            },
          },
          changing: {
            on: {
              op: { actions: 'refuse' },
              settled: [
                { guard: 'isLast', target: 'idle', actions: 'finish' },
                { guard: 'isOfThis', actions: 'count' },
              ],
              resendTimeout: { actions: 'tellAgain' },
            },
          },
        },
      },
      shard: {
        initial: 'settled',
        on: { request: { actions: 'serve' } },
        states: {
          settled: {
            on: {
              map: [
                { guard: 'isNews', target: 'moving', actions: 'adopt' },
                { guard: 'isCurrent', actions: 'settleAgain' },
              ],
              move: { guard: 'isKnown', actions: 'confirmAgain' },
            },
          },
          moving: {
            on: {
              move: [
                { guard: 'isAwaited', actions: 'take' },
                { guard: 'isKnown', actions: 'confirmAgain' },
              ],
              moved: { guard: 'isOurs', actions: 'letGo' },
              resendTimeout: { actions: 'handOverAgain' },
            },
            always: { guard: 'isSettled', target: 'settled', actions: 'settle' },
          },
        },
      },
    },
  },
})
