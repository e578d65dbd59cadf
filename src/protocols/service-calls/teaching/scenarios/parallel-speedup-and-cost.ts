import type { Scenario, ScenarioNodeSpec } from '#kit'

const positions: readonly Pick<ScenarioNodeSpec, 'at' | 'upright'>[] = [
  { at: [0.42, 0.14], upright: [0.6, 0.16] },
  { at: [0.64, 0.16], upright: [0.6, 0.5] },
  { at: [0.86, 0.24], upright: [0.6, 0.84] },
  { at: [0.42, 0.86], upright: [0.86, 0.16] },
  { at: [0.64, 0.84], upright: [0.86, 0.5] },
  { at: [0.86, 0.76], upright: [0.86, 0.84] },
]
const ids = positions.map((_, i) => `w${i + 1}`)
const workers = (workMs: number): readonly ScenarioNodeSpec[] =>
  positions.map((position, i) => ({ id: `w${i + 1}`, name: `Worker ${i + 1}`, ...position, disk: { workMs } }))
const coordinator: ScenarioNodeSpec = {
  id: 'boss',
  name: 'Coordinator',
  at: [0.28, 0.5],
  upright: [0.34, 0.5],
  disk: { asks: ids.map((id) => [id]), rounds: 20, workMs: 0 },
}
const links = ids.map((id): [string, string] => ['boss', id])

export const scenario: Scenario = {
  v: 1,
  id: 'A9',
  title: 'Parallel speedup and COST',
  question: 'One machine finishes a job in 300 ms. How long does the job take if six machines share the work?',
  sources: [
    {
      title: 'Scalability! But at what COST?, HotOS XV',
      author: 'Frank McSherry, Michael Isard and Derek G. Murray',
      year: 2015,
      url: 'https://www.usenix.org/conference/hotos15/workshop-program/presentation/mcsherry',
    },
  ],
  model:
    'An efficient single-machine program ranks web pages in 20 rounds of 15 ms. A cluster worker takes four times as long for the same work, and each message takes 5 ms. The slowdown and the message delay are our own numbers. The cited paper found that cluster systems can need many times as much CPU time as a single thread for the same job.',
  card: {
    minutes: 6,
    needs: ['single-point-of-failure'],
    terms: ['scalability', 'straggler'],
  },
  protocol: 'services',
  knobs: { callTimeoutMs: 60_000, clientTimeoutMs: 60_000 },
  nodes: [coordinator, ...workers(10)],
  clients: [{ id: 'c1', name: 'Ana', at: [0.08, 0.5], upright: [0.1, 0.5], disk: ['boss'] }],
  network: { delayMs: [5, 5], clientDelayMs: [5, 5], topology: [['c1', 'boss'], ...links] },
  seed: 1,
  endMs: 1200,
  pace: 15,
  workload: [{ atMs: 20, client: 'c1', op: 'ask', key: 'the ranking' }],
  script: [],
  stops: [
    {
      when: 45,
      say: 'The first of 20 rounds is over. Each worker did one sixth of the work in this round and ran four times slower than an efficient single-machine program. Each message takes 5 ms, and the next round needs the results from all six workers.',
      ask: 'The efficient program takes 300 ms on one machine. How long do the six workers take?',
      options: [{ say: 'About 50 ms' }, { say: 'About 100 ms' }, { say: 'More than 300 ms', right: true }],
      because:
        'Each round takes 15 ms ÷ 6 × 4 = 10 ms of work, plus 10 ms for messages. Twenty rounds take 400 ms. The workers spend half of that time waiting for messages.',
    },
  ],
  beats: [
    { atMs: 25, say: 'Ana starts a page ranking job: 20 rounds on six workers.' },
    { atMs: 40, say: 'All six workers run in parallel.' },
    { atMs: 45, say: 'The coordinator needs all six results to start the next round.' },
    { atMs: 235, say: 'Each worker spends half of its time waiting for messages.' },
    { atMs: 430, say: 'Ana gets the result after 400 ms. One machine would take 300 ms.' },
  ],
  lesson: {
    textbook: 'COST: the Configuration that Outperforms a Single Thread',
    principle:
      'Adding machines does not always make a job faster. Compare a cluster with an efficient program on a single machine.',
    goal: 'Slow down one server so that the job takes more than 700 ms, but still finishes before the run ends.',
    reached: {
      expect: [
        {
          measure: 'answeredAfterMs',
          min: 700.001,
          missed: 'The job took only {came} ms.',
          nothing: 'The job did not finish before the run ended. Use a small delay.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['slow'],
      may: {},
    },
    hint: 'A round ends only when the slowest of the six workers has responded. Every round pays the delay again, so about 10 ms per event is enough.',
    because: 'Each round waits for its slowest server, so one slow server delays the whole job.',
    solution: [{ atMs: 0, do: 'slow', node: 'w1', delayMs: 10 }],
    notes:
      'Have the class guess before the first round ends, and expect answers of 50 or 100 ms. Then show the variant “A job ten times as large”, in which the six workers win with 2.2 s against 3 s. So the question is at what job size distribution starts to pay off. In the cited paper, published results for clusters of 100 or more cores were 249 s or longer. A single laptop thread did the same job in 300 s, or in 110 s with a better program. Moore’s law has kept making single machines more powerful. You can rent a machine with hundreds of cores and terabytes of memory by the hour, so first ask whether one machine is enough. If it is not, decide what you need: higher throughput, lower latency, fault tolerance or room to grow. Before you build your own system, look for one that others have already built and tested. For the opposite view, see Marc Brooker’s “Why do we need distributed systems?” He argues that better tools, serverless in particular, should make distribution the default.',
  },
  expect: [{ measure: 'answeredAfterMs', min: 400, max: 400 }],
  variants: [
    {
      id: 'fixed',
      title: 'One machine runs the whole job',
      patch: {
        nodes: [{ id: 'boss', name: 'One machine', at: [0.6, 0.5], disk: { workMs: 300 } }],
        network: { topology: null },
        stops: [
          {
            when: 340,
            say: 'A single machine finishes in 300 ms, because it sends no messages and waits for no workers.',
          },
        ],
      },
      expect: [{ measure: 'answeredAfterMs', min: 300, max: 300 }],
      price: { words: 'The six workers would be faster for any job that is more than about twice this size.' },
    },
    {
      id: 'large',
      title: 'A job ten times as large',
      patch: {
        endMs: 2500,
        pace: 60,
        nodes: [coordinator, ...workers(100)],
        stops: [
          {
            when: 2250,
            say: 'Each round now takes 100 ms of computation, but still only 10 ms of communication. The six workers take 2.2 s, while one machine would take 3 s.',
          },
        ],
      },
      expect: [{ measure: 'answeredAfterMs', min: 2200, max: 2200 }],
    },
  ],
}
