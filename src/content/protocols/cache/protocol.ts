import type { NodeState } from '../../../core/engine/protocol.ts'
import type { RandomWorkloadGenerator } from '../../../core/engine/system-model.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { cacheSpec, initCacheNode, type CacheNodeState } from './definitions.ts'
import { cacheInvariants, cacheMetrics } from './invariants.ts'
import * as cacheRules from './rules/write-through-cache.ts'
import * as lookAsideRules from './rules/look-aside.ts'
import * as serverRules from './rules/origin-server.ts'
import { getCacheVisuals, labelCacheMessage, viewCacheNode } from './view.ts'

const roleGuards = {
  isServer: ({ role }: CacheNodeState) => role === 'server',
  isCache: ({ role }: CacheNodeState) => role === 'cache',
  isDatabase: ({ role }: CacheNodeState) => role === 'database',
  isWebServer: ({ role }: CacheNodeState) => role === 'webServer',
}

/** Returns reads and writes of two keys. Each client mostly uses one cache or web server. */
const createWorkload =
  (firstEntry: number): RandomWorkloadGenerator['createWorkload'] =>
  ({ servers, clients }, untilMs, rng) => {
    const entries = servers.length > firstEntry ? servers.slice(firstEntry) : servers
    return Array.from({ length: clients.length > 0 ? 40 : 0 }, (_, i) => {
      const { chance, integer, pick } = rng.scope(i)
      const index = integer('client', 0, clients.length - 1)
      return {
        atMs: integer('at', 0, untilMs - 1),
        client: clients[index] as string,
        to: chance('roams', 0.1) ? pick('to', servers) : (entries[index % entries.length] as string),
        key: chance('key', 0.8) ? 'x' : 'y',
        ...(chance('writes', 0.25) ? { op: 'write', value: i + 1 } : { op: 'read' }),
      }
    }).toSorted((a, b) => a.atMs - b.atMs)
  }

const advance = { actions: ['advanceLookAsideRequest', 'setLookAsideRetryTimer'] } as const

/**
 * Caches in front of one server: with a time to live, with callbacks as in AFS (Howard et al. 1988), with leases (Gray &
 * Cheriton 1989), or as a look-aside cache (Nishtala et al. 2013).
 */
