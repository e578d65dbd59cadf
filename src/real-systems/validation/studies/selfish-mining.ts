import type { ValidationStudy, StudySweepPoint } from '../study.ts'
import { studyScenarioDefaults } from './setups/scenario-defaults.ts'

const SELFISH_MINING_PAPER = {
  title: 'Majority Is Not Enough: Bitcoin Mining Is Vulnerable',
  author: 'Ittay Eyal and Emin Gün Sirer',
  year: 2014,
  url: 'https://arxiv.org/abs/1311.0243',
}

function toPoint([sharePct, gamma]: readonly [number, number], x: number): StudySweepPoint {
  const alpha = sharePct / 100
  const revenue =
    (alpha * (1 - alpha) * (1 - alpha) * (4 * alpha + gamma * (1 - 2 * alpha)) - alpha * alpha * alpha) /
    (1 - alpha * (1 + (2 - alpha) * alpha))
  const isThreshold = Math.abs(alpha - (1 - gamma) / (3 - 2 * gamma)) < 0.001
  return {
    label: `α = ${sharePct}%, γ = ${gamma}`,
    x,
    patch: { knobs: { shares: `${sharePct}`, gamma } },
    published: {
      share: {
        value: Math.round(1000 * revenue) / 10,
        tolerance: 1,
        ...(isThreshold && { note: 'The threshold: the share of the chain equals the share of the hash power.' }),
      },
    },
  }
}

const cases = [
  [25, 0],
  [33.3, 0],
  [40, 0],
  [15, 0.5],
  [25, 0.5],
  [40, 0.5],
] as const

export const study: ValidationStudy = {
  title: 'Selfish mining: the threshold',
  claim:
    'A miner with a share α of the hash power gets more than α of the chain by withholding blocks if α > (1 − γ)/(3 − 2γ). The threshold is 1/3 if honest miners never take its block in a tie (γ = 0), and 1/4 for γ = 1/2.',
  source: { ...SELFISH_MINING_PAPER, where: '§4' },
  provenance:
    'We calculate the values with the paper’s formula for the relative revenue: (α(1 − α)²(4α + γ(1 − 2α)) − α³)/(1 − α(1 + (2 − α)α)).',
  isDerived: true,
  assumptions: [
    'Messages take no time, and the difficulty is fixed.',
    'One miner has all the honest hash power. In a tie, it takes the attacker’s block with probability γ. In the paper, a fraction γ of the honest miners does.',
    'Each run has about 5,000 blocks. Blocks that are still withheld at its end do not count.',
  ],
  tolerance: 'One percentage point, which we estimate at three standard errors for 100,000 blocks and α = 40%.',
  scenario: {
    ...studyScenarioDefaults,
    id: 'selfish-mining',
    title: 'A selfish miner and an honest one',
    question: 'What share of the chain does the selfish miner get?',
    sources: [SELFISH_MINING_PAPER],
    protocol: 'nakamoto',
    knobs: { blockIntervalMs: 100 },
    nodes: 2,
    clients: 0,
    network: { delayMs: [0, 0] },
    endMs: 500_000,
    pace: 100,
    script: [{ atMs: 0, do: 'byzantine', node: 'n1', strategy: 'selfish' }],
  },
  axis: { title: 'Attacker’s hash power and advantage in a tie' },
  seeds: 20,
  series: {
    share: { title: 'Attacker’s share of the chain', unit: '%', measure: 'attackerSharePct', statistic: 'mean' },
  },
  points: cases.map(toPoint),
}
