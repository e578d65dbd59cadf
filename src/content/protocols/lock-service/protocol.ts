import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { defineRole } from '../../../core/protocol-kit/role.ts'
import { invariants, measures } from './invariants.ts'
import * as editing from './rules/editing.ts'
import { keepsLocks } from './rules/locking.ts'
import * as locking from './rules/locking.ts'
import * as storing from './rules/storing.ts'
import { boot, bootClient, diskSchema, lockService } from './definitions.ts'
import type { Server } from './definitions.ts'
import { clientView, label, lockBelievedOwn, marks, replica, view } from './view.ts'

/**
 * A lock service lends locks for a time, with tokens that only grow; clients edit files under a lock; storage compares tokens. After
 * Kleppmann 2016, How to do distributed locking, and Burrows 2006, The Chubby lock service.
 */
export const protocol = defineProtocol(
  lockService,
  { ...locking, ...storing },
  {
    id: 'lock-service',
    version: 2,
    title: 'Lock service and fenced storage',
    operations: [
      {
        op: 'edit',
        label: 'Edit under the lock',
        by: 'client',
        takes: ['key', 'value'],
        semantics: 'append',
        template: 'write {value} into {key}',
      },
      { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
    ],
    // They count the seconds of their lease.
    clientClockFaults: () => ['drift'],
    // The lock service for a lock, for a file the storage that has it.
    clientsPickServer: () => true,
    invariants,
    metrics: measures,
    view,
    visuals: marks,
    clientView,
    label,
    replica,
    isReplica: ({ context }: NodeState<Server>) => !keepsLocks(context),
    acceptsWrites: lockBelievedOwn,
    // Each file is in one place.
    replicates: false,

    start: boot,
    diskSchema,
    persistent: (server, { disk }, { rules }) => (keepsLocks(server) && !rules['grants-on-disk'] ? undefined : disk),
    chart: {
      initial: 'booting',
      states: {
        booting: {
          on: {
            start: [{ guard: 'keepsLocks', target: 'locks', actions: 'openShop' }, { target: 'files' }],
          },
        },
        locks: {
          on: {
            acquire: { actions: 'acquire' },
            release: { actions: 'release' },
            leaseTimeout: { actions: 'runOut' },
          },
        },
        files: {
          on: {
            fetch: { actions: 'read' },
            store: { actions: 'replace' },
          },
        },
      },
    },

    client: defineRole(lockService, editing, {
      start: bootClient,
      chart: {
        initial: 'idle',
        on: {
          stored: { guard: 'isLate', actions: 'hearLate' },
          refused: { guard: 'isLate', actions: 'hearLate' },
        },
        states: {
          idle: {
            id: 'idle',
            on: {
              op: [
                { guard: 'isRead', target: 'looking', actions: 'look' },
                { target: 'asking', actions: 'begin' },
              ],
            },
          },
          looking: {
            on: {
              contents: { guard: 'isMine', target: 'idle', actions: 'tellWhatIsThere' },
              requestTimeout: { target: 'idle', actions: 'stop' },
            },
          },
          asking: {
            id: 'asking',
            on: {
              granted: { guard: 'isMine', target: 'holding', actions: 'hold' },
              free: { guard: 'isMine', actions: 'askAgain' },
              // It knows its place in line, and waits on.
              wait: {},
              askTimeout: { actions: 'askAgain' },
              requestTimeout: { target: 'idle', actions: 'stop' },
            },
          },
          holding: {
            initial: 'reading',
            on: { requestTimeout: { target: 'idle', actions: 'stop' } },
            states: {
              reading: {
                on: {
                  contents: { guard: 'showsFile', target: 'working', actions: 'work' },
                  refused: { guard: 'refusesRead', target: '#idle', actions: 'accept' },
                },
              },
              working: {
                on: {
                  workTimeout: [
                    { guard: 'hasLapsed', target: '#asking', actions: 'startOver' },
                    { target: 'checked', actions: 'prepare' },
                  ],
                },
              },
              checked: { on: { prepareTimeout: { target: 'writing', actions: 'write' } } },
              writing: {
                on: {
                  stored: { guard: 'endsWrite', target: '#idle', actions: 'finish' },
                  refused: { guard: 'endsWrite', target: '#idle', actions: 'accept' },
                  requestTimeout: { target: '#idle', actions: 'giveUp' },
                },
              },
            },
          },
        },
      },
    }),
  },
)
