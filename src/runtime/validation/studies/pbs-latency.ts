import type { Study, StudyPoint } from '../study.ts'
import { linkedInDisk, paper, readIn, scenario, writes, yammer } from './setups/pbs.ts'

const WRITES = 100
/** So far apart that hardly a write waits for the one before. */
const EVERY_MS = 5000

const point = (x: number, network: object, writeQuorum: number, value: number, tolerance: number): StudyPoint => ({
  label: `${network === yammer ? 'Yammer' : 'Disk'}, W = ${writeQuorum}`,
  x,
  patch: { network, knobs: { writeQuorum } },
  published: { tail: { value, tolerance } },
})

export const study: Study = {
  title: 'What waiting for more replicas costs the slowest writes',
  claim:
    'With Yammer’s delays, one write in a thousand takes longer than 11 ms if it waits for one replica of three, and longer than 1.9 s if it waits for all.',
  source: { ...paper, where: 'Table 4, with the delays of Table 3' },
  readIn,
  assumptions: [
    'The paper draws the delays and compares them. Here the quorum protocol runs, and the client asks the replicas itself.',
    'A run has 100 writes, and tells the longest. The time that 99.9 % of writes stay within is the one that 90.48 % of runs stay within, since 0.999¹⁰⁰ = 0.9048.',
  ],
  tolerance:
    'Of our 30,000 writes, about 30 lie beyond that percentile. The tolerance is how far it moves in the paper’s distributions if that count is three standard errors lower.',
  scenario: {
    ...scenario,
    title: 'A hundred writes',
    question: 'How long does the slowest write take?',
    endMs: (WRITES + 1) * EVERY_MS,
    workload: [{ ...writes, every: EVERY_MS, untilMs: WRITES * EVERY_MS }],
  },
  axis: { title: 'Delays, and replicas that a write waits for' },
  seeds: 300,
  series: {
    tail: {
      title: '99.9th percentile of the time that a write takes',
      unit: 'ms',
      measure: 'longestWaitMs',
      take: { percentile: 90.48 },
    },
  },
  points: [
    point(1, linkedInDisk, 1, 10.99, 1.5),
    point(2, linkedInDisk, 2, 20.97, 2.6),
    point(3, linkedInDisk, 3, 112.65, 77),
    point(4, yammer, 1, 10.83, 2.2),
    point(5, yammer, 2, 427.12, 142),
    point(6, yammer, 3, 1870.86, 283),
  ],
}
