import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { defineNodeKind } from '../../../core/protocol-kit/define-node-kind.ts'
import { lockServiceInvariants, lockServiceMetrics } from './invariants.ts'
import * as clientRules from './rules/client.ts'
import { isLockServer } from './rules/lock-server.ts'
import * as lockRules from './rules/lock-server.ts'
import * as storageRules from './rules/fenced-storage.ts'
import { initLockServiceNode, initLockClient, lockServiceDiskSchema, lockServiceSpec } from './definitions.ts'
import type { LockServerState } from './definitions.ts'
import {
  viewLockClient,
  labelLockServiceMessage,
  getLockKeyHeldByClient,
  getLockServiceVisuals,
  getLockFileReplicaEntries,
  viewLockServiceNode,
} from './view.ts'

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
    title: 'Lock service with fencing tokens',
    idLabels: {
      messages: {
        fetch: 'read',
        contents: 'read reply',
        store: 'write',
        stored: 'write ack',
        refused: 'rejection',
        granted: 'grant',
        wait: 'queued',
        free: 'lock available',
      },
      timers: { ask: 'lock retry', prepare: 'write delay' },
      states: {
        locks: 'lock service',
        files: 'storage',
        looking: 'unlocked read',
        asking: 'acquiring',
        checked: 'about to write',
      },
    },
    operations: [
      {
        op: 'edit',
        label: 'Edit under the lock',
        by: 'client',
        takes: ['key', 'value'],
        semantics: 'append',
        template: 'write {value} to {key}',
      },
      { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
    ],
    // Clients time their own leases, so clock drift affects them.
    clientClockFaults: () => ['drift'],
    // Clients send lock requests to the lock server and file requests to the file's storage server.
    clientsPickServer: () => true,
    invariants: lockServiceInvariants,
    metrics: lockServiceMetrics,
    view: viewLockServiceNode,
    visuals: getLockServiceVisuals,
    clientView: viewLockClient,
    label: labelLockServiceMessage,
    replica: getLockFileReplicaEntries,
    isReplica: ({ context }: NodeState<LockServerState>) => !isLockServer(context),
    acceptsWrites: getLockKeyHeldByClient,
    // Each file is stored on one server only.
    replicates: false,

    start: initLockServiceNode,
    diskSchema: lockServiceDiskSchema,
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
            acquire: { actions: 'handleLockAcquire' },
            release: { actions: 'handleLockRelease' },
            leaseTimeout: { actions: 'expireLocks' },
          },
        },
        files: {
          on: {
            fetch: { actions: 'handleFencedFileRead' },
            store: { actions: 'handleFencedFileWrite' },
          },
        },
      },
    },

    client: defineNodeKind(lockServiceSpec, clientRules, {
      start: initLockClient,
      chart: {
        initial: 'idle',
        on: {
          stored: { guard: 'isLateWriteResponse', actions: 'reportLateWriteOutcome' },
          refused: { guard: 'isLateWriteResponse', actions: 'reportLateWriteOutcome' },
        },
        states: {
          idle: {
            id: 'idle',
            on: {
              op: [
                { guard: 'isReadOp', target: 'looking', actions: 'readWithoutLock' },
                { target: 'asking', actions: 'startLockClientOperation' },
              ],
            },
          },
          looking: {
            on: {
              contents: { guard: 'isReplyForCurrentOp', target: 'idle', actions: 'finishFileReadWithoutLock' },
              requestTimeout: { target: 'idle', actions: 'failLockOpBeforeWrite' },
            },
          },
          asking: {
            id: 'asking',
            on: {
              granted: { guard: 'isReplyForCurrentOp', target: 'holding', actions: 'handleLockGranted' },
              free: { guard: 'isReplyForCurrentOp', actions: 'retryLockAcquire' },
              // The client is queued and keeps waiting.
              wait: {},
              askTimeout: { actions: 'retryLockAcquire' },
              requestTimeout: { target: 'idle', actions: 'failLockOpBeforeWrite' },
            },
          },
          holding: {
            initial: 'reading',
            on: { requestTimeout: { target: 'idle', actions: 'failLockOpBeforeWrite' } },
            states: {
              reading: {
                on: {
                  contents: { guard: 'isReadReplyForHeldLock', target: 'working', actions: 'startWorkUnderLock' },
                  refused: { guard: 'isReadFencedOff', target: '#idle', actions: 'handleFencingRejection' },
                },
              },
              working: {
                on: {
                  workTimeout: [
                    { guard: 'isLockLeaseExpired', target: '#asking', actions: 'reacquireLock' },
                    { target: 'checked', actions: 'startPreWriteDelay' },
                  ],
                },
              },
              checked: { on: { prepareTimeout: { target: 'writing', actions: 'sendWriteToStorage' } } },
              writing: {
                on: {
                  stored: { guard: 'isStorageWriteResponse', target: '#idle', actions: 'finishLockedFileWrite' },
                  refused: { guard: 'isStorageWriteResponse', target: '#idle', actions: 'handleFencingRejection' },
                  requestTimeout: { target: '#idle', actions: 'abandonStorageWrite' },
                },
              },
            },
          },
        },
      },
    }),
  },
)
