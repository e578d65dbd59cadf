import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createBroadcastSandbox } from './shared/broadcast.ts'

export const algorithm: Algorithm = {
  name: 'Uniform reliable broadcast',
  group: 'Broadcast',
  family: 'Reliable broadcast',
  order: 30,
  keywords: 'majority-ack',
  summary: 'A node delivers a message only after a majority has relayed it.',
  scenarios: ['M3', 'M2'],
  aliases: ['uniform broadcast', 'uniform agreement', 'URB'],
  terms: {
    'uniform agreement':
      'in broadcast, if any node delivers a message, even one that then crashes, all correct nodes deliver it',
  },
}

export const sandbox: AlgorithmSandbox = {
  ...createBroadcastSandbox({
    source: 'Cachin, Guerraoui and Rodrigues, 2011',
    defaultSize: 5,
    knobs: { reliability: 'uniform' },
    workload: [{ atMs: 50, node: 'n1', op: 'broadcast', value: 'a' }],
  }),
  figure: { diagram: 'causal' },
}
