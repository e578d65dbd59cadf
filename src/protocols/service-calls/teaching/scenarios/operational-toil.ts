import type { Scenario, ScenarioNodeSpec, WorkloadOpSpec } from '#kit'

/** The simulated duration of a 40-hour working week. */
const WEEK_MS = 1000
const hoursToMs = (count: number): number => (count / 40) * WEEK_MS
const WEEKS = 45
/** Returns the maintenance workload of a rack: each of its servers needs the operator once a week. */
const maintenance = (rack: number, servers: number, fromWeek: number): WorkloadOpSpec => ({
  // Staggered, so that the racks do not all call at once.
  atMs: fromWeek * WEEK_MS + 1 + 10 * rack,
  every: WEEK_MS / servers,
  untilMs: WEEKS * WEEK_MS,
  node: `r${rack}`,
  op: 'job',
  key: 'care',
})

const positions: readonly [number, number][] = [
  [0.3, 0.16],
  [0.56, 0.12],
  [0.82, 0.16],
  [0.3, 0.74],
  [0.82, 0.74],
]
const racks = positions.map((at, i) => ({ id: `r${i + 1}`, name: `Rack ${i + 1}`, at }))

const nodesWithRepairTime = (minutes: number): readonly ScenarioNodeSpec[] => [
  { id: 'op', name: 'Operator', at: [0.56, 0.44], disk: { workMs: hoursToMs(minutes / 60) } },
  ...racks.map((rack) => ({ ...rack, disk: { asks: [['op']], workMs: 0 } })),
]

export const scenario: Scenario = {
  v: 1,
  id: 'C9',
  title: 'Operational toil',
  question:
    'Maintaining 100 servers takes one operator 33 hours a week. You buy 25 more. How long does a failed server wait for repair?',
  sources: [
    {
      title: 'Site Reliability Engineering, chapter 5: Eliminating Toil',
      author: 'Vivek Rau',
      year: 2016,
      url: 'https://sre.google/sre-book/eliminating-toil/',
    },
    {
      title: 'The History of Pets vs Cattle and How to Use the Analogy Properly',
      author: 'Randy Bias',
      year: 2016,
      url: 'https://cloudscaling.com/blog/cloud-computing/the-history-of-pets-vs-cattle/',
    },
  ],
  model:
    'One second represents a 40-hour workweek. Each server needs 20 minutes of the operator’s time per week, and a repair takes another 20 minutes. All the numbers are illustrative.',
  card: {
    minutes: 6,
    needs: ['queueing-and-pooled-capacity'],
    terms: ['load', 'queue', 'utilisation', 'toil'],
  },
  protocol: 'services',
  knobs: { queueMax: 1000, clientTimeoutMs: WEEK_MS, callTimeoutMs: 10 * WEEK_MS },
  nodes: nodesWithRepairTime(20),
  clients: [{ id: 'c1', name: 'Ana', at: [0.1, 0.44], disk: ['op'] }],
  network: {
    delayMs: [0, 0],
    clientDelayMs: [0, 0],
    topology: [['c1', 'op'], ...racks.map(({ id }): [string, string] => [id, 'op'])],
  },
  seed: 1,
  endMs: WEEKS * WEEK_MS,
  pace: 2500,
  workload: [
    ...[1, 2, 3, 4].map((rack) => maintenance(rack, 25, 0)),
    maintenance(5, 25, 12),
    ...[10, 25, 40].map((week) => ({ atMs: week * WEEK_MS, client: 'c1', op: 'mend', key: 'my server' })),
  ],
  script: [],
  stops: [
    {
      when: 12_500,
      say: 'Each second of this run is one work week. So far, the operator has kept up: when Ana’s server failed, it was repaired within an hour. Now a fifth rack adds 25 servers, and each needs 20 minutes of manual maintenance per week. Such repetitive manual work is called toil.',
      ask: 'Ana’s server fails again in week 40. How long does she wait for the repair?',
      options: [
        { say: 'Less than an hour, as before' },
        { say: 'About 25% longer than before' },
        { say: 'More than a week', right: true },
      ],
      because:
        'With 125 servers at 20 minutes each, manual maintenance takes 42 hours, but the work week has only 40. The backlog grows every week. By week 40, the repair of Ana’s server is queued behind more than a week of work.',
    },
  ],
  beats: [
    { atMs: 5, say: 'Each second represents a 40-hour workweek. Maintaining 100 servers takes 33 hours.' },
    { atMs: 10_005, say: 'Ana’s server fails and is repaired within an hour.' },
    { atMs: 12_005, say: 'A fifth rack is added, raising the operator’s workload to 42 hours a week.' },
    { atMs: 25_548, say: 'In week 25, Ana’s server failed again, and the repair left her waiting for half a week.' },
    { atMs: 41_000, say: 'Ana’s server failed again in week 40. A week later, she is still waiting for the repair.' },
  ],
  stakes: {
    measure: 'unknown',
    now: [
      'Ana never waits more than a week for a repair',
      'Ana waits more than a week for one of the repairs',
      'Ana waits more than a week for each of {count} repairs',
    ],
  },
  lesson: {
    textbook: 'Toil (an overloaded queue)',
    principle:
      'Manual work grows with the number of servers. Once it exceeds the operators’ capacity, the backlog grows without limit.',
    goal: 'Change one setting to halve the mean response time. Do not remove any servers or add any operators.',
    reached: {
      expect: [
        {
          measure: 'answeredAfterMs',
          max: 260,
          missed: 'The mean response time was {came} ms. It must be at most 260 ms.',
        },
      ],
      faultsMax: 0,
      settingsMax: 1,
      settings: { queueMax: null, callTimeoutMs: null },
      may: {},
    },
    hint: 'A queue cannot grow beyond its maximum length.',
    because:
      'A limit on waiting shortens the response time, but adds no capacity. The operators cannot do any more work than before.',
    solution: [{ atMs: 5, do: 'set', knob: 'queueMax', value: 25 }],
    notes:
      'In the “pets versus cattle” analogy, a server is either repaired by hand, like a pet, or simply replaced, like livestock. The analogy is Bill Baker’s. Many people dislike it, so explain what it stands for. Have the class guess first. At 83% utilization, there is no visible problem. The operator’s limit is 120 servers, and 125 is over that limit. A student will probably suggest overtime. Two hours a week would be enough for now, but every six new servers add another two. The exercise shows another option, which is to reject work. The real fix is to eliminate the manual maintenance. A server’s state must then be stored elsewhere, and that store now needs the manual care.',
  },
  expect: [
    { measure: 'answeredAfterMs', min: 515, max: 525 },
    { measure: 'unknown', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Servers are replaced from an image in two minutes',
      patch: {
        nodes: nodesWithRepairTime(2),
        stops: [
          {
            when: 41_000,
            say: 'Servers are no longer repaired by hand. The operator discards a server and starts a new one from an image, which is a stored copy of a working server. That takes two minutes, so one operator could manage 1,000 servers.',
          },
        ],
      },
      expect: [
        { measure: 'answeredAfterMs', max: 1 },
        { measure: 'unknown', max: 0 },
      ],
      price: { words: 'Each replacement erases the server’s disk, so its data must be stored elsewhere.' },
    },
  ],
}
