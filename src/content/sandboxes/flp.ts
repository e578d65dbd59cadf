import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'

export const algorithm: Algorithm = {
  name: 'FLP impossibility',
  group: 'Consensus and commit',
  order: 110,
  keywords: 'bivalence, you are the scheduler',
  summary: 'You choose the order of the messages, and can keep a deterministic consensus protocol from ever deciding.',
  scenarios: ['P2'],
  aliases: ['FLP', 'Fischer–Lynch–Paterson', 'bivalent', 'valency'],
  terms: {
    'FLP impossibility':
      'if message delays are unbounded and one server may crash, no deterministic consensus protocol can guarantee termination',
    bivalent: 'a configuration from which some schedule leads to the decision 0 and another to the decision 1',
    univalent: 'a configuration from which only one value can still be decided; it is 0-valent or 1-valent',
    'fair run': 'a run in which every message to a correct node is eventually delivered',
  },
}

export const sandbox: AlgorithmSandbox = {
  source: 'Fischer, Lynch and Paterson, 1985',
  figure: { figure: 'cards' },
  sizes: [3, 4, 5],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'ben-or',
    nodes: size,
    clients: 0,
    knobs: { coin: 'fixed' },
    network: { manual: true, delayMs: [8, 10] },
    pace: 15,
  }),
  requests: [],
}
