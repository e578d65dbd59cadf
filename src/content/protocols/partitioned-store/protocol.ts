import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { invariants, measures } from './invariants.ts'
import * as calls from './rules/calls.ts'
import * as everywhere from './rules/everywhere.ts'
import * as membership from './rules/membership.ts'
import * as restarting from './rules/restarting.ts'
import * as turns from './rules/turns.ts'
import { boot, partitionedStore } from './definitions.ts'
import { clusterOf, copiesOf, keepsCopies, label, marks, replica, takesWrites, view } from './view.ts'

const rules = { ...membership, ...restarting, ...calls, ...turns, ...everywhere }

/**
 * A database in memory after VoltDB (Stonebraker & Weisberg 2013): partitions on K + 1 hosts each, stored procedures that every copy runs
 * by itself in one order, and hosts that agree on who is left when one falls silent.
 */
export const protocol = defineProtocol(partitionedStore, rules, {
  id: 'partitioned-store',
  version: 2,
  title: 'Partitioned store',
  wallClockOps: ['stamp'],
  // What a die or a clock gives is in nobody’s call, and a read shows that too: so only orders are in the history that is judged.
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
    { op: 'stamp', label: 'Stamp the time on', by: 'client', takes: ['key'] },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], changes: false },
    { op: 'prices', label: 'Look through all prices', by: 'client', takes: [], changes: false },
    { op: 'report', label: 'Run a report over all rows', by: 'operator', takes: [], changes: false },
    { op: 'rejoin', label: 'Start afresh, with the data of the others', by: 'operator', takes: [] },
  ],
  // A disk that forgets is none that was relied on: without a log it is all in memory.
  tolerates: [...DEFAULT_TOLERATED_FAULTS, 'wipe', 'noFsync'],
  invariants,
  metrics: measures,
  view,
  visuals: marks,
  label,
  replica,
  isReplica: keepsCopies,
  replicationFactor: copiesOf,
  acceptsWrites: takesWrites,
  clusterOf,
  start: boot,
  chart: {
    initial: 'booting',
    on: {
      op: [{ guard: 'isReport' }, { target: '.joining', actions: 'discard' }],
    },
    states: {
      booting: {
        on: {
          start: [
            { guard: 'isFounding', target: 'serving', actions: 'found' },
            { target: 'joining', actions: 'comeBack' },
          ],
        },
      },
      serving: {
        on: {
          heartbeatTimeout: { actions: 'beat' },
          heartbeat: { guard: 'isPeer', actions: 'hear' },
          join: { guard: 'canAdmit', actions: 'admit' },
          request: [
            { guard: 'needsAll', actions: 'passOn' },
            { guard: 'takesTime', actions: 'lineUp' },
            { actions: 'serve' },
          ],
          flushTimeout: { actions: 'flush' },
          callTimeout: { actions: ['end', 'releaseAll'] },
          gather: { guard: 'isOfThis', actions: 'gather' },
          stand: { actions: 'stand' },
          stands: { actions: ['hearStanding', 'releaseAll'] },
          goOn: { guard: 'isOfThis', actions: 'goOn' },
          op: { guard: 'isReport', actions: 'report' },
          run: { actions: 'runToo' },
          ran: { actions: 'count' },
          copy: { actions: 'take' },
          halt: { guard: 'isOfThis', target: 'stopped', actions: 'obeyHalt' },
        },
        always: [
          { guard: 'isStopped', target: 'stopped' },
          { guard: 'hasLostData', target: 'stopped', actions: 'stopEmpty' },
        ],
        initial: 'counting',
        states: {
          counting: {
            always: [
              { guard: 'isAlone', target: 'alone' },
              { guard: 'leadsFirst', target: 'leading' },
              { target: 'following' },
            ],
          },
          leading: { always: { guard: 'isAlone', target: 'alone' } },
          following: { always: { guard: 'leadsFirst', target: 'counting' } },
          alone: { always: { guard: 'hasCompany', target: 'counting' } },
        },
      },
      stopped: { entry: 'beSilent', on: { request: { actions: 'turnAway' } } },
      joining: {
        on: {
          heartbeatTimeout: { actions: 'knock' },
          join: { actions: 'hearWhoIsBack' },
          heartbeat: [
            { guard: 'isInvitation', actions: 'accept' },
            { guard: 'isPeer', actions: 'hear' },
          ],
          request: { actions: 'turnAway' },
        },
        always: [
          { guard: 'isIn', target: 'serving' },
          { guard: 'canRestart', actions: 'restart' },
        ],
      },
    },
  },
})
