import type { PaperReproductionStudy, StudySweepPoint } from '../study-types.ts'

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
    label: `${servers} at ${Math.round(100 * load)} %`,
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
        note: `${queueLength} requests at a server, divided by ${load}`,
      },
    },
  }
}

export const study: PaperReproductionStudy = {
  title: 'The less busy of two drawn at random',
  claim:
    'Mitzenmacher’s two choices keep lines short even near full load: where servers work 90 % of the time, a request stays for about three times its work. By chance alone it would be ten.',
  source: { ...paper, where: 'the two-choice model' },
  provenance:
    'The simulations in Example_2choice.ipynb of the authors’ repository, github.com/ngast/rmf_tool. Mitzenmacher’s own table of 2001 could not be had.',
  assumptions: [
    'Requests come as a Poisson stream, work is exponential, and messages take next to no time. The same server may be drawn twice.',
    'The source gives the mean length of a line in the long run. By Little’s law, that divided by the load is the time that a request stays.',
    'Our runs begin with empty lines, which makes them a little too quick. Only those of the first case are short enough to be opened in the lab.',
  ],
  tolerance:
    'An estimate for sampling error and the empty beginning together: 4 % at the lower load, and 10 % at the higher, where lines fill and drain slowly.',
  scenario: {
    v: 1,
    id: 'two-choices',
    title: 'A balancer and its servers',
    chapter: 'Is it true?',
    question: 'How long does a request stay?',
    sources: [paper],
    protocol: 'services',
    knobs: { balance: 'random', choices: 2, queueMax: 1000, callTimeoutMs: 600_000 },
    nodes: 1,
    clients: 0,
    network: { delayMs: [0.001, 0.001] },
    endMs: 1000,
    seed: 1,
    pace: WORK_MS,
    script: [],
    expect: [],
  },
  axis: { title: 'Servers, and their load' },
  seeds: 10,
  series: {
    time: {
      title: 'Time that a request stays, by its work',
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
