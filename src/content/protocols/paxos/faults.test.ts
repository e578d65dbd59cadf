import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

const storms: Storms = {
  protocol,
  weather: ({ pick: one }) => ({
    nodes: one('nodes', [3, 5]),
    knobs: {
      retryMs: one('retryMs', [
        [20, 60],
        [50, 200],
      ] as const),
      clientTimeoutMs: 300,
      clientRetries: 1,
    },
    // All that matters is over once a value is chosen: it must take a while.
    workload: ['c1', 'c2'].map((client, i) => ({
      client,
      op: 'propose',
      value: `of ${client}`,
      to: `n${2 * i + 1}`,
      every: 150,
      untilMs: 2000,
    })),
    network: { delayMs: [1, 60], clientDelayMs: [1, 10], lossPct: 25, duplicatePct: 5 },
  }),
}

survives('one value is chosen, whatever fails', {
  ...storms,
  often: { attempts: [2, ({ measure }) => measure('attempts')] },
})

breaks(storms, {
  'adopt-accepted': { seed: 1, by: 'one-value' },
  'keep-promises': { seed: 2, by: 'one-value' },
  'ask-a-majority': { seed: 2, by: 'one-value' },
  'promise-is-durable': { seed: 1, by: 'one-value' },
})
