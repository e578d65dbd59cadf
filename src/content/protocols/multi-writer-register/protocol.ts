import { getDefaultClientRoleDisplay } from '../../../core/protocol-kit/default-client.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { causalContextClientHooks } from './causal-context-client.ts'
import { multiWriterInvariants, multiWriterMetrics } from './invariants.ts'
import * as merging from './rules/anti-entropy-and-merge.ts'
import * as commitWait from './rules/commit-wait.ts'
import * as requests from './rules/requests.ts'
import { initRegisterServer, multiWriterRegisterSpec } from './definitions.ts'
import { labelRegisterMessage, getRegisterVisuals, getRegisterReplicaEntries, viewRegisterNode } from './view.ts'

const rules = { ...requests, ...commitWait, ...merging }

/**
 * Multi-writer registers: every server accepts writes and replicates them asynchronously. Conflicts are resolved by
 * timestamps (Cassandra, DFS Replication), or kept as siblings using version vectors (Dynamo, Riak).
 */
export const protocol = defineProtocol(multiWriterRegisterSpec, rules, {
  id: 'register',
  version: 2,
  title: 'Multi-writer registers',
  idLabels: { messages: { ask: 'timestamp request', tell: 'timestamp reply' }, timers: { stamp: 'commit wait' } },
  wallClockOps: ['write'],
  clientClockFaults: ({ order }) => (order === 'client clock' ? ['skew', 'drift'] : []),
  client: causalContextClientHooks,
  clientView: getDefaultClientRoleDisplay,
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
  ],
  invariants: multiWriterInvariants,
  optionalChecks: [{ check: 'enough-answered' }],
  metrics: multiWriterMetrics,
  view: viewRegisterNode,
  visuals: getRegisterVisuals,
  replica: getRegisterReplicaEntries,
  label: labelRegisterMessage,
  start: initRegisterServer,
  chart: {
    initial: 'booting',
    states: {
      booting: { on: { start: { target: 'serving', actions: 'startAntiEntropyTimer' } } },
      serving: {
        on: {
          request: [
            { guard: 'isRegisterRead', actions: 'handleRegisterRead' },
            { guard: 'isRetryOfStoredWrite', actions: 'ackRetriedWrite' },
            { guard: 'isRegisterWrite', actions: 'handleRegisterWrite' },
            { actions: 'rejectUnknownOp' },
          ],
          ask: { actions: 'handleTimestampRequest' },
          tell: { actions: 'handleTimestampResponse' },
          replicate: { actions: 'mergeRemoteRegisterVersions' },
          sync: { actions: 'mergeRemoteRegisterVersions' },
          syncTimeout: { actions: 'sendAntiEntropySync' },
          stampTimeout: { actions: 'finishCommitWaits' },
        },
      },
    },
  },
})
