import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createLogicalClocksSetup, CLUSTER_SIZES, logicalClocksRequests } from './shared/logical-clocks.ts'

export const algorithm: Algorithm = {
  name: 'Consistent cuts',
  group: 'Time and order',
  family: 'Logical clocks',
  order: 90,
  keywords: 'global states',
  summary: 'A cut is consistent if it contains the send of every message whose receipt it contains.',
  scenarios: ['D13'],
  aliases: ['inconsistent cut', 'consistent global state', 'orphan message'],
  terms: {
    'consistent cut':
      'a prefix of each process’s events that contains the send of every message whose receipt it contains',
  },
}

export const sandbox: AlgorithmSandbox = {
  source: 'Mattern, 1989; Babaoğlu and Marzullo, 1993',
  sizes: CLUSTER_SIZES,
  defaultSize: 3,
  setup: (size) =>
    createLogicalClocksSetup(size, { clock: 'vector' }, { cut: size === 2 ? ['c', 'e'] : ['c', 'd', 'g'] }),
  requests: logicalClocksRequests,
}
