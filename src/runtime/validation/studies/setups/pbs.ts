import type { DelayMixture } from '../../../../core/engine/distribution.ts'
import type { Scenario } from '../../../../core/engine/scenario.ts'
import type { Series } from '../../study.ts'

/** What the studies of probabilistically bounded staleness share. */

export const paper = {
  title: 'Probabilistically Bounded Staleness for Practical Partial Quorums',
  author: 'Peter Bailis and others',
  year: 2012,
  url: 'https://arxiv.org/abs/1204.6082',
}

export const readIn =
  'The paper’s source, writeup/ernst.tex in the history of github.com/pbailis/pbs-vldb-historical-paper-material.'

/** λ is per ms. */
export const exponential = (lambda: number, weight = 1): DelayMixture => [
  { is: 'exponential', meanMs: 1 / lambda, weight },
]

/** Table 3: so many per cent Pareto, and an exponential tail. */
const fit = (pct: number, minMs: number, alpha: number, lambda: number): DelayMixture => [
  { is: 'pareto', minMs, alpha, weight: pct },
  ...exponential(lambda, 100 - pct),
]

/** The WARS model, §4.1: W is a write's way to a replica; its acknowledgement, a read and its response take A = R = S. */
export const wars = (write: DelayMixture, others: DelayMixture) => ({
  extraDelays: [{ type: 'put', mix: write }, { mix: others }],
})

const ssd = fit(91.22, 0.235, 10, 1.66)
export const linkedInSsd = wars(ssd, ssd)
export const linkedInDisk = wars(fit(38, 1.05, 1.51, 0.183), ssd)
export const yammer = wars(fit(93.9, 3, 3.35, 0.0028), fit(98.2, 1.5, 3.8, 0.0217))

const PAIRS = 100
const EVERY_MS = 100
const asked = { every: EVERY_MS, untilMs: PAIRS * EVERY_MS, client: 'c1', key: 'x' }
export const writes = { ...asked, atMs: 0, op: 'write' }

/** A client asks one thing at a time, so each read begins in the very moment in which its write is acknowledged. */
export const scenario: Scenario = {
  v: 1,
  id: 'pbs',
  title: 'A read right after each write',
  chapter: 'Is it true?',
  question: 'How often does a read miss the write that was just acknowledged?',
  sources: [paper],
  protocol: 'quorum',
  knobs: {
    readQuorum: 1,
    writeQuorum: 1,
    coordination: 'client',
    versionsFrom: 'own-count',
    quorumTimeoutMs: 10_000,
    clientTimeoutMs: 10_000,
  },
  nodes: 3,
  clients: 1,
  network: { delayMs: [0, 0] },
  seed: 1,
  endMs: 2 * PAIRS * EVERY_MS,
  workload: [writes, { ...asked, atMs: 0.001, op: 'read' }],
  script: [],
  expect: [],
}

/** As if each read began so much later. */
export const readsLaterBy = (delayMs: number) =>
  ['n1', 'n2', 'n3'].map((to) => ({
    atMs: 0,
    do: 'slowLink',
    from: 'c1',
    to,
    oneWay: true,
    type: 'get',
    delayMs,
  }))

/** Of a hundred reads. */
export const consistent: Series = {
  title: 'Reads that see the write',
  unit: '%',
  measure: 'staleReads',
  take: 'mean',
  times: -1,
  plus: PAIRS,
}

export const assumptions = [
  'The paper draws the delays and compares them. Here the quorum protocol runs: the client asks the replicas itself, and nothing is repaired.',
  'A run has 100 writes, and a read after each. Where the paper waits before it reads, the read’s way to the replicas is that much longer here.',
]

export const tolerance =
  'Three standard errors of the difference between our 10,000 reads and 50,000 of the paper’s, and half of the last digit that it prints.'
