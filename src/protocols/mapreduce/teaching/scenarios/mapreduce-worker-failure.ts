import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const crashAt = (atMs: number) => ({ atMs, do: 'crash', node: 'n2' }) as const

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'K13',
  title: 'MapReduce: a worker fails',
  question: 'A worker completes two map tasks and then crashes. What must the coordinator do to finish the job?',
  sources: [
    {
      title: 'MapReduce: Simplified Data Processing on Large Clusters, §3.1 and §3.3, OSDI 2004',
      author: 'Jeffrey Dean and Sanjay Ghemawat',
      year: 2004,
      url: 'https://research.google/pubs/mapreduce-simplified-data-processing-on-large-clusters/',
    },
  ],
  model:
    'The job counts the words in four splits: “a b a”, “b c”, “a c c” and “d a”. Reading a split from the shared store is not drawn. The paper calls the coordinator the master, and lets reduce tasks start to fetch before the last map task is completed.',
  card: {
    minutes: 7,
    needs: [],
    terms: ['MapReduce', 'map task', 'reduce task', 'shuffle'],
  },
  protocol: 'mapreduce',
  rulesOff: ['rerun-completed-maps'],
  nodes: [
    { id: 'n1', name: 'Coordinator' },
    { id: 'n2', name: 'W1' },
    { id: 'n3', name: 'W2' },
    { id: 'n4', name: 'W3' },
    { id: 'n5', name: 'Store' },
  ],
  clients: 0,
  network: { delayMs: [20, 20] },
  stage: { figure: 'flow' },
  seed: 1,
  endMs: 1100,
  pace: 45,
  workload: [{ atMs: 50, op: 'run', node: 'n1' }],
  script: [crashAt(315)],
  stops: [
    {
      when: 645,
      say: 'W1 completed M0 and M3, and then crashed. W2 and W3 are running the two reduce tasks. W1 has not responded to a ping, so the coordinator is about to mark it as failed.',
      ask: 'W1 ran M0 and M3 and crashed after completing them. Which of the four completed map tasks must run again?',
      options: [
        { say: 'None, because they are completed' },
        { say: 'Only M3, the last one that W1 ran' },
        { say: 'M0 and M3', right: true },
        { say: 'All four map tasks' },
      ],
      because:
        'A map task writes its output to its worker’s local disk, so the output of M0 and M3 was lost with W1. A completed reduce task would not run again, because its output is in the shared store. In this run, the coordinator does not rerun completed tasks.',
    },
    {
      when: 700,
      say: 'The coordinator still lists M0 and M3 as completed. Each reduce task has two of its four partitions and will wait for the others forever.',
    },
  ],
  beats: [
    { atMs: 50, say: 'Each worker gets a map task, which emits (word, 1) pairs.' },
    { atMs: 190, say: 'W1 reports DONE first, so it gets M3.' },
    { atMs: 315, say: 'W1 has completed M3. Now it crashes.' },
    { atMs: 330, say: 'The coordinator assigns the reduce tasks.' },
    { atMs: 350, say: 'In the shuffle, each reduce task fetches its partitions.' },
    { atMs: 390, say: 'W1 does not respond.' },
    {
      atMs: 650,
      say: 'The coordinator marks W1 as failed but reruns nothing. The job can never finish.',
      isBroken: true,
    },
  ],
  lesson: {
    textbook: 'Re-execution in MapReduce',
    principle:
      'When a MapReduce worker fails, its tasks in progress and its completed map tasks run again, because map output is on its local disk. Completed reduce tasks do not, because their output is in the shared store.',
    goal: 'Do not change the safety rules. Move the crash so that the coordinator marks W1 as failed and the job still finishes.',
    reached: {
      expect: [
        { check: 'job-finishes', holds: true },
        { measure: 'workersFailed', min: 1, missed: 'The coordinator did not mark W1 as failed.' },
      ],
      faultsMax: 0,
      may: { move: ['crash'] },
    },
    hint: 'The coordinator still reassigns a task that is in progress.',
    because:
      'W1 crashes before the coordinator counts its map task as completed. The coordinator reassigns an unfinished task, so no output is missing.',
    solution: [crashAt(100)],
    notes:
      'Have the class run the word count on paper first. The output is a 4, b 2, c 3 and d 1. There are M × R = 8 partitions, one of them empty, with 10 pairs in total, or 8 with a combiner. Then ask why map output is not written to the shared store: that would send all of it over the network an extra time, to protect work that is cheap to repeat.',
  },
  expect: [
    { check: 'job-finishes', holds: false },
    { measure: 'mapExecutions', min: 4, max: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Rerun the maps',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'resetsCompleted' },
            say: 'The coordinator resets M0 and M3 to idle and assigns them to W2 and W3. When they are completed again, it sends the new locations to the reduce tasks.',
          },
          {
            when: { note: 'finishes' },
            say: 'The output is a 4, b 2, c 3 and d 1, as in a sequential run. The map function is deterministic, so the second executions produced the same pairs as the first.',
          },
        ],
      },
      expect: [
        { check: 'job-finishes', holds: true },
        { check: 'sequential-output', holds: true },
        { measure: 'mapExecutions', min: 6, max: 6 },
        { measure: 'jobMs', min: 960, max: 960 },
      ],
      price: {
        measure: 'mapExecutions',
        says: 'The four map tasks take six executions. The job also waits for the ping timeout, so it takes 960 ms.',
      },
    },
    {
      id: 'no-crash',
      title: 'Without the crash',
      patch: { rulesOff: [], script: [], endMs: 600 },
      expect: [
        { check: 'sequential-output', holds: true },
        { measure: 'jobMs', min: 500, max: 500 },
        { measure: 'pairsShuffled', min: 10, max: 10 },
      ],
    },
  ],
}
