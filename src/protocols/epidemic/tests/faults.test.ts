import { expect } from 'vitest'
import { defineFaultToleranceTests } from '#testing/protocols/fault-tolerance-suite.ts'
import { protocol } from '../protocol.ts'

defineFaultToleranceTests('the residue and delay metrics stay consistent under faults', {
  protocol,
  seedFraction: 0.3,
  overrides: ({ pick }) => ({ nodes: pick('nodes', [3, 5, 7]), knobs: { cycleMs: 50 } }),
  assertRun({ getMetric }) {
    expect(getMetric('residuePct')).toBeGreaterThanOrEqual(0)
    expect(getMetric('meanDelayCycles')).toBeLessThanOrEqual(getMetric('lastDelayCycles'))
  },
  minAverages: { 'rumours sent': [1, ({ getMetric }) => getMetric('traffic')] },
})
