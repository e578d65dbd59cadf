import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createRegisterSetup, createWrite as write, registerRequests } from './shared/register.ts'

export const algorithm: Algorithm = {
  name: 'Last write wins',
  group: 'Time and order',
  family: 'Conflicting writes',
  order: 10,
  keywords: 'clock skew, tombstones',
  summary: 'Each replica keeps the write with the highest timestamp and discards the others.',
  scenarios: ['D1', 'D2', 'D3', 'A3', 'D6'],
  aliases: ['LWW', 'last writer wins'],
  terms: {
    'last write wins': 'a conflict resolution rule that keeps the write with the highest timestamp',
  },
}

export const sandbox: AlgorithmSandbox = {
  source: 'Johnson and Thomas, 1975',
  figure: { figure: 'cards' },
  sizes: [2, 3, 4, 5, 7],
  defaultSize: 3,
  setup: (size) => ({
    ...createRegisterSetup(size, { order: 'server clock' }),
    // The writes are concurrent, so one of them is discarded.
    workload: [
      write(0, 'c1', 'a', 'n1'),
      write(8, 'c2', 'b', 'n2'),
      { atMs: 200, client: 'c1', op: 'read', key: 'x', to: 'n1' },
    ],
  }),
  requests: registerRequests,
}
