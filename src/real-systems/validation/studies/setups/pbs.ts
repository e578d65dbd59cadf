import type { DelayMixture } from '#engine/simulator/network/delay-distribution.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { StudySeries, StudySweepPoint } from '../../study.ts'
import { studyScenarioDefaults } from './scenario-defaults.ts'

export const pbsPaper = {
  title: 'Probabilistically Bounded Staleness for Practical Partial Quorums',
  author: 'Peter Bailis and others',
  year: 2012,
  url: 'https://arxiv.org/abs/1204.6082',
}

export const pbsDataSourceNote =
  'The paper’s LaTeX source: writeup/ernst.tex in the history of github.com/pbailis/pbs-vldb-historical-paper-material.'

/** Returns an exponential delay distribution with rate `lambda` per ms. */
export const exponentialDelay = (lambda: number, weight = 1): DelayMixture => [
  { is: 'exponential', meanMs: 1 / lambda, weight },
]

/** Returns a delay distribution that is `pct`% Pareto and otherwise exponential (PBS paper, Table 3). */
const paretoWithTail = (pct: number, minMs: number, alpha: number, lambda: number): DelayMixture => [
  { is: 'pareto', minMs, alpha, weight: pct },
  ...exponentialDelay(lambda, 100 - pct),
]

/** Builds the PBS paper's WARS network (§4.1): `write` delays writes; `others` delays all other messages. */
export const createPbsWarsNetwork = (write: DelayMixture, others: DelayMixture) => ({
  extraDelays: [{ type: 'put', mix: write }, { mix: others }],
})

const ssd = paretoWithTail(91.22, 0.235, 10, 1.66)
export const pbsLinkedInSsdNetwork = createPbsWarsNetwork(ssd, ssd)
export const pbsLinkedInDiskNetwork = createPbsWarsNetwork(paretoWithTail(38, 1.05, 1.51, 0.183), ssd)
export const pbsYammerNetwork = createPbsWarsNetwork(
  paretoWithTail(93.9, 3, 3.35, 0.0028),
  paretoWithTail(98.2, 1.5, 3.8, 0.0217),
)

const PAIRS = 100
const EVERY_MS = 100
const recurring = { every: EVERY_MS, untilMs: PAIRS * EVERY_MS, client: 'c1', key: 'x' }
export const pbsWriteWorkload = { ...recurring, atMs: 0, op: 'write' }

/** A scenario in which one client writes 100 times, and reads as soon as each write is acknowledged. */
export const pbsScenario: Scenario = {
  ...studyScenarioDefaults,
  id: 'pbs',
  title: 'A read right after each write',
  question: 'How often does a read miss the write that was just acknowledged?',
  sources: [pbsPaper],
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
  endMs: 2 * PAIRS * EVERY_MS,
  workload: [pbsWriteWorkload, { ...recurring, atMs: 0.001, op: 'read' }],
}

/** Returns interventions that delay read messages, as if each read started `delayMs` later. */
export const buildReadDelayScript = (delayMs: number) =>
  ['n1', 'n2', 'n3'].map((to) => ({
    atMs: 0,
    do: 'slowLink',
    from: 'c1',
    to,
    oneWay: true,
    type: 'get',
    delayMs,
  }))

/** The percentage of reads that return the latest write, out of 100 reads per run. */
export const consistentReadsSeries: StudySeries = {
  title: 'Reads that see the write',
  unit: '%',
  measure: 'staleReads',
  statistic: 'mean',
  scale: -1,
  offset: PAIRS,
}

export const pbsAssumptions = [
  'The paper computes its results directly from sampled delays. We simulate the quorum protocol itself, with repair turned off and the client contacting the replicas directly.',
  'Each run performs 100 writes, each followed by a read. To model a wait between the write and the read, we delay the read requests by that amount.',
]

/** The fields shared by the studies that compare the rate of consistent reads with the paper's. */
export const pbsStudyDefaults = {
  provenance: pbsDataSourceNote,
  tolerance:
    'Three standard errors of the difference between our 10,000 reads and the paper’s 50,000, plus half a unit in the last published digit.',
  scenario: pbsScenario,
  seeds: 100,
  series: { consistent: consistentReadsSeries },
}

/** Builds study points from rows that give the expected percentage of consistent reads and its tolerance. */
export const toPbsStudyPoints = (
  ...rows: readonly [label: string, patch: StudySweepPoint['patch'], value: number, tolerance: number][]
): StudySweepPoint[] =>
  rows.map(([label, patch, value, tolerance], i) => ({
    label,
    x: i + 1,
    patch,
    published: { consistent: { value, tolerance } },
  }))
