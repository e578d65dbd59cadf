import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createLogicalClocksSetup, CLUSTER_SIZES, logicalClocksRequests } from './shared/logical-clocks.ts'

export const algorithm: Algorithm = {
  name: 'Lamport clocks',
  group: 'Time and order',
  family: 'Logical clocks',
  order: 50,
  keywords: 'happens-before',
  summary: 'A counter on each node gives every event a higher timestamp than its causes.',
  scenarios: ['D12', 'D6'],
  aliases: ['Lamport timestamps', 'logical clocks', 'logical time', 'happens-before', 'happened-before'],
  terms: {
    'Lamport clock':
      'a counter that a node increments on each event and advances past any timestamp it receives, so a cause always has a lower timestamp than its effect',
  },
}

export const sandbox: AlgorithmSandbox = {
  source: 'Lamport, 1978',
  sizes: CLUSTER_SIZES,
  defaultSize: 3,
  setup: (size) => createLogicalClocksSetup(size, { clock: 'lamport' }),
  requests: logicalClocksRequests,
}
