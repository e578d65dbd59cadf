import { crashAndRestart, cutLinkAt } from '#testing/protocols/intervention-builders.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'
import { cacheReadTestOp as read, withCacheMode, cacheWriteTestOp as write } from './scenarios.ts'

const workload = [
  write(0, 1, 3, 1),
  read(100, 2, 4),
  read(105, 3, 2),
  write(125, 1, 3, 2),
  read(140, 3, 2),
  read(400, 2, 4),
  read(500, 2, 4),
  read(600, 1, 1),
  write(700, 1, 3, 3),
  write(1500, 1, 3, 4),
]
const script = [
  { atMs: 120, do: 'duplicate', from: 'n3', to: 'n1', type: 'write' },
  { atMs: 690, do: 'cut', from: 'n1', to: 'n4' },
  { atMs: 690, do: 'cut', from: 'n3', to: 'n2' },
  { atMs: 1300, do: 'heal' },
  ...crashAndRestart(1400, 'n1', 1410),
] as const

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: withCacheMode('leases', { workload, script }), untilMs: 2000 },
  extraRuns: [
    ...(['ttl', 'callbacks', 'leases', 'look-aside'] as const).map((mode) => withCacheMode(mode, { workload, script })),
    withCacheMode('look-aside', {
      workload: [write(0, 1, 3, 1)],
      script: [cutLinkAt(0, 'n3', 'n1'), ...crashAndRestart(100, 'n3', 110)],
    }),
  ],
}
