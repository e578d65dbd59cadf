import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createLogicalClocksSetup, CLUSTER_SIZES, logicalClocksRequests } from './shared/logical-clocks.ts'

export const algorithm: Algorithm = {
  name: 'Vector clocks',
  group: 'Time and order',
  family: 'Logical clocks',
  order: 60,
  keywords: 'concurrent events',
  summary: 'With one counter per process, two timestamps show whether their events are ordered or concurrent.',
  scenarios: ['D12'],
  aliases: ['vector timestamps', 'vector time', 'logical clocks', 'Fidge', 'Mattern'],
  terms: {
    'vector clock':
      'a logical clock with one counter per node, which shows whether one event happened before another or whether the two are concurrent',
  },
}

export const sandbox: AlgorithmSandbox = {
  source: 'Fidge, 1988; Mattern, 1989',
  sizes: CLUSTER_SIZES,
  defaultSize: 3,
  setup: (size) => createLogicalClocksSetup(size, { clock: 'vector' }),
  requests: logicalClocksRequests,
}
