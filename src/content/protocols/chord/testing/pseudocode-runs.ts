import type { PseudocodeTestRuns } from '../../testing/pseudocode-test-runs.ts'
import type { Scenario } from '../../../../core/engine/scenario/schema.ts'

/** The key has ID 53. Its owner, n8, crashes between two lookups and restarts later. */
const ownerCrashes: Partial<Scenario> = {
  nodes: 8,
  endMs: 6000,
  workload: [10, 200].map((atMs) => ({ atMs, op: 'find', key: 'Summertime', to: 'n2' })),
  script: [
    { atMs: 100, do: 'crash', node: 'n8' },
    { atMs: 3100, do: 'restart', node: 'n8' },
  ],
}

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: ownerCrashes, untilMs: 6000 },
  extraRuns: [ownerCrashes],
}
