import type { Scenario } from '#kit'

/** About 300 blocks, because a short run says little about a share. */
const LONG_RUN = { endMs: 18_000, pace: 900, network: { delayMs: [0, 0] } } as const

export const scenario: Scenario = {
  v: 1,
  id: 'Q9',
  title: 'Selfish mining',
  question: 'Ana has 40% of the hash power and withholds her blocks. What share of the chain does she get?',
  sources: [
    {
      title: 'Majority Is Not Enough: Bitcoin Mining Is Vulnerable',
      author: 'Ittay Eyal and Emin Gün Sirer',
      year: 2014,
      url: 'https://arxiv.org/abs/1311.0243',
    },
  ],
  model:
    'No hashes are computed: each miner finds blocks at random times, at a rate proportional to its hash power. The difficulty is fixed. In a tie, honest miners never take Ana’s block (γ = 0). The long-run shares in the text assume that messages take no time.',
  card: {
    minutes: 8,
    needs: ['blockchain-forks'],
    terms: ['selfish mining', 'hash power', 'stale block'],
  },
  protocol: 'nakamoto',
  knobs: { shares: '40', blockIntervalMs: 60 },
  nodes: ['Ana', 'Ben', 'Chi', 'Dana'].map((name, i) => ({ id: `n${i + 1}`, name })),
  clients: 0,
  network: { delayMs: [8, 8] },
  seed: 191_382,
  endMs: 600,
  pace: 22,
  stage: { figure: 'tree' },
  script: [{ atMs: 0, do: 'byzantine', node: 'n1', strategy: 'selfish' }],
  stops: [
    {
      when: 100,
      say: 'A miner is paid for each of its blocks that ends up in the chain. Ana has found two blocks and withholds them. She publishes blocks only when the honest miners catch up.',
      ask: 'Ana has 40% of the hash power, and honest miners never take her block in a tie. What share of the chain does she get in the long run by withholding blocks?',
      options: [{ say: 'About 30%' }, { say: 'Exactly 40%' }, { say: 'About 48%', right: true }, { say: 'All of it' }],
      because:
        'While Ana is ahead, the honest miners work on blocks that she will replace. She also loses a block in some ties. But if she has more than a third of the hash power, the honest miners lose a larger share of their blocks than she does.',
      verdictAtMs: 0,
    },
    {
      when: 205,
      say: 'Chi’s block cut Ana’s lead to one, so she published both of hers. Chi’s work is wasted: 1C is a stale block.',
    },
    {
      when: 385,
      say: 'This time Ana was only one block ahead, so she could only create a tie. If an honest miner finds the next block, she loses 4A. That is the risk of selfish mining.',
    },
    {
      when: 580,
      say: 'Ana found 4 of the 10 blocks and has 4 of the 8 in the chain. She has no more blocks than if she had been honest. She earns more per hour only after the difficulty adjusts to the slower chain.',
    },
  ],
  beats: [
    { atMs: 45, say: 'Ana finds a block and withholds it.' },
    { atMs: 68, say: 'Ana is two blocks ahead. The others still mine on the genesis block.' },
    { atMs: 183, say: 'Chi finds 1C. Ana answers with 1A and 2A, which replace it.' },
    { atMs: 298, say: 'Ben finds 3B. Ana has no lead, so she adopts it.' },
    { atMs: 320, say: 'Ana withholds 4A.' },
    { atMs: 365, say: 'Chi finds 4C. Ana answers with 4A, which creates a tie.' },
    { atMs: 403, say: 'Ana finds 5A and wins the tie. Chi loses a second block.' },
    { atMs: 429, say: 'The honest miners find the next three blocks.' },
  ],
  lesson: {
    textbook: 'Selfish mining',
    principle:
      'A miner with a share α of the hash power gets more than α of the chain by withholding blocks if α > (1 − γ)/(3 − 2γ). Here γ is the share of honest hash power that mines on its block in a tie. So an honest majority does not make honest mining the best strategy.',
    notes:
      'The long-run share is (α(1 − α)²(4α + γ(1 − 2α)) − α³)/(1 − α(1 + (2 − α)α)). That is 48.4% for α = 0.4 and 19.5% for α = 0.25, with γ = 0. The threshold is 1/3 for γ = 0, 1/4 for γ = 1/2 and 0 for γ = 1. Eyal and Sirer propose that miners break ties at random, which holds γ at 1/2 even if the attacker is better connected. No guarantee is violated in this run: every block is valid, and all miners agree on the chain.',
  },
  expect: [
    { measure: 'attackerSharePct', min: 50, max: 50 },
    { measure: 'attackerBlocks', min: 4, max: 4 },
    { measure: 'staleBlocks', min: 2, max: 2 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Ana has only 25%, in a long run',
      patch: {
        ...LONG_RUN,
        knobs: { shares: '25' },
        stops: [
          {
            when: 17_990,
            say: 'With 25% of the hash power, Ana loses too many ties. Her long-run share of the chain is 19.5%, so she would earn more by mining honestly.',
          },
        ],
      },
      expect: [{ measure: 'attackerSharePct', max: 24 }],
      price: {
        words:
          'No miner or mining pool may grow beyond a third of the hash power, or less if it wins some ties. The protocol cannot enforce that limit.',
      },
    },
  ],
}
