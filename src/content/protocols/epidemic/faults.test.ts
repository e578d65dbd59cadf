import { expect } from 'vitest'
import { survives } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

survives('the residue and delay metrics stay consistent under faults', {
  protocol,
  share: 0.3,
  weather: ({ pick }) => ({ nodes: pick('nodes', [3, 5, 7]), knobs: { cycleMs: 50 } }),
  and({ measure: getMetric }) {
    expect(getMetric('residuePct')).toBeGreaterThanOrEqual(0)
    expect(getMetric('meanDelayCycles')).toBeLessThanOrEqual(getMetric('lastDelayCycles'))
  },
  often: { 'rumours sent': [1, ({ measure: getMetric }) => getMetric('traffic')] },
})
