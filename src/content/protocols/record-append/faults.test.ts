import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

/** Writers who try again, and a reader of any copy. */
const storms: Storms = {
  protocol,
  weather: ({ pick: one }) => ({
    nodes: one('nodes', [2, 3, 5]),
    knobs: { clientTimeoutMs: 200, clientRetries: 5 },
    workload: [
      { client: 'c1', op: 'append', value: 'a', poissonPerSecond: 20, untilMs: 2000 },
      ...['n1', 'n2'].map((to) => ({ client: 'c2', op: 'read', to, poissonPerSecond: 5, untilMs: 2500 })),
    ],
  }),
}

survives('whatever is lost or late, readers miss nothing and count nothing twice', {
  ...storms,
  often: {
    'times that one copy has a record': [1.5, ({ measure }) => measure('mostOften')],
    'records counted': [5, ({ measure }) => measure('counted')],
  },
})

breaks(storms, {
  'all-copies-first': { seed: 1, by: 'acknowledged-everywhere' },
  'readers-check': { seed: 1, by: 'counted-once' },
})
