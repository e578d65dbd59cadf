import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms } from '../testing/survives.ts'
import { protocol } from './protocol.ts'

const options: Storms = {
  protocol,
  checks: 'all',
  weather: ({ pick }) => ({
    knobs: {
      electionTimeoutMs: [150, 300],
      readMode: pick('readMode', ['log', 'readIndex']),
      clientTimeoutMs: 300,
    },
  }),
}

const duplicateAfterRejection = 'a duplicate of a rejected write took effect after the server became leader'

survives('all invariants and checks hold under random tolerated faults', {
  ...options,
  pinned: { 500069: duplicateAfterRejection },
})

survives('lease reads are linearizable without clock drift', {
  ...options,
  weather: () => ({
    kinds: protocol.tolerates.filter((kind) => kind !== 'drift'),
    knobs: { electionTimeoutMs: [150, 300], readMode: 'lease', clientTimeoutMs: 300 },
  }),
  pinned: { 500005: duplicateAfterRejection },
})

// `count-only-current-term` and `noop-on-election` need scripted scenarios: see `rules-off.test.ts`.
breaks(options, {
  'vote-once-per-term': { seed: 10, by: 'one-leader-per-term' },
  'vote-is-durable': { seed: 18, by: 'one-leader-per-term' },
  'log-is-durable': { seed: 1, by: 'leader-completeness' },
  'up-to-date-log-wins': { seed: 6, by: 'leader-completeness' },
  'majority-to-commit': { seed: 6, by: 'leader-completeness' },
  'step-down-on-higher-term': { seed: 17, by: 'one-leader-per-term' },
  'consistency-check': { seed: 6, by: 'log-matching' },
  'apply-once': { seed: 1, by: 'no-duplicate-effects' },
})
