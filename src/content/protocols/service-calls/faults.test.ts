import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

/** A shop, payment servers and a ledger. Services time out and retry long before clients do. */
const options: Storms = {
  protocol,
  weather: ({ pick }) => ({
    nodes: pick('nodes', [3, 4, 5]),
    // Few enough requests that all complete or time out before the run ends.
    workload: ['c1', 'c2'].flatMap((client) => [
      { client, op: 'pay', key: client, value: 5, every: 200, untilMs: 2000 },
      { client, op: 'ask', key: 'a page', every: 500, untilMs: 2000 },
    ]),
    endMs: 15_000,
    knobs: { callTimeoutMs: 60, callRetries: 2, clientTimeoutMs: 400, clientRetries: 1 },
  }),
}

survives('no payment is duplicated, and no acknowledged payment is lost', {
  ...options,
  checks: ['acked-writes-survive'],
  often: { 'operations answered': [12, ({ measure: getMetric }) => getMetric('ok')] },
})

breaks(options, {
  'know-repeats': { seed: 1, by: 'paid-once' },
  'one-ledger': { seed: 2, by: 'paid-once' },
})
