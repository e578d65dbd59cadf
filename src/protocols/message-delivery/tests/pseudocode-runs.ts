import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'
import { dropNthMessage } from './harness.ts'

/** The response to a charge is lost, and so is the first of three messages. */
const withLosses = (knobs: Scenario['knobs'], rulesOff: readonly string[] = []): Partial<Scenario> => ({
  nodes: 1,
  knobs: { clientTimeoutMs: 100, clientRetries: 2, acks: true, early: 'wait', ...knobs },
  rulesOff,
  endMs: 1500,
  workload: [
    { atMs: 10, op: 'charge', key: 'ana', value: 100 },
    ...[1, 2, 3].map((n) => ({ atMs: 200 + 10 * n, op: 'send', value: `m${n}` })),
    { atMs: 500, op: 'charge', key: 'ana', value: 50 },
  ],
  script: [dropNthMessage(1, true), dropNthMessage(3)],
})

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: withLosses({}), untilMs: 600 },
  extraRuns: [
    {
      ...withLosses({}),
      script: [
        { atMs: 11, do: 'crash', node: 'c1' },
        { atMs: 50, do: 'restart', node: 'c1' },
      ],
    },
    withLosses({ keepKeyMs: 200 }),
    withLosses({ keyComes: 'before' }, ['key-with-charge']),
  ],
}