export const protocol = defineProtocol(
  cacheSpec,
  { ...roleGuards, ...serverRules, ...cacheRules, ...lookAsideRules },
  {
    id: 'cache',
    version: 1,
    title: 'Cache coherence',
    idLabels: {
      messages: {
        ...Object.fromEntries(
          'read value write invalidate ack get hit miss wait set delete'.split(' ').map((id) => [id, id.toUpperCase()]),
        ),
        written: 'WRITE-OK',
      },
      states: { lookAsideCache: 'look-aside cache' },
    },
    operations: [
      { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
      { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
    ],
    validateSetup: ({ mode }, { length }) =>
      mode === 'look-aside' && length < 3
        ? { found: String(length), expected: 'at least 3 servers: the database, the cache and a web server' }
        : undefined,
    assumes: ({ mode, termMs, marginMs }) => ({
      tolerates: DEFAULT_TOLERATED_FAULTS,
      // A slow cache's term must end no later than a fast server's term plus the margin.
      ...(mode === 'leases' && { maxDriftPpm: Math.floor((1_000_000 * marginMs) / (2 * termMs + marginMs)) }),
      ...(mode === 'ttl' && { maxDriftPpm: 0 }),
    }),
    usesDisk: ({ context }) => context.role !== 'cache' && context.role !== 'lookAsideCache',
    typicalCluster: ({ mode }) => ({
      sizes: [4, 3, 5],
      clients: 3,
      createWorkload: createWorkload(mode === 'look-aside' ? 2 : 1),
    }),
    invariants: cacheInvariants,
    metrics: cacheMetrics,
    view: viewCacheNode,
    visuals: getCacheVisuals,
    label: labelCacheMessage,
    // A cached copy is not a replica: it may be missing or discarded at any time, and it never makes a write durable.
    replicates: false,
    isReplica: ({ context: { role } }: NodeState<CacheNodeState>) => role === 'server' || role === 'database',
    replica: ({ context }: NodeState<CacheNodeState>) =>
      context.disk.data.map(({ id, key, value }) => ({ key, value, op: id, state: 'committed' })),
    guaranteesConsistency: ({ mode }) => mode === 'callbacks' || mode === 'leases',
    start: initCacheNode,
    chart: {
      initial: 'booting',
      states: {
        booting: {
          on: {
            start: [
              { guard: 'mayHaveForgottenLeases', target: 'server.recovering', actions: 'startLeaseRecovery' },
              { guard: 'isServer', target: 'server' },
              { guard: 'isCache', target: 'cache' },
              { guard: 'isDatabase', target: 'database' },
              {
                guard: 'isWebServer',
                target: 'webServer',
                actions: ['retryLookAsideRequests', 'setLookAsideRetryTimer'],
              },
              { target: 'lookAsideCache' },
            ],
          },
        },
        server: {
          initial: 'serving',
          on: {
            read: { actions: ['answerCacheMiss', 'completeUnblockedCacheWrites'] },
            write: { actions: ['queueWriteAndInvalidate', 'completeUnblockedCacheWrites'] },
            request: [
              { guard: 'isCacheWriteRequest', actions: ['queueWriteAndInvalidate', 'completeUnblockedCacheWrites'] },
              { actions: ['answerUncachedRead', 'completeUnblockedCacheWrites'] },
            ],
            ack: { actions: ['handleInvalidationAck', 'completeUnblockedCacheWrites'] },
            expiryTimeout: { actions: 'completeUnblockedCacheWrites' },
            retryTimeout: { actions: ['resendInvalidations', 'completeUnblockedCacheWrites'] },
          },
          states: {
            serving: { always: { guard: 'hasWaitingWrite', target: 'waiting' } },
            waiting: { always: { guard: 'hasNoWaitingWrite', target: 'serving' } },
            recovering: {
              always: {
                guard: 'isLeaseRecoveryOver',
                target: 'serving',
                actions: ['finishLeaseRecovery', 'completeUnblockedCacheWrites'],
              },
              on: {
                read: { actions: 'answerCacheMiss' },
                write: { actions: ['queueWriteAndInvalidate', 'noteWriteDelayedByRecovery'] },
                request: [
                  { guard: 'isCacheWriteRequest', actions: ['queueWriteAndInvalidate', 'noteWriteDelayedByRecovery'] },
                  { actions: 'answerUncachedRead' },
                ],
                ack: { actions: 'handleInvalidationAck' },
                recoveryTimeout: { actions: 'continueLeaseRecovery' },
              },
            },
          },
        },
        cache: {
          initial: 'invalid',
          on: {
            request: [{ guard: 'isCacheWriteRequest', actions: 'writeThrough' }, { actions: 'fetchOnCacheMiss' }],
            value: { actions: 'handleOriginResponse' },
            written: { actions: 'handleOriginResponse' },
            invalidate: { actions: 'handleCacheInvalidation' },
          },
          states: {
            invalid: { always: { guard: 'hasCachedCopies', target: 'valid' } },
            valid: {
              always: { guard: 'isCacheEmpty', target: 'invalid' },
              on: {
                request: { guard: 'isCacheHit', actions: 'answerFromCache' },
                expiryTimeout: { actions: 'discardExpiredCopies' },
              },
            },
          },
        },
        database: {
          on: {
            read: { actions: ['startDatabaseQuery', 'finishDatabaseQueries'] },
            queryTimeout: { actions: 'finishDatabaseQueries' },
            write: { actions: ['queueWriteAndInvalidate', 'completeUnblockedCacheWrites'] },
            request: { actions: 'redirectToWebServer' },
          },
        },
        lookAsideCache: {
          on: {
            get: { actions: 'handleCacheGet' },
            set: { actions: 'handleCacheSet' },
            delete: { actions: 'handleCacheDelete' },
            request: { actions: 'redirectToWebServer' },
          },
        },
        webServer: {
          on: {
            request: [
              { guard: 'isCacheWriteRequest', actions: ['startLookAsideWrite', 'setLookAsideRetryTimer'] },
              { actions: 'startLookAsideRead' },
            ],
            hit: advance,
            miss: advance,
            wait: advance,
            value: advance,
            written: advance,
            ack: advance,
            retryTimeout: { actions: ['retryLookAsideRequests', 'setLookAsideRetryTimer'] },
          },
        },
      },
    },
  },
)
