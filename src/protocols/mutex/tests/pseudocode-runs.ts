import { crashAndRestart } from '#testing/protocols/intervention-builders.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'
import { maekawaSandersScenario, requestMutexAt } from './runs.ts'

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: { scenario: maekawaSandersScenario, untilMs: 300 },
  hiddenActions: ['startTokenTimer'],
  extraRuns: [
    { knobs: { algorithm: 'lamport' }, workload: [...requestMutexAt(0, 1, 2), { node: 'n1', op: 'send', key: 'n1' }] },
    { knobs: { algorithm: 'maekawa' }, rulesOff: ['one-vote'], workload: requestMutexAt(0, 1, 2) },
    maekawaSandersScenario,
    {
      knobs: { algorithm: 'central' },
      workload: [...requestMutexAt(0, 1, 2, 3), { atMs: 5, node: 'n2', op: 'send', key: 'n3' }],
      script: crashAndRestart(12, 'n1', 15),
    },
    {
      knobs: { algorithm: 'token-ring' },
      endMs: 200,
      workload: requestMutexAt(0, 2),
      script: [{ atMs: 0, do: 'duplicate', from: 'n1', to: 'n2', type: 'token' }],
    },
    {
      knobs: { algorithm: 'ricart-agrawala' },
      workload: [...requestMutexAt(0, 1), ...requestMutexAt(15, 2), ...requestMutexAt(25, 3)],
    },
    {
      knobs: { algorithm: 'maekawa', deadlockHandling: true, initialClocks: '9 0 0' },
      nodes: 3,
      workload: [...requestMutexAt(0, 1), ...requestMutexAt(20, 3)],
    },
    { knobs: { algorithm: 'maekawa' }, workload: [...requestMutexAt(0, 1), ...requestMutexAt(20, 2)] },
    // An INQUIRE crosses a RELEASE, and arrives when its receiver is waiting again.
    {
      knobs: { algorithm: 'maekawa', deadlockHandling: true, criticalSectionMs: 2 },
      nodes: 7,
      seed: 26,
      endMs: 67,
      network: { delayMs: [1, 40] },
      workload: [1, 2, 3, 4, 5, 6, 7].map((i) => ({ node: `n${i}`, op: 'request', atMs: i, every: 15 })),
    },
    {
      knobs: { algorithm: 'maekawa', deadlockHandling: true },
      workload: [1, 2, 3, 4, 5, 6, 7].map((i) => ({
        node: `n${i}`,
        op: 'request',
        poissonPerSecond: 20,
        untilMs: 1000,
      })),
    },
  ],
}
