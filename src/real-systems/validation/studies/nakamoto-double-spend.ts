import type { ValidationStudy, PublishedValue, StudySweepPoint } from '../study.ts'
import { studyScenarioDefaults } from './setups/scenario-defaults.ts'

const BITCOIN_PAPER = {
  title: 'Bitcoin: A Peer-to-Peer Electronic Cash System',
  author: 'Satoshi Nakamoto',
  year: 2008,
  url: 'https://bitcoin.org/bitcoin.pdf',
}

const RUNS = 4000

const withSamplingError = (value: number): PublishedValue => ({
  value,
  tolerance: Math.round(30_000 * Math.sqrt((value * (1 - value)) / RUNS)) / 10_000,
})

const discrepancy = {
  cause: 'source',
  why: 'Nakamoto assumes that the honest miners take exactly the expected time for their z blocks. That time varies, and the attacker gains more from slow runs than it loses in fast ones. Rosenfeld (2014) and Grunspan and Pérez-Marco (2017) give the exact probability, which our runs match.',
} as const

type Case = readonly [sharePct: number, z: number, exact: number, nakamoto: number, extra?: Partial<PublishedValue>]

const cases: readonly Case[] = [
  [10, 1, 0.2, 0.2046],
  [10, 2, 0.056, 0.051],
  [30, 2, 0.432, 0.4457, { note: 'Calculated with the paper’s formula. Its table has no such row.' }],
  [30, 5, 0.1976, 0.1774, { note: 'The exact value is 0.02 higher, which is about three standard errors.' }],
  [30, 10, 0.0651, 0.0417, { discrepancy }],
]

const toPoint = ([sharePct, z, exact, nakamoto, extra]: Case, x: number): StudySweepPoint => ({
  label: `q = ${sharePct / 100}, z = ${z}`,
  x,
  patch: { knobs: { shares: `${sharePct}`, confirmations: z } },
  published: { exact: withSamplingError(exact), nakamoto: { ...withSamplingError(nakamoto), ...extra } },
})

const successRate = { unit: '', measure: 'reversedPayments', statistic: 'mean' } as const

export const study: ValidationStudy = {
  title: 'Bitcoin: the probability of a double spend',
  claim:
    'An attacker with a minority share q of the hash power catches up with a probability that falls exponentially with the number of confirmations, z.',
  source: { ...BITCOIN_PAPER, where: '§11' },
  provenance:
    'The table in §11 of the paper. It is an approximation, so we also calculate the exact race with Rosenfeld’s formula: 1 − Σ C(m + z − 1, m)(p^z q^m − p^m q^z), for m from 0 to z, where p = 1 − q.',
  assumptions: [
    'One miner has all the honest hash power and is the merchant. Messages take no time, and the difficulty is fixed.',
    'Nakamoto counts catching up as a success. Our attacker needs a strictly longer chain, but finds one block before it pays, which is the same race.',
    'The attacker gives up when it is 20 blocks behind, and a run ends after 80 block intervals. Later successes are much rarer than the sampling error.',
  ],
  tolerance: 'Three standard errors of a proportion over 4,000 runs.',
  scenario: {
    ...studyScenarioDefaults,
    id: 'nakamoto-double-spend',
    title: 'One attempt to double-spend',
    question: 'Does the attacker reverse a payment that the merchant has accepted?',
    sources: [
      BITCOIN_PAPER,
      {
        title: 'Analysis of Hashrate-Based Double Spending',
        author: 'Meni Rosenfeld',
        year: 2014,
        url: 'https://arxiv.org/abs/1402.2009',
      },
    ],
    protocol: 'nakamoto',
    knobs: { blockIntervalMs: 100 },
    nodes: 2,
    clients: 0,
    network: { delayMs: [0, 0] },
    endMs: 8000,
    pace: 100,
    script: [{ atMs: 0, do: 'byzantine', node: 'n1', strategy: 'double-spend' }],
  },
  axis: { title: 'Attacker’s share and confirmations' },
  seeds: RUNS,
  series: {
    exact: { ...successRate, title: 'Success rate, against the exact race', isDerived: true },
    nakamoto: { ...successRate, title: 'Success rate, against Nakamoto’s approximation' },
  },
  points: cases.map(toPoint),
}
