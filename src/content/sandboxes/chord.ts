import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { pickRunningServer } from './shared/running-server.ts'

export const algorithm: Algorithm = {
  name: 'Chord',
  group: 'Storage and processing',
  order: 20,
  keywords: 'distributed hash table',
  summary: 'Finger tables find the owner of a key in O(log N) hops.',
  scenarios: ['K12'],
  aliases: ['DHT', 'distributed hash table', 'finger table', 'peer-to-peer', 'P2P'],
  terms: {
    'distributed hash table':
      'a key-value table spread over many nodes, in which any node can route a lookup to the node that holds the key',
  },
}

export const sandbox: AlgorithmSandbox = {
  source: 'Stoica et al., 2001',
  sizes: [3, 4, 6, 8, 12, 16, 32, 64],
  defaultSize: 8,
  setup: (size) => ({
    protocol: 'chord',
    nodes: size,
    knobs: { stabiliseMs: 200, fingersMs: 300, answerMs: 45, clientTimeoutMs: 600 },
    network: { delayMs: [10, 15], clientDelayMs: [10, 15] },
    pace: 20,
    // This key has ID 53, which is far from n1, so the lookup uses several fingers.
    workload: [{ atMs: 0, op: 'find', key: 'Summertime', to: 'n1' }],
  }),
  requests: [
    { label: 'Look up', create: (count, world) => [{ op: 'find', key: `k${count}`, to: pickRunningServer(world, 0) }] },
  ],
}
