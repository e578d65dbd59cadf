import type { ValidationStudy, StudySweepPoint } from '../study.ts'
import { studyScenarioDefaults } from './setups/scenario-defaults.ts'

const source = {
  title: 'Weighted Voting for Replicated Data',
  author: 'David K. Gifford',
  year: 1979,
}

const REPLICAS = ['n1', 'n2', 'n3']

/** Builds the worst case: the write reaches the last N − W replicas late, and those answer the read first. */
function worstCase(r: number, w: number): StudySweepPoint {
  const late = REPLICAS.slice(w)
  return {
    label: `R = ${r}, W = ${w}`,
    x: r * REPLICAS.length + w,
    patch: {
      knobs: { readQuorum: r, writeQuorum: w },
      network: { links: late.map((to) => ({ from: 'c2', to, both: true, delayMs: [1, 1] })) },
      script: late.map((to) => ({ atMs: 200, do: 'slowLink', from: 'c1', to, delayMs: 150 })),
    },
    published: { stale: { value: r + w > REPLICAS.length ? 0 : 1, tolerance: 0 } },
  }
}

export const study: ValidationStudy = {
  title: 'Quorums overlap if R + W > N',
  claim:
    'If the read and write quorum sizes add up to more than the number of replicas, at least one replica is in both quorums, so the read sees the write. Otherwise the read can miss the write.',
  source: { ...source, where: 'the abstract' },
  provenance:
    'We derive the numbers from the rule in the paper’s abstract: no stale reads if R + W > 3, and one stale read otherwise.',
  isDerived: true,
  assumptions: [
    'There are three replicas with one vote each, and no locks.',
    'Each run tests the worst case. The write is slow to reach every replica outside its quorum, and those replicas are the first to respond to the read.',
  ],
  tolerance: 'None. The runs are deterministic.',
  scenario: {
    ...studyScenarioDefaults,
    id: 'quorum-overlap',
    title: 'A read that reaches stale replicas first',
    question: 'Does the read see a write that was acknowledged before the read began?',
    sources: [source],
    protocol: 'quorum',
    knobs: { coordination: 'client', versionsFrom: 'own-count' },
    nodes: REPLICAS.length,
    clients: 2,
    network: { clientDelayMs: [10, 10] },
    endMs: 700,
    pace: 40,
    workload: [
      { atMs: 100, client: 'c1', op: 'write', key: 'x', value: 0 },
      { atMs: 300, client: 'c1', op: 'write', key: 'x', value: 1 },
      { atMs: 400, client: 'c2', op: 'read', key: 'x' },
    ],
  },
  axis: { title: 'Quorums' },
  seeds: 1,
  series: { stale: { title: 'Stale reads', unit: '', measure: 'staleReads', statistic: 'mean' } },
  points: [1, 2, 3].flatMap((r) => [1, 2, 3].map((w) => worstCase(r, w))),
}
