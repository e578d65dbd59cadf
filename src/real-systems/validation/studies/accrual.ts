import type { DelayMixture } from '#engine/simulator/network/delay-distribution.ts'
import type { ValidationStudy, StudySweepPoint } from '../study.ts'
import { studyScenarioDefaults } from './setups/scenario-defaults.ts'

const paper = {
  title: 'The φ Accrual Failure Detector',
  author: 'Naohiro Hayashibara, Xavier Défago, Rami Yared and Takuya Katayama',
  year: 2004,
}

/** The percentage of a normal distribution beyond ¼, ½, ¾ … 4 standard deviations, followed by 0. */
const NORMAL_TAIL_PCT = [
  40.1, 30.9, 22.7, 15.9, 10.6, 6.68, 4.01, 2.28, 1.22, 0.621, 0.298, 0.135, 0.0577, 0.0233, 0.00884, 0.00317, 0,
]
const MEAN_MS = 50
const DEVIATION_MS = 10

const quantilesOnSide = (sign: 1 | -1) =>
  NORMAL_TAIL_PCT.map((pct, i): [number, number] => [
    sign < 0 ? pct : 100 - pct,
    MEAN_MS + (sign * DEVIATION_MS * (i + 1)) / 4,
  ])

const normal: DelayMixture = [
  { is: 'measured', quantiles: [...quantilesOnSide(-1).toReversed(), [50, MEAN_MS], ...quantilesOnSide(1)] },
]

const point = (threshold: number, value: number, tolerance: number): StudySweepPoint => ({
  label: String(threshold),
  x: threshold,
  patch: { knobs: { phiThreshold: threshold } },
  published: { mistakes: { value, tolerance } },
})

export const study: ValidationStudy = {
  title: 'Phi accrual failure detector: the meaning of φ',
  claim:
    'If the detector suspects a node at φ = 1, the suspicion turns out to be false about 10% of the time, because the heartbeat was only late. At φ = 2 the rate is about 1%, and at φ = 3 about 0.1%.',
  source: { ...paper, where: '§IV-A' },
  provenance: 'The text of the authors’ version of the paper (JAIST report IS-RR-2004-010).',
  assumptions: [
    'Delays are normally distributed, as the detector assumes, and no heartbeats are lost. The paper’s measurements between Switzerland and Japan are based on a week-long trace that we do not have.',
    'As in the paper, a heartbeat is sent every 100 ms, the window holds 1,000 samples, and counting starts only when the window is full. Mistakes are counted per heartbeat.',
  ],
  tolerance:
    'Three standard errors of a proportion over 80,000 heartbeats, plus a small margin because the mean and standard deviation are estimates.',
  scenario: {
    ...studyScenarioDefaults,
    id: 'accrual',
    title: 'Two nodes monitor each other',
    question: 'How often is a live node suspected?',
    sources: [paper],
    protocol: 'heartbeat',
    knobs: { detector: 'accrual', beatMs: 100, phiWindow: 1000, phiDeviationMinMs: 0.1, helpers: 0 },
    nodes: 2,
    clients: 0,
    network: { delayMs: [1, 1], extraDelays: [{ mix: normal }] },
    endMs: 300_000,
    pace: 100,
  },
  axis: { title: 'Threshold Φ', unit: '' },
  seeds: 20,
  series: {
    mistakes: {
      title: 'Heartbeats that arrive after a false suspicion',
      unit: '%',
      measure: 'lateBeatsPct',
      statistic: 'mean',
    },
  },
  points: [point(1, 10, 0.4), point(2, 1, 0.14), point(3, 0.1, 0.04)],
}
