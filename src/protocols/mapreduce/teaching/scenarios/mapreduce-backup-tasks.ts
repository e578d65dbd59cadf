import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'K14',
  title: 'MapReduce: backup tasks',
  question: 'A slow map task gets a backup task, and both executions finish. Is the word count still right?',
  sources: [
    {
      title: 'MapReduce: Simplified Data Processing on Large Clusters, §3.3 and §3.6, OSDI 2004',
      author: 'Jeffrey Dean and Sanjay Ghemawat',
      year: 2004,
      url: 'https://research.google/pubs/mapreduce-simplified-data-processing-on-large-clusters/',
    },
  ],
  model:
    'The job counts the words in four splits: “a b a”, “b c”, “a c c” and “d a”. A task takes 100 ms, but 250 ms on W3. A backup task starts as soon as a worker is free and no task is idle. The paper starts backup tasks when the job is close to completion.',
  card: {
    minutes: 5,
    needs: ['mapreduce-worker-failure'],
    terms: ['MapReduce', 'straggler', 'backup tasks', 'idempotence'],
  },
  protocol: 'mapreduce',
  knobs: { backupTasks: true, stragglerMs: 150, timeoutMs: 600 },
  rulesOff: ['ignore-second-done'],
  nodes: [
    { id: 'n1', name: 'Coordinator' },
    { id: 'n2', name: 'W1' },
    { id: 'n3', name: 'W2' },
    { id: 'n4', name: 'W3' },
    { id: 'n5', name: 'Store' },
  ],
  clients: 0,
  network: { delayMs: [20, 20] },
  stage: { figure: 'flow', namesRules: true },
  seed: 1,
  endMs: 600,
  pace: 40,
  workload: [{ atMs: 50, op: 'run', node: 'n1' }],
  script: [],
  stops: [
    {
      when: 335,
      say: 'W2 has completed the backup of M2, whose split is “a c c”. Now the straggler W3 has finished M2 too, and its DONE is in flight. In this run, the coordinator records every DONE and passes its location on to the reduce tasks.',
      ask: 'The text contains “c” three times, twice in M2’s split. If the coordinator records both executions of M2, which count will the job output for “c”?',
      options: [{ say: '3' }, { say: '5', right: true }, { say: '6' }],
      because:
        'The reduce task reads M2’s pairs from both W2 and W3, so it counts the two occurrences in that split twice: 1 + 2 + 2 = 5.',
    },
    {
      when: { note: 'finishes' },
      say: 'The output has a 5 and c 5 instead of a 4 and c 3. No node crashed, and no message was lost.',
    },
  ],
  beats: [
    { atMs: 50, say: 'The coordinator assigns M0, M1 and M2. W3 is a straggler.' },
    { atMs: 190, say: 'W1 gets the last idle map task, so W2 gets a backup of M2.' },
    { atMs: 310, say: 'The backup finishes before the original.' },
    { atMs: 330, say: 'All map tasks are completed, so the coordinator assigns the reduce tasks.' },
    { atMs: 340, say: 'The coordinator records a second output of M2.' },
    { atMs: 360, say: 'The reduce tasks fetch that output too.' },
    { atMs: 400, say: 'Each reduce task adds up the counts of its words.' },
    { atMs: 560, say: 'The job ends, and the words of M2 are counted twice.', isBroken: true },
  ],
  lesson: {
    textbook: 'Backup tasks (speculative execution)',
    principle:
      'A MapReduce task may be executed more than once, but only one execution may count. The coordinator ignores a second DONE for a map task, and an atomic rename selects one output of a reduce task.',
    goal: 'Do not change the safety rules or the settings. Delay one message so that the job’s output is correct.',
    reached: {
      expect: [{ check: 'sequential-output', holds: true }],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      may: {},
    },
    hint: 'A reduce task that has started to reduce fetches nothing more.',
    because:
      'With your delay, no reduce task uses the output of two executions of the same map task. Only the timing prevents that.',
    solution: [{ atMs: 300, do: 'hold', from: 'n4', to: 'n1', type: 'done', nth: 1, forMs: 100 }],
    notes:
      'Compare this with retries and idempotency keys: execution is at least once, and the task’s id removes the duplicates. The same race happens without backup tasks if a slow worker is wrongly marked as failed.',
  },
  expect: [{ check: 'sequential-output', holds: false }],
  variants: [
    {
      id: 'fixed',
      title: 'Ignore a second DONE',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'ignoresDone' },
            say: 'M2 is already completed, so the coordinator ignores W3’s DONE. The reduce tasks read M2’s output only from W2.',
          },
          { when: { note: 'finishes' }, say: 'The output is a 4, b 2, c 3 and d 1, as in a sequential run.' },
        ],
      },
      expect: [
        { check: 'sequential-output', holds: true },
        { measure: 'mapExecutions', min: 5, max: 5 },
      ],
      price: { words: 'The work of the slower execution is thrown away: four map tasks take five executions.' },
    },
  ],
}
