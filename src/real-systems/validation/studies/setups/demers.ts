import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { KnownPaperDiscrepancy, PublishedValue, ValidationStudy, StudySweepPoint } from '../../study.ts'
import { studyScenarioDefaults } from './scenario-defaults.ts'

export const demersPaper = {
  title: 'Epidemic Algorithms for Replicated Database Maintenance',
  author:
    'Alan Demers, Dan Greene, Carl Hauser, Wes Irish, John Larson, Scott Shenker, Howard Sturgis, Dan Swinehart and Doug Terry',
  year: 1987,
  url: 'https://dl.acm.org/doi/10.1145/41840.41841',
}

export const demersDataSourceNote = 'The authors’ version of the paper (Xerox PARC report CSL-89-1).'

export const syncCyclesAssumption =
  'All sites start their cycles at the same time. A site that receives an update in one cycle starts spreading it in the next. No messages are lost, and there is no connection limit.'

const CYCLE_MS = 1000

/** Returns a scenario that spreads one rumour among 1,000 sites, timed so that delays are whole cycles. */
export const createEpidemicScenario = (id: string, cycles: number, knobs: Scenario['knobs']): Scenario => ({
  ...studyScenarioDefaults,
  id,
  title: 'Spreading a single rumor',
  question: 'Which sites receive the rumor, and when?',
  sources: [demersPaper],
  protocol: 'epidemic',
  knobs: { cycleMs: CYCLE_MS, ...knobs },
  nodes: 1000,
  clients: 0,
  network: { delayMs: [1, 1] },
  endMs: (cycles + 0.5) * CYCLE_MS,
  workload: [{ atMs: 1, node: 'n1', op: 'plant', key: 'x' }],
  pace: CYCLE_MS,
})

/** The quantities in Tables 1 to 3 of Demers et al., with the metric that measures each. */
export const demersTableColumns = {
  residue: {
    title: 'Residue: sites that never receive the rumor',
    unit: '%',
    measure: 'residuePct',
    statistic: 'mean',
  },
  traffic: { title: 'Traffic: updates sent per site', unit: '', measure: 'traffic', statistic: 'mean' },
  mean: { title: 'Mean delay', unit: 'cycles', measure: 'meanDelayCycles', statistic: 'mean' },
  last: {
    title: 'Delay until the last site receives the rumor',
    unit: 'cycles',
    measure: 'lastDelayCycles',
    statistic: 'mean',
  },
} as const satisfies ValidationStudy['series']

/** The fields shared by the studies that reproduce Tables 1 to 3 of Demers et al. */
export const demersStudyDefaults = {
  provenance: demersDataSourceNote,
  tolerance:
    'Three standard errors of the difference, estimated from our runs, plus half a unit in the last published digit. The paper does not state its number of runs, so we assume the same number as ours.',
  series: demersTableColumns,
}

/** Explains why our average delay differs from Tables 1 and 2 of Demers et al. */
export const meanDelayDiscrepancy: KnownPaperDiscrepancy = {
  cause: 'source',
  why: 'The paper’s average delay is up to three cycles longer than ours. A separate program that shares no code with the simulator (200 runs per row) reproduces the paper’s residue, traffic and last delay, but not this column. It gives 9.8 to 10.1 cycles where Table 1 has 11.0 to 12.8, and 11.9 to 13.4 where Table 2 has 13.8 to 15 (k = 3 to 5). Table 1 also seems inconsistent. With k = 1, 82% of the sites are reached, after 11.0 cycles on average. With k = 5, the first 82% should be reached no later. Even if all other sites were reached in the last cycle (17.7), the average would be 12.2, not 12.8. The paper may define the average differently, but we found no definition that fits.',
}

type TableCell = readonly [value: number, tolerance: number, differs?: KnownPaperDiscrepancy]

const toPublishedValue = ([value, tolerance, discrepancy]: TableCell): PublishedValue => ({
  value,
  tolerance,
  ...(discrepancy !== undefined && { discrepancy }),
})

/** Builds a study point from a row of the paper's tables. `residue` is a percentage. */
export const toDemersStudyPoint = (
  k: number,
  residue: TableCell,
  traffic: TableCell,
  mean: TableCell,
  last: TableCell,
): StudySweepPoint => ({
  label: String(k),
  x: k,
  patch: { knobs: { k } },
  published: {
    residue: toPublishedValue(residue),
    traffic: toPublishedValue(traffic),
    mean: toPublishedValue(mean),
    last: toPublishedValue(last),
  },
})
