import type { Scenario, WorkloadOpSpec } from '#engine/simulator/scenario/schema.ts'

/** Makes the nodes with these numbers request the critical section at the same time. */
export const requestMutexAt = (atMs: number, ...numbers: readonly number[]): WorkloadOpSpec[] =>
  numbers.map((number) => ({ atMs, node: `n${number}`, op: 'request' }))

/**
 * The case that Sanders corrects, with the voters n4 and n5. n3 holds n4's vote and waits for n5's, which n2 holds. n2
 * heads n4's queue until n1 displaces it. n3 relinquishes, n4 votes for n1, and n1 then needs n5's vote from n2.
 */
export const maekawaSandersScenario = {
  knobs: { algorithm: 'maekawa', deadlockHandling: true, votingSets: '4 5; 4 5; 4 5; 4 5; 4 5' },
  nodes: 5,
  endMs: 300,
  network: {
    links: [
      { from: 'n2', to: 'n4', delayMs: [12, 12] },
      { from: 'n3', to: 'n5', delayMs: [12, 12] },
      { from: 'n1', to: 'n4', delayMs: [14, 14] },
      { from: 'n1', to: 'n5', delayMs: [14, 14] },
    ],
  },
  workload: requestMutexAt(0, 1, 2, 3),
} satisfies Partial<Scenario>
