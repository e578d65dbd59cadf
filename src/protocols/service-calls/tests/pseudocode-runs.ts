import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

/** n1 balances five jobs over a fast server, a slow one and one that has crashed. */
const balanced = (knobs: Scenario['knobs']): Partial<Scenario> => ({
  nodes: [
    { id: 'n1', disk: { asks: [['n2', 'n3', 'n4']] } },
    { id: 'n2', disk: { workMs: 10 } },
    { id: 'n3', disk: { workMs: 80 } },
    { id: 'n4', disk: { workMs: 10 } },
  ],
  knobs,
  endMs: 1000,
  workload: [{ atMs: 10, every: 4, untilMs: 30, node: 'n1', op: 'job', key: 'A' }],
  script: [{ atMs: 1, do: 'crash', node: 'n4' }],
})

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: balanced({ balance: 'least' }), untilMs: 1000 },
  extraRuns: [
    ...['first', 'turns', 'sticky', 'random'].map((balance) => balanced({ balance, queue: 'caller' })),
    ...[0, 1].map((callRetries) => balanced({ balance: 'first', queueMax: 1, callRetries })),
    {
      // Every call times out, including the trial.
      ...balanced({ remedy: 'breaker', callTimeoutMs: 1, breakerOpenMs: 50 }),
      workload: [{ every: 20, node: 'n1', op: 'job', key: 'A' }],
    },
  ],
}
