import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const workers = ['w1', 'w2', 'w3', 'w4']
const PARTS = 12

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'K7',
  title: 'Stragglers and tail latency',
  question: 'A job has twelve tasks, and eleven of them finish within four seconds. When does the job finish?',
  sources: [
    {
      title: 'MapReduce: Simplified Data Processing on Large Clusters, §3.6, OSDI 2004',
      author: 'Jeffrey Dean and Sanjay Ghemawat',
      year: 2004,
      url: 'https://research.google/pubs/mapreduce-simplified-data-processing-on-large-clusters/',
    },
    {
      title: 'The Tail at Scale, CACM 56(2)',
      author: 'Jeffrey Dean and Luiz André Barroso',
      year: 2013,
      url: 'https://doi.org/10.1145/2408776.2408794',
    },
  ],
  model:
    'Each task takes one second, except on W4, whose failing disk makes a task take ten seconds. In the MapReduce paper, a large sort took 44% longer without backup tasks. The effect is larger here, because one of only four workers is this slow.',
  card: {
    minutes: 6,
    needs: ['parallel-speedup-and-cost'],
    terms: ['straggler', 'tail latency', 'timeout', 'idempotence'],
  },
  protocol: 'services',
  knobs: { queue: 'caller', callTimeoutMs: 60_000, clientTimeoutMs: 60_000, callRetries: 2 },
  nodes: [
    {
      id: 'boss',
      name: 'Coordinator',
      at: [0.5, 0.14],
      disk: { asks: Array.from({ length: PARTS }, () => workers), workMs: 0 },
    },
    { id: 'w1', name: 'W1', at: [0.13, 0.46], disk: { workMs: 1000 } },
    { id: 'w2', name: 'W2', at: [0.38, 0.46], disk: { workMs: 1000 } },
    { id: 'w3', name: 'W3', at: [0.62, 0.46], disk: { workMs: 1000 } },
    { id: 'w4', name: 'W4', at: [0.87, 0.46], disk: { workMs: 10_000 } },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.14, 0.14], disk: ['boss'] }],
  network: {
    delayMs: [1, 1],
    clientDelayMs: [1, 1],
    topology: [['c1', 'boss'], ...workers.map((worker): [string, string] => ['boss', worker])],
  },
  seed: 1,
  endMs: 12_000,
  pace: 500,
  workload: [{ atMs: 100, client: 'c1', op: 'ask', key: 'sum' }],
  script: [],
  stops: [
    {
      when: 4200,
      say: 'Ana has requested a sum, and the coordinator has split the job into twelve tasks. Eleven are done after four seconds. W4 is still running its first task, and the other workers are idle. A slow worker like W4 is called a straggler.',
      ask: 'What should the coordinator do now?',
      options: [
        { say: 'Keep waiting for W4' },
        { say: 'Restart W4 and give it the task again' },
        { say: 'Also assign the last task to W1', right: true },
        { say: 'Send Ana the sum of the eleven results' },
      ],
      because:
        'W4 is running, but it is ten times slower than the others. W1 would finish the same task in one second, and the coordinator could use whichever result arrives first. This is called a backup task or a hedged request. In this run, the coordinator starts no backup task, so Ana waits for W4.',
      verdictAtMs: 7000,
    },
  ],
  beats: [
    { atMs: 102, say: 'Four workers share a job of twelve tasks.' },
    { atMs: 1103, say: 'W1, W2 and W3 take one second per task.' },
    { atMs: 4108, say: 'Eleven tasks are done, but W4 is still running its first task.', eye: { nodes: ['w4'] } },
    { atMs: 7000, say: 'Three workers are idle while the job waits for W4.' },
    { atMs: 10_106, say: 'Ana gets the result after ten seconds.' },
  ],
  lesson: {
    textbook: 'Stragglers (backup tasks, hedged requests)',
    principle:
      'A parallel job finishes only when its slowest task does. Running a backup copy of a slow task on another worker can shorten the job.',
    goal: 'Set “Service call timeout” to 2,000 ms, so that the coordinator starts backup tasks. Then kill one server so that the job still finishes, but takes at least five seconds.',
    reached: {
      expect: [
        {
          measure: 'answeredAfterMs',
          min: 5000,
          missed: 'The job took only {came} ms.',
          nothing: 'Ana did not get the result.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['crash'],
      settings: { callTimeoutMs: 2000 },
      may: {},
    },
    hint: 'With backup tasks, does the job still need W4? Which workers complete its tasks?',
    solution: [
      { atMs: 0, do: 'set', knob: 'callTimeoutMs', value: 2000 },
      { atMs: 1505, do: 'crash', node: 'w1' },
    ],
    notes:
      'Ask what is wrong with W4. A health check would find no problem, which is why a slow machine can be worse than a crashed one. Then have the class look for a fix, and expect “repair W4” as the first answer. A backup task needs no diagnosis. It requires only that the task gives the same result if it runs twice and that the result is counted once. The same technique speeds up web pages that combine responses from a hundred servers. If one response in a hundred is slow, most pages would have to wait for a slow response.',
  },
  expect: [
    { measure: 'ok', min: 1, max: 1 },
    { measure: 'answeredAfterMs', min: 10_000, max: 10_010 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A backup task starts after two seconds',
      patch: {
        knobs: { callTimeoutMs: 2000 },
        stops: [
          {
            when: { note: 'silent' },
            say: 'W4 has not returned a result for two seconds. Without diagnosing the cause, the coordinator starts a backup task on another worker. It will use whichever result arrives first.',
          },
          {
            when: 4200,
            say: 'Ana gets the sum after four seconds. W4 is still running a task whose result is no longer needed.',
          },
        ],
      },
      expect: [{ measure: 'answeredAfterMs', max: 4020 }],
      price: { words: 'The workers run thirteen tasks instead of twelve.' },
    },
  ],
}
