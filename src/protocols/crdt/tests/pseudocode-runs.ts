import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

/** Concurrent counter updates, and an add that wins over a concurrent remove. Then n3 loses its disk. */
const withConflicts = (knobs: Scenario['knobs'], rulesOff: readonly string[] = []): Partial<Scenario> => ({
  knobs,
  rulesOff,
  clients: 2,
  endMs: 1200,
  workload: [
    { atMs: 1, client: 'c1', op: 'increment', key: 'x', value: 3, to: 'n1' },
    { atMs: 1, client: 'c2', op: 'increment', key: 'x', value: 2, to: 'n2' },
    { atMs: 10, client: 'c2', op: 'decrement', key: 'x', value: 1, to: 'n2' },
    { atMs: 10, client: 'c1', op: 'add', key: 's', value: 'a', to: 'n1' },
    { atMs: 200, client: 'c1', op: 'add', key: 's', value: 'a', to: 'n1' },
    { atMs: 200, client: 'c2', op: 'remove', key: 's', value: 'a', to: 'n2' },
    { atMs: 400, client: 'c1', op: 'count', key: 'x', to: 'n3' },
    { atMs: 400, client: 'c2', op: 'elements', key: 's', to: 'n2' },
    { atMs: 450, client: 'c2', op: 'decrement', key: 'x', value: 9, to: 'n2' },
    { atMs: 500, client: 'c1', op: 'write', key: 'r', value: 1, to: 'n1' },
    { atMs: 500, client: 'c2', op: 'write', key: 'r', value: 2, to: 'n2' },
  ],
  script: [
    { atMs: 700, do: 'wipe', node: 'n3' },
    { atMs: 750, do: 'restart', node: 'n3' },
  ],
})

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: withConflicts({ gossip: 'state' }), untilMs: 420 },
  extraRuns: [
    withConflicts({ gossip: 'state', limit: 'share', tombstoneMs: 300 }),
    withConflicts({ gossip: 'delta', limit: 'local', register: 'multi-value' }),
    withConflicts({ gossip: 'state' }, ['larger-wins']),
    { workload: [{ atMs: 1, op: 'increment', key: 'x', value: -1 }], endMs: 100 },
  ],
}
