import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createBroadcastSandbox } from './shared/broadcast.ts'

export const algorithm: Algorithm = {
  name: 'Total order: Lamport',
  group: 'Broadcast',
  family: 'Ordered broadcast',
  order: 70,
  keywords: 'timestamps, acknowledgements',
  summary: 'Nodes deliver messages in timestamp order, once no earlier message can still arrive.',
  scenarios: ['M7'],
  aliases: ['total order broadcast', 'totally ordered multicast'],
}

export const sandbox: AlgorithmSandbox = {
  ...createBroadcastSandbox({
    source: 'Lamport, 1978',
    defaultSize: 3,
    knobs: { order: 'lamport' },
    workload: [
      { atMs: 50, node: 'n1', op: 'broadcast', value: 'a' },
      { atMs: 50, node: 'n2', op: 'broadcast', value: 'b' },
    ],
  }),
  figure: { diagram: 'causal' },
}
