import type { Scenario, WorkloadOpSpec } from '#kit'

const server = { workMs: 100, varies: true }
const tenants = ['bakery', 'school', 'clinic', 'garage']
const tenantJobs = (key: string): WorkloadOpSpec => ({
  poissonPerSecond: 8,
  untilMs: 30_000,
  node: 'door',
  op: 'job',
  key,
})

export const scenario: Scenario = {
  v: 1,
  id: 'A11',
  title: 'Queueing and pooled capacity',
  question:
    'Four servers are each busy 80% of the time. While your job waits for one of them, how often is another one idle?',
  sources: [
    {
      title: 'Performance Modeling and Design of Computer Systems, chapter 14 (M/M/k)',
      author: 'Mor Harchol-Balter',
      year: 2013,
    },
  ],
  model:
    'Four companies each rent one server. Each company submits 8 jobs per second at random times. A job takes 100 ms on average, but some are much shorter and a few are much longer.',
  card: {
    minutes: 8,
    needs: ['single-point-of-failure'],
    terms: ['load', 'queue', 'utilisation', 'load balancing'],
  },
  protocol: 'services',
  knobs: { balance: 'sticky', callTimeoutMs: 60_000, queueMax: 1000 },
  nodes: [
    { id: 'door', name: 'Load balancer', disk: { asks: [['s1', 's2', 's3', 's4']], workMs: 0 } },
    { id: 's1', name: 'S1', disk: server },
    { id: 's2', name: 'S2', disk: server },
    { id: 's3', name: 'S3', disk: server },
    { id: 's4', name: 'S4', disk: server },
  ],
  clients: 0,
  network: {
    delayMs: [1, 1],
    topology: [
      ['door', 's1'],
      ['door', 's2'],
      ['door', 's3'],
      ['door', 's4'],
    ],
  },
  stage: { figure: 'flow' },
  seed: 1,
  endMs: 32_000,
  pace: 500,
  workload: tenants.map(tenantJobs),
  script: [],
  stops: [
    {
      when: 1520,
      say: 'Each server is busy 80% of the time. This fraction is called its utilization. Most of the servers have a queue of waiting jobs.',
      ask: 'Your job is waiting in one of these queues. How often is another server idle at the same time?',
      options: [{ say: 'Never' }, { say: 'Rarely' }, { say: 'Often', right: true }],
      because:
        'A server with 80% utilization is idle 20% of the time, so one of the other three servers is often free. In this run, 44% of the jobs had to wait while a server was idle.',
    },
  ],
  beats: [
    { atMs: 91, say: 'Four companies submit jobs, each to its own server.' },
    { atMs: 1500, say: 'Some jobs take a long time, so queues build up behind them.' },
    { atMs: 2750, say: 'Twelve jobs are waiting for S2 and S3 while S1 and S4 are idle.' },
    { atMs: 4200, say: 'The longest queue keeps shifting from one server to another.' },
    { atMs: 31_000, say: 'Jobs took 459 ms on average, of which only 100 ms was processing time.' },
  ],
  lesson: {
    textbook: 'Pooled capacity (one queue for all servers)',
    principle:
      'With separate queues, jobs wait while other servers are idle. A shared queue reduces waiting without adding servers.',
    goal: 'Keep one server per company. Slow down one server so that its queue keeps growing, and at most 900 jobs finish instead of 921.',
    reached: {
      expect: [{ measure: 'served', max: 900, missed: 'Finished jobs: {came}. At most 900 may finish.' }],
      faultsMax: 1,
      faultKinds: ['slow'],
      may: {},
    },
    hint: 'At 80% utilization, a small slowdown is enough to make a server’s queue grow without limit.',
    because:
      'The slow server cannot keep up with its jobs. Capacity is not pooled, so the other servers cannot take any of them.',
    solution: [{ atMs: 0, do: 'slow', node: 's2', delayMs: 50 }],
    notes:
      'Compare this with a supermarket, where one line for all checkouts is faster than a separate line for each. Ask who has ever picked the slow line. With the same servers and jobs, a shared queue cuts the mean response time from 459 ms to 172 ms. It was faster with every random seed that we tried. Queueing theory predicts long-run means of 175 ms (M/M/4) and 500 ms (M/M/1). Pooling is also why providers run many customers’ work on each machine: a server that is idle at night costs nearly as much as a busy one. Some people donate their idle time. For example, a search for large primes has run on idle computers since 1996. The trade-off is a loss of isolation: if one company submits too many jobs, all four wait.',
  },
  expect: [
    { measure: 'answeredAfterMs', min: 455, max: 463 },
    { measure: 'besideIdlePct', min: 43.5, max: 44.5 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'One shared queue for all four servers',
      patch: {
        knobs: { balance: 'least', queue: 'caller' },
        stops: [
          {
            when: 8250,
            say: 'The jobs and servers are the same as before. Now all jobs wait in one shared queue, and the first free server takes the next job.',
          },
        ],
      },
      expect: [{ measure: 'answeredAfterMs', max: 200 }],
      price: { words: 'If one company submits too many jobs, all four companies wait.' },
    },
  ],
}
