import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'

export const algorithm: Algorithm = {
  name: 'Two Generals problem',
  group: 'Consensus and commit',
  order: 90,
  keywords: 'coordinated attack',
  summary: 'If any message can be lost, no number of acknowledgements guarantees that two nodes act together.',
  scenarios: ['B5'],
  aliases: ['two generals', 'two armies', 'two-army problem', 'coordinated attack'],
  terms: {
    'two generals':
      'the Two Generals problem, which shows that two parties cannot guarantee agreement over a link that may lose messages',
  },
}

export const sandbox: AlgorithmSandbox = {
  source: 'Akkoyunlu et al., 1975; Gray, 1978',
  figure: { diagram: 'causal' },
  sizes: [2],
  defaultSize: 2,
  setup: () => ({
    protocol: 'two-generals',
    nodes: [
      { id: 'n1', name: 'Ana', at: [0.22, 0.45], upright: [0.3, 0.2] },
      { id: 'n2', name: 'Ben', at: [0.78, 0.45], upright: [0.7, 0.7] },
    ],
    clients: 0,
    // The night is long enough for ten messages.
    knobs: { nightMs: 100 },
    network: { delayMs: [9, 10] },
    pace: 15,
  }),
  requests: [{ label: 'New night', create: () => ['n1', 'n2'].map((node) => ({ op: 'nightfall', node })) }],
}
