import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

/** Fault test options with one writer that retries, and one reader that reads from two replicas. */
const options: Storms = {
  protocol,
  weather: ({ pick }) => ({
    nodes: pick('nodes', [2, 3, 5]),
    knobs: { clientTimeoutMs: 200, clientRetries: 5 },
    workload: [
      { client: 'c1', op: 'append', value: 'a', poissonPerSecond: 20, untilMs: 2000 },
      ...['n1', 'n2'].map((to) => ({ client: 'c2', op: 'read', to, poissonPerSecond: 5, untilMs: 2500 })),
    ],
  }),
}

survives('readers see every acknowledged record exactly once despite lost or delayed messages', {
  ...options,
  often: {
    'times that one copy has a record': [1.5, ({ measure: getMetric }) => getMetric('mostOften')],
    'records counted': [5, ({ measure: getMetric }) => getMetric('counted')],
  },
})

breaks(options, {
  'all-copies-first': { seed: 1, by: 'acknowledged-everywhere' },
  'readers-check': { seed: 1, by: 'counted-once' },
})
