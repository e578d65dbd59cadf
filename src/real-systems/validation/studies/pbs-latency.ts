import type { ValidationStudy, StudySweepPoint } from '../study.ts'
import {
  pbsLinkedInDiskNetwork,
  pbsPaper,
  pbsDataSourceNote,
  pbsScenario,
  pbsWriteWorkload,
  pbsYammerNetwork,
} from './setups/pbs.ts'

const WRITES = 100
/** The time between writes. Long enough that a write almost never queues behind the previous one. */
const EVERY_MS = 5000

const point = (x: number, network: object, writeQuorum: number, value: number, tolerance: number): StudySweepPoint => ({
  label: `${network === pbsYammerNetwork ? 'Yammer' : 'Disk'}, W = ${writeQuorum}`,
  x,
  patch: { network, knobs: { writeQuorum } },
  published: { tail: { value, tolerance } },
})

export const study: ValidationStudy = {
  title: 'Quorum size and tail write latency',
  claim:
    'With the message delays measured at Yammer, one write in a thousand takes longer than 11 ms if writes wait for one of three replicas, and longer than 1.9 s if they wait for all three.',
  source: { ...pbsPaper, where: 'Table 4, with the delays from Table 3' },
  provenance: pbsDataSourceNote,
  assumptions: [
    'The paper computes its results directly from sampled delays. We run the actual quorum protocol, in which the client contacts the replicas itself.',
    'Each run performs 100 writes and reports the slowest. The 99.9th percentile over all writes corresponds to the 90.48th percentile of these per-run maximums, because 0.999¹⁰⁰ = 0.9048.',
  ],
  tolerance:
    'About 30 of our 30,000 writes are slower than the 99.9th percentile. The tolerance is the amount by which that percentile would shift, under the paper’s distributions, if this count were three standard errors lower.',
  scenario: {
    ...pbsScenario,
    title: '100 writes',
    question: 'How long does the slowest write take?',
    endMs: (WRITES + 1) * EVERY_MS,
    workload: [{ ...pbsWriteWorkload, every: EVERY_MS, untilMs: WRITES * EVERY_MS }],
  },
  axis: { title: 'Delay distribution and write quorum size' },
  seeds: 300,
  series: {
    tail: {
      title: '99.9th percentile write latency',
      unit: 'ms',
      measure: 'longestWaitMs',
      statistic: { percentile: 90.48 },
    },
  },
  points: [
    point(1, pbsLinkedInDiskNetwork, 1, 10.99, 1.5),
    point(2, pbsLinkedInDiskNetwork, 2, 20.97, 2.6),
    point(3, pbsLinkedInDiskNetwork, 3, 112.65, 77),
    point(4, pbsYammerNetwork, 1, 10.83, 2.2),
    point(5, pbsYammerNetwork, 2, 427.12, 142),
    point(6, pbsYammerNetwork, 3, 1870.86, 283),
  ],
}
