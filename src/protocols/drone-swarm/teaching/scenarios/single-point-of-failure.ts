import type { Scenario } from '#kit'
import type { NoteName } from '../../member.ts'

/** A partition that separates four drones from the command centre and the other two drones. */
const partition: Scenario['script'] = [
  {
    atMs: 5100,
    do: 'partition',
    sides: [
      ['hq', 'd1', 'd6'],
      ['d2', 'd3', 'd4', 'd5'],
    ],
  },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'A1',
  title: 'Single point of failure',
  question: 'Six healthy drones lose their command center. How many are still active two seconds later?',
  sources: [
    { title: 'Battle: Los Angeles (film)', author: 'Jonathan Liebesman', year: 2011 },
    {
      title: 'Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency',
      author: 'Cary Gray and David Cheriton',
      year: 1989,
      url: 'https://doi.org/10.1145/74850.74870',
    },
    {
      title: 'In Search of an Understandable Consensus Algorithm, §5.2',
      author: 'Diego Ongaro and John Ousterhout',
      year: 2014,
      url: 'https://raft.github.io/raft.pdf',
    },
  ],
  model:
    'The command center and the drones that depend on it are taken from a film. We added the two-second lease, the rate of two orders per second and the election.',
  card: {
    minutes: 4,
    needs: [],
    terms: ['single point of failure', 'controller', 'lease', 'leader election', 'majority', 'term'],
  },
  protocol: 'swarm',
  nodes: [
    { id: 'hq', name: 'HQ', at: [0.5, 0.53] },
    { id: 'd1', name: 'D1', at: [0.25, 0.26] },
    { id: 'd2', name: 'D2', at: [0.75, 0.26] },
    { id: 'd3', name: 'D3', at: [0.89, 0.53] },
    { id: 'd4', name: 'D4', at: [0.75, 0.8] },
    { id: 'd5', name: 'D5', at: [0.25, 0.8] },
    { id: 'd6', name: 'D6', at: [0.11, 0.53] },
  ],
  clients: 0,
  network: { delayMs: [10, 10] },
  seed: 1,
  endMs: 14_000,
  pace: 1000,
  script: [{ atMs: 5100, do: 'crash', node: 'hq' }],
  stops: [
    {
      when: 1505,
      say: 'HQ sends an order to each of its six drones twice a second. An order is a lease: a drone follows it for at most two seconds and stops unless a new one arrives.',
    },
    {
      when: 5100,
      say: 'HQ is destroyed. All six drones are undamaged and can still communicate with each other.',
      ask: 'How many drones are still active two seconds later?',
      options: [
        { say: 'All six, because each has its own computer' },
        { say: 'About three, depending on timing' },
        { say: 'None', right: true },
        { say: 'All six, but they are slower' },
      ],
      because:
        'A drone acts only on orders, and every order came from HQ, so HQ is a single point of failure. The last orders arrived at 5.01 s and expired at 7.01 s.',
      verdictAtMs: 7010,
    },
    {
      when: 8300,
      say: 'All six drones are healthy, but they are idle. They keep requesting orders, but there is no controller to respond.',
    },
  ],
  beats: [
    { atMs: 10, say: 'HQ sends an order to its six drones twice a second.' },
    { atMs: 1510, say: 'Each order from HQ is valid for two seconds, so all drones stay active.' },
    { atMs: 5100, say: 'Headquarters (HQ) is destroyed, but all six drones are undamaged.' },
    { atMs: 7010, say: 'The most recent orders expire after two seconds, so all six drones stop.' },
    { atMs: 7862, say: 'The drones keep requesting orders from HQ but get no response.' },
  ],
  stakes: {
    measure: 'idleHealthyDrones',
    now: ['no healthy drone is idle', 'one healthy drone is idle', '{count} healthy drones are idle'],
  },
  lesson: {
    textbook: 'Single point of failure',
    principle: 'If every node depends on one component, the whole system stops when that component fails.',
    goal: 'Make the drones elect a controller. Then kill each controller in turn, and stop as soon as every healthy drone is idle. How many nodes do you have to kill?',
    reached: {
      expect: [
        { measure: 'candidacies', min: 1, missed: 'No drone started an election.' },
        { measure: 'activeDrones', max: 0, missed: 'Drones still active: {came}.' },
        {
          measure: 'idleHealthyDrones',
          min: 3,
          max: 3,
          missed: 'Idle healthy drones: {came}. You killed the wrong number of nodes.',
        },
      ],
      faultKinds: ['crash'],
      settings: { withoutOrders: 'elect' },
      may: {},
    },
    hint: 'A new controller needs votes from a majority of all seven nodes. Crashed nodes count toward the total but cannot vote.',
    because:
      'You kill three drones, so four nodes are down, including HQ. An election needs four of the seven nodes, and only three are left.',
    solution: [
      { atMs: 5, do: 'set', knob: 'withoutOrders', value: 'elect' },
      { atMs: 5100, do: 'crash', node: 'hq' },
      { atMs: 7100, do: 'crash', node: '@leader' },
      { atMs: 8600, do: 'crash', node: '@leader' },
      { atMs: 10_100, do: 'crash', node: '@leader' },
    ],
    notes:
      'Take a vote before you explain anything, and expect many students to say six. They do not need to know the film. Then ask for the single point of failure in their own systems: the only database, the login service, the one person who knows the password. The drones could have continued without orders, and the last variant shows why a designer might not want that. Point out that every guarantee holds while nothing works: a system that does nothing never violates safety.',
  },
  expect: [
    { measure: 'activeDrones', max: 0 },
    { measure: 'idleHealthyDrones', min: 6 },
    { measure: 'activeUntilMs', min: 7010, max: 7010 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The drones elect a new controller',
      patch: {
        knobs: { withoutOrders: 'elect', acks: true },
        stops: [
          {
            when: 5719,
            say: 'HQ is destroyed again. This time, the first drone to time out starts a leader election and requests votes from all other nodes.',
          },
          {
            when: 7100,
            say: 'One drone has won a majority, four of seven votes, and is now the controller. No drone stopped, because the new orders arrived before the old ones expired.',
          },
        ],
      },
      expect: [
        { check: 'one-controller-per-term', holds: true },
        { measure: 'activeDrones', min: 6 },
        { measure: 'longestGapMs', min: 630, max: 1160 },
        { measure: 'longestGapMs', max: 2000, over: { seeds: 200, share: [1, 1] } },
        {
          measure: 'longestGapMs',
          over: {
            seeds: 200,
            mean: [700, 732],
            published: {
              value: 716,
              says: 'the shortest of six timeouts, 600 + 600/7 ms, plus three message delays of 10 ms',
            },
          },
        },
      ],
      price: {
        measure: 'msgsPerSecondCalm',
        says: 'In normal operation, the swarm sends 24 messages per second instead of 12.',
      },
    },
    {
      id: 'cut-off',
      title: 'Leader election while HQ and two drones are disconnected',
      patch: {
        knobs: { withoutOrders: 'elect', acks: true },
        script: partition,
        stops: [
          {
            when: 5822,
            say: 'HQ is running, but a partition leaves it with only two drones. The other four form a majority of the seven nodes and have elected their own controller. For a moment, there are two controllers.',
          },
          {
            when: { note: 'resigns' },
            say: 'Only two drones acknowledge HQ’s orders, which is not a majority. The other side may have elected a new controller, so HQ steps down.',
          },
          {
            when: 8100,
            say: 'The two drones on HQ’s side are healthy, but they stay idle until the partition heals. This prevents the swarm from splitting into two independent groups.',
          },
        ],
      },
      expect: [
        { check: 'one-controller-per-term', holds: true },
        { measure: 'idleHealthyDrones', min: 2, max: 2 },
        { measure: 'ordersFollowedAtOnce', min: 1, max: 1 },
      ],
      price: { words: 'The drones on the minority side of a partition are idle even though they are healthy.' },
    },
    {
      id: 'carry-on',
      title: 'No election: drones without orders act autonomously',
      patch: {
        knobs: { withoutOrders: 'carry on' },
        script: partition,
        stops: [
          {
            when: 7100,
            say: 'No drone stops during the partition. However, two drones follow HQ’s orders while four run their built-in program, so the swarm has split in two.',
          },
        ],
      },
      expect: [
        { measure: 'idleHealthyDrones', max: 0 },
        { measure: 'ordersFollowedAtOnce', min: 2, max: 2 },
      ],
      price: { measure: 'ordersFollowedAtOnce' },
    },
  ],
}
