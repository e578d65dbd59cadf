import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createBroadcastSandbox } from './shared/broadcast.ts'

export const algorithm: Algorithm = {
  name: 'Reliable broadcast',
  group: 'Broadcast',
  family: 'Reliable broadcast',
  order: 20,
  keywords: 'eager relaying, agreement',
  summary: 'Every node relays each new message, so that all correct nodes deliver it or none does.',
  scenarios: ['M2', 'M1'],
  aliases: ['reliable multicast', 'R-multicast', 'eager reliable broadcast'],
  terms: {
    'reliable broadcast':
      'a broadcast in which all correct nodes deliver a message if any correct node does, even if the sender crashes',
  },
}

export const sandbox: AlgorithmSandbox = {
  ...createBroadcastSandbox({
    source: 'Cachin, Guerraoui and Rodrigues, 2011',
    defaultSize: 4,
    knobs: { reliability: 'reliable' },
    workload: [{ atMs: 50, node: 'n1', op: 'broadcast', value: 'a' }],
  }),
  figure: { diagram: 'causal' },
}
