import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { allNodesRequest, createContendedSetup, oneNodeRequest } from './shared/mutex.ts'

export const algorithm: Algorithm = {
  name: 'Lamport’s mutual exclusion',
  group: 'Mutual exclusion and election',
  family: 'Mutual exclusion',
  order: 30,
  keywords: 'request queue',
  summary: 'Every node keeps a copy of the request queue, sorted by Lamport timestamp.',
  scenarios: ['N4'],
  aliases: ['Lamport mutual exclusion', 'Lamport mutex'],
}

export const sandbox: AlgorithmSandbox = {
  source: 'Lamport, 1978',
  figure: { figure: 'cards' },
  sizes: [2, 3, 4, 5, 6],
  defaultSize: 3,
  setup: (size) => createContendedSetup('lamport', size, [2, 1, 3, 1, 2, 3, 1, 2], 11),
  requests: [oneNodeRequest, allNodesRequest],
}
