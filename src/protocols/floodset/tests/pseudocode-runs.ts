import { crashAndRestart } from '#content/protocols/testing/intervention-builders.ts'
import type { PseudocodeTestRuns } from '#content/protocols/testing/pseudocode-test-runs.ts'

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: 'P1', variant: 'fixed', untilMs: 100 },
  extraRuns: [{ script: [...crashAndRestart(15, 'n1', 16), { atMs: 20, do: 'skew', node: 'n2', offsetMs: 15 }] }],
}
