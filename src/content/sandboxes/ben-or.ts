import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'

export const algorithm: Algorithm = {
  name: 'Ben-Or',
  group: 'Consensus and commit',
  order: 120,
  keywords: 'randomized consensus',
  summary:
    'A node that receives no proposed value flips a coin, so the nodes decide with probability 1 without any timeout.',
  scenarios: ['P3'],
  aliases: ['BenOr', 'randomized consensus', 'randomised consensus', 'common coin'],
  terms: {
    'randomized consensus': 'consensus in which nodes flip coins, so that they decide with probability 1',
  },
}

export const sandbox: AlgorithmSandbox = {
  source: 'Ben-Or, 1983',
  figure: { diagram: 'causal', colorsByType: true },
  sizes: [3, 4, 5, 6, 7],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'ben-or',
    nodes: size,
    clients: 0,
    knobs: { f: Math.floor((size - 1) / 2) },
    network: { delayMs: [7, 12] },
    // With this seed, a node flips a coin in round 1.
    seed: 6,
    pace: 13,
  }),
  requests: [{ label: 'Run again', restartsRun: 'withNewSeed', create: () => [] }],
}
