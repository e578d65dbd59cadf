import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { defineRole } from '../../../core/protocol-kit/role.ts'
import { invariants, metrics } from './invariants.ts'
import * as clientRules from './rules/client.ts'
import { isLockServer } from './rules/lock-server.ts'
import * as lockRules from './rules/lock-server.ts'
import * as storageRules from './rules/storage.ts'
import { initLockServer, initLockClient, diskSchema, lockServiceSpec } from './definitions.ts'
import type { LockServer } from './definitions.ts'
import { clientView, label, getHeldLockKey, visuals, replica, view } from './view.ts'

/**
 * A lock service that grants leases with increasing fencing tokens, clients that edit files under a lock, and storage
 * that checks the tokens. Based on Kleppmann 2016, "How to do distributed locking", and Burrows 2006, "The Chubby lock
 * service".
 */
export const protocol = defineProtocol(
  lockServiceSpec,
  { ...lockRules, ...storageRules },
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
    // Clients time their own leases, so clock drift affects them.
    clientClockFaults: () => ['drift'],
    // Clients send lock requests to the lock server and file requests to the file's storage server.
    clientsPickServer: () => true,
    invariants,
    metrics,
    view,
    visuals,
    clientView,
    label,
    replica,
    isReplica: ({ context }: NodeState<LockServer>) => !isLockServer(context),
    acceptsWrites: getHeldLockKey,
    // Each file is stored on one server only.
    replicates: false,

    start: initLockServer,
    diskSchema,
    persistent: (server, { disk }, { rules }) => (isLockServer(server) && !rules['grants-on-disk'] ? undefined : disk),
    chart: {
      initial: 'booting',
      states: {
        booting: {
          on: {
            start: [{ guard: 'isLockServer', target: 'locks', actions: 'startLockServer' }, { target: 'files' }],
          },
        },
        locks: {
          on: {
            acquire: { actions: 'handleAcquire' },
            release: { actions: 'handleRelease' },
            leaseTimeout: { actions: 'expireLocks' },
          },
        },
        files: {
          on: {
            fetch: { actions: 'readStoredFile' },
            store: { actions: 'writeStoredFile' },
          },
        },
      },
    },

    client: defineRole(lockServiceSpec, clientRules, {
      start: initLockClient,
      chart: {
        initial: 'idle',
        on: {
          stored: { guard: 'isLateResponse', actions: 'handleLateResponse' },
          refused: { guard: 'isLateResponse', actions: 'handleLateResponse' },
        },
        states: {
          idle: {
            id: 'idle',
            on: {
              op: [
                { guard: 'isReadOp', target: 'looking', actions: 'readWithoutLock' },
                { target: 'asking', actions: 'startEdit' },
              ],
            },
          },
          looking: {
            on: {
              contents: { guard: 'isForCurrentOp', target: 'idle', actions: 'finishRead' },
              requestTimeout: { target: 'idle', actions: 'failOnTimeout' },
            },
          },
          asking: {
            id: 'asking',
            on: {
              granted: { guard: 'isForCurrentOp', target: 'holding', actions: 'handleGranted' },
              free: { guard: 'isForCurrentOp', actions: 'retryAcquire' },
              // The client is queued and keeps waiting.
              wait: {},
              askTimeout: { actions: 'retryAcquire' },
              requestTimeout: { target: 'idle', actions: 'failOnTimeout' },
            },
          },
          holding: {
            initial: 'reading',
            on: { requestTimeout: { target: 'idle', actions: 'failOnTimeout' } },
            states: {
              reading: {
                on: {
                  contents: { guard: 'isCurrentRead', target: 'working', actions: 'startWork' },
                  refused: { guard: 'isReadRejected', target: '#idle', actions: 'handleRefused' },
                },
              },
              working: {
                on: {
                  workTimeout: [
                    { guard: 'isLeaseExpired', target: '#asking', actions: 'reacquireLock' },
                    { target: 'checked', actions: 'prepareWrite' },
                  ],
                },
              },
              checked: { on: { prepareTimeout: { target: 'writing', actions: 'sendWrite' } } },
              writing: {
                on: {
                  stored: { guard: 'isWriteResponse', target: '#idle', actions: 'finishWrite' },
                  refused: { guard: 'isWriteResponse', target: '#idle', actions: 'handleRefused' },
                  requestTimeout: { target: '#idle', actions: 'abandonWrite' },
                },
              },
            },
          },
        },
      },
    }),
  },
)
