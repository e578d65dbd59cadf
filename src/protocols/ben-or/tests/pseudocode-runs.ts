import type { PseudocodeTestRuns } from '#content/protocols/testing/pseudocode-test-runs.ts'
import { crashAndRestart } from '#content/protocols/testing/intervention-builders.ts'

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: 'P3', untilMs: 200 },
  extraRuns: [
    { knobs: { coin: 'shared', scheduler: 'splitting' }, script: crashAndRestart(25, 'n1', 30) },
    {
      script: [
        { atMs: 0, do: 'hold', from: 'n2', to: 'n1' },
        { atMs: 0, do: 'hold', from: 'n3', to: 'n1' },
      ],
    },
  ],
}
