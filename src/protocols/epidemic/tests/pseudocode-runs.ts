import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

const workload = [{ atMs: 10, node: 'n1', op: 'plant', key: 'x' }]

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: { nodes: 5, workload }, untilMs: 3000 },
  extraRuns: ['push', 'pull'].flatMap((exchange) =>
    ['counter', 'coin'].flatMap((losesInterest) =>
      [true, false].map((feedback) => ({ nodes: 5, workload, knobs: { exchange, losesInterest, feedback } })),
    ),
  ),
}
