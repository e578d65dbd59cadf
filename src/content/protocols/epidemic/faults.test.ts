import { expect } from 'vitest'
import { survives } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

survives('whatever breaks, no more sites have heard a rumour than there are', {
  protocol,
  share: 0.3,
  weather: ({ pick: one }) => ({ nodes: one('nodes', [3, 5, 7]), knobs: { cycleMs: 50 } }),
  and({ measure }) {
    expect(measure('residuePct')).toBeGreaterThanOrEqual(0)
    expect(measure('meanDelayCycles')).toBeLessThanOrEqual(measure('lastDelayCycles'))
  },
  often: { 'rumours sent': [1, ({ measure }) => measure('traffic')] },
})
