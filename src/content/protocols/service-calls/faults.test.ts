import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

/** A shop, those who take payments for it, and a ledger. Services give up and ask again long before clients do. */
const storms: Storms = {
  protocol,
  weather: ({ pick: one }) => ({
    nodes: one('nodes', [3, 4, 5]),
    // Few enough to be answered, or given up, by the end.
    workload: ['c1', 'c2'].flatMap((client) => [
      { client, op: 'pay', key: client, value: 5, every: 200, untilMs: 2000 },
      { client, op: 'ask', key: 'a page', every: 500, untilMs: 2000 },
    ]),
    endMs: 15_000,
    knobs: { callTimeoutMs: 60, callRetries: 2, clientTimeoutMs: 400, clientRetries: 1 },
  }),
}

survives('nobody pays twice, and what was paid is written down', {
  ...storms,
  checks: ['acked-writes-survive'],
  often: { 'operations answered': [12, ({ measure }) => measure('ok')] },
})

breaks(storms, {
  'know-repeats': { seed: 1, by: 'paid-once' },
  'one-ledger': { seed: 2, by: 'paid-once' },
})
