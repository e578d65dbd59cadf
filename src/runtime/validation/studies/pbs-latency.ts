import type { PaperReproductionStudy, StudySweepPoint } from '../study-types.ts'
import {
  linkedInDiskNetwork,
  pbsPaper,
  pbsDataSourceNote,
  pbsScenario,
  pbsWriteWorkload,
  yammerNetwork,
} from './setups/bounded-staleness.ts'

const WRITES = 100
/** Long enough that a write almost never queues behind the previous one. */
const EVERY_MS = 5000

const point = (x: number, network: object, writeQuorum: number, value: number, tolerance: number): StudySweepPoint => ({
  label: `${network === yammerNetwork ? 'Yammer' : 'Disk'}, W = ${writeQuorum}`,
  x,
  patch: { network, knobs: { writeQuorum } },
  published: { tail: { value, tolerance } },
})

export const study: PaperReproductionStudy = {
  title: 'What waiting for more replicas costs the slowest writes',
  claim:
    'With Yammer’s delays, one write in a thousand takes longer than 11 ms if it waits for one replica of three, and longer than 1.9 s if it waits for all.',
  source: { ...pbsPaper, where: 'Table 4, with the delays of Table 3' },
  provenance: pbsDataSourceNote,
  assumptions: [
    'The paper draws the delays and compares them. Here the quorum protocol runs, and the client asks the replicas itself.',
    'A run has 100 writes, and tells the longest. The time that 99.9 % of writes stay within is the one that 90.48 % of runs stay within, since 0.999¹⁰⁰ = 0.9048.',
  ],
  tolerance:
    'Of our 30,000 writes, about 30 lie beyond that percentile. The tolerance is how far it moves in the paper’s distributions if that count is three standard errors lower.',
  scenario: {
    ...pbsScenario,
    title: 'A hundred writes',
    question: 'How long does the slowest write take?',
    endMs: (WRITES + 1) * EVERY_MS,
    workload: [{ ...pbsWriteWorkload, every: EVERY_MS, untilMs: WRITES * EVERY_MS }],
  },
  axis: { title: 'Delays, and replicas that a write waits for' },
  seeds: 300,
  series: {
    tail: {
      title: '99.9th percentile of the time that a write takes',
      unit: 'ms',
      measure: 'longestWaitMs',
      statistic: { percentile: 90.48 },
    },
  },
  points: [
    point(1, linkedInDiskNetwork, 1, 10.99, 1.5),
    point(2, linkedInDiskNetwork, 2, 20.97, 2.6),
    point(3, linkedInDiskNetwork, 3, 112.65, 77),
    point(4, yammerNetwork, 1, 10.83, 2.2),
    point(5, yammerNetwork, 2, 427.12, 142),
    point(6, yammerNetwork, 3, 1870.86, 283),
  ],
}
