import { writeDurabilityLabels } from '../../lib/acknowledged-write-status.ts'
import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('tell', {
  lost: `{client} got an OK for {write}, but the write is ${writeDurabilityLabels.lost}.`,
  lostMany: {
    one: `{clients} got an OK for {number} writes that are now ${writeDurabilityLabels.lost}.`,
    other: `{clients} got an OK for {number} writes that are now ${writeDurabilityLabels.lost}.`,
  },

  // The response that a client got, and where its write is stored.
  waiting: 'waiting for a response',
  ok: 'OK',
  refused: 'rejected',
  unknown: 'no response',
  rolledBack: 'rolled back',
  thenLost: `OK, then ${writeDurabilityLabels.lost}`,
  atRisk: `OK, ${writeDurabilityLabels.atRisk}`,
  outOfReach: `OK, ${writeDurabilityLabels.outOfReach}`,
  overwritten: 'overwritten by another write',
  removed: 'later removed',
  on: 'on {node}',
  onOnly: 'on {node} only',
  onDisks: { one: 'on disk at {nodes}', other: 'on disk at {nodes}' },
  andOnDisks: { one: '{running}, and on disk at {nodes}', other: '{running}, and on disk at {nodes}' },
})

/** Names of the common metrics, by their ids in `core/checkers/checkers-and-metrics.ts`. Protocols name their own. */
export const metricNames = defineStrings('measures', {
  ok: 'Successful requests',
  failed: 'Failed requests',
  unknown: 'Timed-out requests',
  ackLatencyMs: 'Median write latency',
  ackLatencyP99Ms: '99th percentile write latency',
  longestWaitMs: 'Longest wait',
  ackedLost: 'Acknowledged writes lost',
  lostWindowMs: 'Data loss window (compare with the RPO)',
  availability: 'Availability (fraction of requests that succeed)',
  goodput: 'Goodput (successful requests per second)',
  timeToRestoreMs: 'Longest client outage (compare with the RTO)',
  messagesSent: 'Messages sent',
  bytesSent: 'Bytes sent',
  leaderlessMs: 'Time without a leader',
  idsOwnedTwice: 'IDs assigned twice',
  crossUserViews: 'Reads of another user’s row',
  aborts: 'Transactions rolled back',
  commits: 'Transactions committed',
})
