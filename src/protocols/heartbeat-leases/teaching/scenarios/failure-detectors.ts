import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

/** Silences three workers just after their heartbeats at 5,000 ms: by a crash, a cut link and a pause. */
const script: Scenario['script'] = [
  { atMs: 5100, do: 'crash', node: 'w1' },
  { atMs: 5100, do: 'cut', from: 'w2', to: 'monitor' },
  { atMs: 5100, do: 'pause', node: 'w3' },
  { atMs: 20_000, do: 'resume', node: 'w3' },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'C1',
  title: 'Failure detectors',
  question: 'Three workers stop responding at the same time. How many of them are still working on their tasks?',
  sources: [
    {
      title: 'Distributed Systems, lecture notes, §2.4 (failure detectors)',
      author: 'Martin Kleppmann',
      year: 2025,
      url: 'https://github.com/ept/dist-sys',
    },
    {
      title: 'Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency',
      author: 'Cary Gray and David Cheriton',
      year: 1989,
      url: 'https://doi.org/10.1145/74850.74870',
    },
  ],
  model:
    'Workers send heartbeats to one monitor, which declares a worker dead after two seconds without a heartbeat. There is one spare worker. A crashed, paused or disconnected node produces no error message. A paused node resumes exactly where it stopped.',
  card: {
    minutes: 8,
    needs: ['message-loss-and-sequence-numbers'],
    terms: ['failure detector', 'heartbeat', 'timeout', 'crash', 'pause', 'lease'],
  },
  protocol: 'heartbeat',
  knobs: {
    watch: 'first',
    tasks: 3,
    beatMs: 500,
    timeoutMs: 2000,
    workMs: 250,
    leaseMs: 5000,
    clockMarginPct: 1,
  },
  rulesOff: ['leases'],
  stage: { namesRules: true },
  nodes: [
    { id: 'monitor', name: 'M', at: [0.5, 0.2] },
    { id: 'w1', name: 'W1', at: [0.14, 0.66] },
    { id: 'w2', name: 'W2', at: [0.38, 0.66] },
    { id: 'w3', name: 'W3', at: [0.62, 0.66] },
    { id: 'spare', name: 'Spare', at: [0.86, 0.66] },
  ],
  clients: 0,
  network: {
    delayMs: [10, 10],
    topology: ['w1', 'w2', 'w3', 'spare'].map((worker): [string, string] => ['monitor', worker]),
  },
  seed: 1,
  endMs: 22_000,
  pace: 700,
  script,
  stops: [
    {
      when: 6990,
      say: 'The monitor M last received heartbeats from W1, W2 and W3 at 5.01 s. It is about to declare all three dead and reassign their tasks to the spare.',
      ask: 'How many of the three workers are actually running right now?',
      options: [
        { say: 'None, because they have crashed' },
        { say: 'All three, because only the monitor has lost its connection' },
        { say: 'The monitor cannot tell', right: true },
      ],
      because:
        'M’s failure detector sees only that heartbeats are missing. In fact, W1 has crashed, W2 has lost its link to M but keeps working, and W3 is paused and will resume later. Leases are turned off in this run, so M reassigns the tasks immediately.',
      verdictAtMs: 20_001,
    },
    {
      when: { note: 'takesTask', nth: 4 },
      say: 'The spare now has all three tasks. Reassigning W1’s task was correct, but W2’s task is now being executed by two workers at once.',
    },
    {
      when: 20_001,
      say: 'W3 resumes and does its next unit of work, 15 seconds after the previous one. It does not check its clock, so it does not notice the pause.',
    },
  ],
  beats: [
    { atMs: 20, say: 'M assigns one task each to W1, W2 and W3.' },
    { atMs: 5100, say: 'All three workers stop responding at the same time.', hides: ['w1', 'w2', 'w3'] },
    { atMs: 6990, say: 'M has had no heartbeat from them for almost two seconds.' },
    { atMs: 7010, say: 'M declares all three dead and gives their tasks to the spare.' },
    { atMs: 7271, say: 'W2 was disconnected but kept running, so two workers now own task 2.', isBroken: true },
    {
      atMs: 20000,
      say: 'W3 was only paused. It resumes and continues task 3.',
      eye: { nodes: ['monitor', 'w3'] },
    },
    {
      atMs: 20020,
      say: 'M gets a heartbeat from W3 again and revokes its task.',
      eye: { nodes: ['monitor', 'w3'] },
    },
  ],
  stakes: {
    measure: 'tasksUndone',
    now: ['every task has a worker', 'one task has no worker', '{count} tasks have no worker'],
  },
  lesson: {
    textbook: 'Unreliable failure detector',
    principle:
      'A failure detector that relies on timeouts cannot distinguish a crashed node from a paused or unreachable one.',
    goal: 'Turn on leases and leave the other settings unchanged. Then add one fault so that a task has two owners anyway.',
    reached: {
      expect: [{ check: 'one-owner-per-task', holds: false, missed: 'No task had two owners.' }],
      faultsMax: 1,
      settings: { leases: true },
      may: {},
    },
    hint: 'The monitor and the worker each use their own clock to decide when the lease expires. Whose clock would have to run slow?',
    solution: [
      { atMs: 5, do: 'set', rule: 'leases', on: true },
      { atMs: 3000, do: 'drift', node: 'w2', driftPpm: -200_000 },
      ...script,
    ],
    notes:
      'Let the class answer first: the graph hides the workers’ state until then. The monitor cannot tell the three cases apart over these links, and a longer timeout only postpones the problem. A lease does not reveal what happened either, but it makes that irrelevant: once the lease expires, the worker has stopped in every case. The crashed worker’s task now waits five seconds instead of two, and clock drift must stay within the margin. One gap remains: a worker can check its lease, be paused, and write afterward. To prevent that, the storage must reject the old owner by checking a fencing token.',
  },
  expect: [
    { check: 'one-owner-per-task', holds: false },
    { measure: 'ownersAtOnce', min: 2, max: 2 },
    { measure: 'falseSuspicions', min: 2, max: 2 },
    { measure: 'ownerlessMs', min: 1900, max: 1960 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Five-second leases',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'dropped', nth: 3 },
            say: 'The monitor again declares all three workers dead, possibly by mistake. But each worker’s lease is valid until about 10 s into the run, so the monitor waits before reassigning the tasks.',
          },
          {
            when: { note: 'leaseOver', nth: 1 },
            say: 'W2 could not renew its lease, so it stops working even though it is healthy. The monitor waits slightly longer to allow for clock drift and then reassigns the tasks to the spare.',
          },
          {
            when: 20_001,
            say: 'W3 resumes and checks its lease before doing any work. The lease expired ten seconds ago, so W3 stops.',
          },
        ],
      },
      expect: [
        { check: 'one-owner-per-task', holds: true },
        { measure: 'ownersAtOnce', max: 1 },
        { measure: 'ownerlessMs', min: 4900, max: 5050 },
      ],
      price: { measure: 'ownerlessMs', says: 'A crashed worker’s task waits 5 s for a new owner instead of 2 s.' },
    },
    {
      id: 'patient',
      title: 'No leases, but a ten-second timeout',
      patch: { knobs: { timeoutMs: 10_000 }, stops: null },
      expect: [
        { check: 'one-owner-per-task', holds: false },
        { measure: 'ownersAtOnce', min: 2 },
        { measure: 'ownerlessMs', min: 9900 },
      ],
      price: { measure: 'ownerlessMs' },
    },
    {
      id: 'no-look',
      title: 'Leases, but the paused worker does not check its lease',
      patch: {
        rulesOff: ['look-before-work'],
        stops: [
          {
            when: 20_001,
            say: 'In this run, workers do not check their lease before each unit of work. W3 resumes and continues its task, although its lease has expired and the spare now owns that task.',
          },
        ],
      },
      expect: [
        { check: 'one-owner-per-task', holds: false },
        { measure: 'ownerlessMs', min: 4900 },
      ],
    },
  ],
}
