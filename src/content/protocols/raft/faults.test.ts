import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

const storms: Storms = {
  protocol,
  checks: 'all',
  weather: ({ pick: one }) => ({
    knobs: {
      electionTimeoutMs: [150, 300],
      readMode: one('readMode', ['log', 'readIndex']),
      clientTimeoutMs: 300,
    },
  }),
}

const refusedThenDone = 'a write that had failed took effect when its copy found the same server leading'

survives('invariants and checks hold under whatever is tolerated', {
  ...storms,
  pinned: { 500069: refusedThenDone },
})

survives('reads under a lease are linearizable as long as clocks run at one rate', {
  ...storms,
  weather: () => ({
    kinds: protocol.tolerates.filter((kind) => kind !== 'drift'),
    knobs: { electionTimeoutMs: [150, 300], readMode: 'lease', clientTimeoutMs: 300 },
  }),
  pinned: { 500005: refusedThenDone },
})

// `count-only-current-term` and `noop-on-election` need a script of their own: see `rules-off.test.ts`.
breaks(storms, {
  'vote-once-per-term': { seed: 10, by: 'one-leader-per-term' },
  'vote-is-durable': { seed: 18, by: 'one-leader-per-term' },
  'log-is-durable': { seed: 1, by: 'leader-completeness' },
  'up-to-date-log-wins': { seed: 6, by: 'leader-completeness' },
  'majority-to-commit': { seed: 6, by: 'leader-completeness' },
  'step-down-on-higher-term': { seed: 17, by: 'one-leader-per-term' },
  'consistency-check': { seed: 6, by: 'log-matching' },
  'apply-once': { seed: 1, by: 'no-duplicate-effects' },
})
