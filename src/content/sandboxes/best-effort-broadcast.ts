import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createBroadcastSandbox } from './shared/broadcast.ts'

export const algorithm: Algorithm = {
  name: 'Best-effort broadcast',
  group: 'Broadcast',
  family: 'Reliable broadcast',
  order: 10,
  keywords: 'basic multicast',
  summary: 'The sender sends one copy to each node. If it crashes, only some nodes may deliver the message.',
  scenarios: ['M1'],
  aliases: ['basic multicast', 'B-multicast', 'BEB'],
  terms: {
    'best-effort broadcast':
      'a broadcast that is guaranteed to reach all correct nodes only if the sender does not crash',
  },
}

export const sandbox: AlgorithmSandbox = {
  ...createBroadcastSandbox({
    source: 'Cachin, Guerraoui and Rodrigues, 2011',
    defaultSize: 4,
    knobs: { reliability: 'best-effort' },
    workload: [{ atMs: 50, node: 'n1', op: 'broadcast', value: 'a' }],
  }),
  figure: { diagram: 'causal' },
}
