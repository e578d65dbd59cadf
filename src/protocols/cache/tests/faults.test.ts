// @module-tag slow
import { defineFaultToleranceTests } from '#testing/protocols/fault-tolerance-suite.ts'
import { protocol } from '../protocol.ts'

const DATA_CHECKS = ['acked-writes-survive', 'no-duplicate-effects']

for (const [mode, ...checks] of [
  ['ttl', 'bounded-staleness'],
  ['callbacks', 'writes-complete', 'linearizable'],
  ['leases', 'bounded-write-delay', 'linearizable'],
  ['look-aside', 'no-stale-value'],
] as const) {
  defineFaultToleranceTests(`${mode}: the guarantees hold under random faults`, {
    protocol,
    overrides: ({ pick }) => ({
      knobs: { mode, termMs: pick('term', [100, 500]), resendMs: 150, clientTimeoutMs: 200 },
      ...(mode !== 'look-aside' && { nodes: pick('nodes', [1, 2, 3, 3, 4, 5]) }),
      endMs: 12_000,
    }),
    checks: [...checks, ...DATA_CHECKS],
    minAverages: { 'cache hits': [2, ({ getMetric }) => getMetric('cacheHits')] },
  })
}
