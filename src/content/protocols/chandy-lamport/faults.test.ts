import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

/** Frequent payments and occasional snapshots. */
const options: Storms = {
  protocol,
  weather: ({ pick }) => ({
    nodes: pick('nodes', [2, 3, 5]),
    workload: [
      { client: 'c1', op: 'pay', value: 20, poissonPerSecond: 60, untilMs: 2000 },
      { client: 'c2', op: 'count', poissonPerSecond: 5, untilMs: 2000 },
    ],
  }),
}

survives('a snapshot finds all the money under random faults', {
  ...options,
  often: { 'snapshot messages': [30, ({ measure: getMetric }) => getMetric('countMessages')] },
})

breaks(options, {
  markers: { seed: 4, by: 'counts-all-money' },
  'count-what-arrives': { seed: 1, by: 'counts-all-money' },
  'in-order': { seed: 2, by: 'counts-all-money' },
})
