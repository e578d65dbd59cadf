import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'

export const algorithm: Algorithm = {
  name: 'Quorums',
  group: 'Replication',
  order: 30,
  keywords: 'Dynamo, N/R/W, CAP',
  summary: 'A write waits for W of N replicas and a read for R. If R + W > N, the two sets overlap.',
  scenarios: ['G2', 'G3', 'G4', 'G6', 'H1', 'H4', 'H6', 'A13', 'C8'],
  aliases: ['quorum replication', 'leaderless replication', 'Dynamo'],
}

export const sandbox: AlgorithmSandbox = {
  source: 'Gifford, 1979; Attiya, Bar-Noy and Dolev, 1995',
  sizes: [1, 2, 3, 4, 5, 7, 9],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'quorum',
    nodes: size,
    clients: 2,
    knobs: {
      readQuorum: Math.floor(size / 2) + 1,
      writeQuorum: Math.floor(size / 2) + 1,
      coordination: 'client',
      repair: 'before-answer',
      quorumTimeoutMs: 150,
    },
    network: { delayMs: [13, 25] },
    pace: 25,
    workload: [
      { atMs: 0, client: 'c1', op: 'write', key: 'x', value: 'a' },
      { atMs: 160, client: 'c2', op: 'read', key: 'x' },
      { atMs: 280, client: 'c2', op: 'write', key: 'x', value: 'b' },
    ],
  }),
  requests: [
    { label: 'Write', create: (count) => [{ client: 'c1', op: 'write', key: 'x', value: count }] },
    { label: 'Read', create: () => [{ client: 'c2', op: 'read', key: 'x' }] },
  ],
}
