import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

/** n3 starts a second proposal while n1's Accept is in flight, so it adopts n1's value. */
const twoProposers: Partial<Scenario> = {
  clients: 2,
  workload: [
    { atMs: 0, client: 'c1', op: 'propose', value: 'red', to: 'n1' },
    { atMs: 25, client: 'c2', op: 'propose', value: 'blue', to: 'n3' },
    { atMs: 100, client: 'c1', op: 'propose', value: 'green', to: 'n2' },
  ],
}

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: twoProposers, untilMs: 200 },
  extraRuns: [
    twoProposers,
    { ...twoProposers, nodes: 5, script: [{ atMs: 0, do: 'duplicate', from: 'n2', to: 'n1', type: 'promise' }] },
    {
      clients: 2,
      workload: ['c1', 'c2'].map((client) => ({ atMs: 0, client, op: 'propose', value: client, to: 'n1' })),
    },
  ],
}
