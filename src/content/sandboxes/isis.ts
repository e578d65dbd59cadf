import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createBroadcastSandbox } from './shared/broadcast.ts'

export const algorithm: Algorithm = {
  name: 'Total order: ISIS',
  group: 'Broadcast',
  family: 'Ordered broadcast',
  order: 80,
  keywords: 'proposed and agreed priorities',
  summary: 'Every node proposes a priority for a message, and the highest proposal fixes its place in the order.',
  scenarios: ['M8'],
  aliases: ['ISIS', 'ISIS algorithm', 'ABCAST', 'total order broadcast', 'total order multicast'],
  terms: {
    'ISIS algorithm':
      'a total order broadcast in which every node proposes a priority for a message and the highest proposal wins',
  },
}

export const sandbox: AlgorithmSandbox = {
  ...createBroadcastSandbox({
    source: 'Birman and Joseph, 1987',
    defaultSize: 3,
    knobs: { order: 'isis' },
    workload: [
      { atMs: 50, node: 'n1', op: 'broadcast', value: 'a' },
      { atMs: 50, node: 'n2', op: 'broadcast', value: 'b' },
    ],
  }),
  figure: { diagram: 'causal' },
}
