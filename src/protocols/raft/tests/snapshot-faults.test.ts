// @module-tag slow
import { defineFaultToleranceTests } from '#testing/protocols/fault-tolerance-suite.ts'
import { protocol } from '../protocol.ts'

// The soak test runs 10,000 seeds of this file, so the runs are short.
defineFaultToleranceTests('all invariants and checks hold with log compaction', {
  protocol,
  checks: 'all',
  overrides: ({ pick, chance }) => ({
    knobs: {
      compaction: 'snapshots',
      snapshotEvery: pick('interval', [1, 2, 5]),
      maxEntriesPerMessage: pick('batch', [2, 64]),
      electionTimeoutMs: [150, 300],
      readMode: pick('readMode', ['log', 'readIndex']),
      clientTimeoutMs: 300,
    },
    nodes: pick('nodes', [1, 3, 3, 3, 5]),
    untilMs: 600,
    endMs: 1200,
    faults: 5,
    script: chance('joins', 0.3)
      ? [
          { atMs: 400, do: 'add', node: 'n9' },
          { atMs: 400, do: 'op', node: '@leader', op: 'reconfigure', value: 'n1 n9' },
        ]
      : [],
  }),
  minAverageEvents: 100,
  minAverages: { 'snapshots installed': [0.5, ({ getMetric }) => getMetric('snapshotsInstalled')] },
})
