import type { ValidationStudy, StudySweepPoint } from '../study.ts'
import { studyScenarioDefaults } from './setups/scenario-defaults.ts'

const paper = {
  title: 'A Refined Mean Field Approximation',
  author: 'Nicolas Gast and Benny Van Houdt',
  year: 2018,
  url: 'https://hal.inria.fr/hal-01622054/document',
}

const WORK_MS = 100

interface Case {
  readonly servers: number
  /** Server utilization, from 0 to 1. */
  readonly load: number
  /** The run length, as a multiple of the mean service time. */
  readonly duration: number
  /** The mean number of requests per server, according to the source. */
  readonly queueLength: number
  readonly tolerancePct: number
}

function toPoint({ servers, load, duration, queueLength, tolerancePct }: Case, index: number): StudySweepPoint {
  const workers = Array.from({ length: servers }, (_, i) => `w${i + 1}`)
  const value = Math.round((1000 * queueLength) / load) / 1000
  return {
    label: `${servers} at ${Math.round(100 * load)}%`,
    x: index,
    patch: {
      nodes: [
        { id: 'balancer', disk: { asks: [workers], workMs: 0 } },
        ...workers.map((id) => ({ id, disk: { workMs: WORK_MS, varies: true } })),
      ],
      endMs: duration * WORK_MS,
      workload: [{ poissonPerSecond: (servers * load * 1000) / WORK_MS, node: 'balancer', op: 'job', key: 'job' }],
    },
    published: {
      time: {
        value,
        tolerance: Math.round(value * tolerancePct * 10) / 1000,
        note: `${queueLength} requests per server, divided by ${load}`,
      },
    },
  }
}

export const study: ValidationStudy = {
  title: 'Load balancing: the power of two choices',
  claim:
    'Mitzenmacher’s two-choice rule keeps queues short even near full load. At 90% utilization, the response time is about three times the service time. With a single random choice, it would be ten times the service time.',
  source: { ...paper, where: 'the two-choice model' },
  provenance:
    'The simulations in Example_2choice.ipynb in the authors’ repository, github.com/ngast/rmf_tool. We could not obtain Mitzenmacher’s own table from 2001.',
  assumptions: [
    'Requests arrive as a Poisson process, service times are exponential, and message delays are negligible. The same server may be chosen twice.',
    'The source gives the steady-state mean number of requests per server. By Little’s law, dividing it by the utilization gives the mean response time, in multiples of the service time.',
    'Our runs start with empty queues, so their response times are slightly too low. Only the runs of the first case are short enough to open in the simulator.',
  ],
  tolerance:
    'We estimate the combined effect of sampling error and starting with empty queues at 4% for the lower load and 10% for the higher load, where queues fill and drain slowly.',
  scenario: {
    ...studyScenarioDefaults,
    id: 'two-choices',
    title: 'A load balancer and its servers',
    question: 'What is the mean response time?',
    sources: [paper],
    protocol: 'services',
    knobs: { balance: 'random', choices: 2, queueMax: 1000, callTimeoutMs: 600_000 },
    nodes: 1,
    clients: 0,
    network: { delayMs: [0.001, 0.001] },
    endMs: 1000,
    pace: WORK_MS,
  },
  axis: { title: 'Number of servers and load' },
  seeds: 10,
  series: {
    time: {
      title: 'Response time, relative to service time',
      unit: '',
      measure: 'answeredAfterMs',
      statistic: 'mean',
      scale: 1 / WORK_MS,
    },
  },
  points: [
    { servers: 10, load: 0.7, duration: 600, queueLength: 1.2193, tolerancePct: 4 },
    { servers: 100, load: 0.7, duration: 160, queueLength: 1.1387, tolerancePct: 4 },
    { servers: 10, load: 0.9, duration: 1200, queueLength: 2.8003, tolerancePct: 10 },
    { servers: 20, load: 0.9, duration: 600, queueLength: 2.5662, tolerancePct: 10 },
  ].map(toPoint),
}
