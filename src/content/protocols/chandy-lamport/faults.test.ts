import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

/** Payments all the time, and a count now and then. */
const storms: Storms = {
  protocol,
  weather: ({ pick: one }) => ({
    nodes: one('nodes', [2, 3, 5]),
    workload: [
      { client: 'c1', op: 'pay', value: 20, poissonPerSecond: 60, untilMs: 2000 },
      { client: 'c2', op: 'count', poissonPerSecond: 5, untilMs: 2000 },
    ],
  }),
}

survives('whatever is on its way, a count finds all the money', {
  ...storms,
  often: { 'messages of counts': [30, ({ measure }) => measure('countMessages')] },
})

breaks(storms, {
  markers: { seed: 4, by: 'counts-all-money' },
  'count-what-arrives': { seed: 1, by: 'counts-all-money' },
  'in-order': { seed: 2, by: 'counts-all-money' },
})
