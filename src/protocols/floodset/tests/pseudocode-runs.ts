import { crashAndRestart } from '#testing/protocols/intervention-builders.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: 'P1', variant: 'fixed', untilMs: 100 },
  extraRuns: [{ script: [...crashAndRestart(15, 'n1', 16), { atMs: 20, do: 'skew', node: 'n2', offsetMs: 15 }] }],
}
