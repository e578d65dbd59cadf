import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const partition: Scenario['script'] = [
  {
    atMs: 1050,
    do: 'partition',
    sides: [
      ['n1', 'n2', 'n3', 'c1'],
      ['n4', 'n5', 'c2'],
    ],
  },
  { atMs: 4050, do: 'heal' },
]

/** Returns a client's periodic requests. Ana uses S1. Ben uses S4, which redirects him if it knows a primary. */
const requests = (client: string, to: string, atMs: number) => ({
  atMs,
  every: 100,
  untilMs: 5000,
  client,
  op: 'write',
  key: client === 'c1' ? 'ana' : 'ben',
  to,
})

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E2',
  title: 'Split brain and majorities',
  question:
    'Two of five servers are cut off from the rest. Both are healthy, and they agree with each other. Should they elect a primary?',
  sources: [
    {
      title: 'In Search of an Understandable Consensus Algorithm, §5.2',
      author: 'Diego Ongaro and John Ousterhout',
      year: 2014,
      url: 'https://raft.github.io/raft.pdf',
    },
    {
      title: 'Replica Set Elections, MongoDB Manual',
      author: 'MongoDB, Inc.',
      year: 2024,
      url: 'https://www.mongodb.com/docs/manual/core/replica-set-elections/',
    },
  ],
  model:
    'With the majority rule off, a server that gets no heartbeat for half a second promotes itself without a vote. With the rule on, each election starts with a pre-vote (MongoDB’s dry run), so that a server that cannot win does not disrupt a healthy primary when it reconnects.',
  card: {
    minutes: 9,
    needs: ['asynchronous-replication'],
    terms: ['leader election', 'majority', 'vote', 'epoch', 'split brain', 'partition', 'quorum'],
  },
  protocol: 'primary-backup',
  knobs: {
    ack: 'async',
    failover: 'automatic',
    detectMs: 500,
    heartbeatMs: 100,
    stepDownMs: 20_000,
    clientTimeoutMs: 300,
  },
  rulesOff: ['majority-to-promote'],
  nodes: [
    { id: 'n1', at: [0.24, 0.26], upright: [0.14, 0.24] },
    { id: 'n2', at: [0.47, 0.17], upright: [0.48, 0.1] },
    { id: 'n3', at: [0.36, 0.6], upright: [0.36, 0.6] },
    { id: 'n4', at: [0.72, 0.3], upright: [0.85, 0.24] },
    { id: 'n5', at: [0.68, 0.74], upright: [0.72, 0.62] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.1, 0.7], upright: [0.08, 0.92] },
    { id: 'c2', name: 'Ben', at: [0.9, 0.62], upright: [0.92, 0.92] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 2,
  endMs: 7000,
  pace: 300,
  workload: [requests('c1', 'n1', 0), requests('c2', 'n4', 50)],
  script: partition,
  stops: [
    {
      when: 1405,
      say: 'S4 and S5 have stopped receiving heartbeats from S1. They cannot tell whether it has crashed or is only unreachable. In this run the majority rule is turned off: after half a second without a heartbeat, a server makes itself the primary of all the servers that it can reach.',
      ask: 'How many servers will accept writes a moment from now?',
      options: [
        { say: 'One: the new primary replaces the old one' },
        { say: 'Two: one on each side', right: true },
        { say: 'None: no server can be sure that it is the primary' },
        { say: 'Three: S1, S4 and S5' },
      ],
      because:
        'S5 times out first and promotes itself, and S4 follows it. S1 remains the primary for its two replicas. Each side then has a primary that acknowledges writes without knowing about the other. This is called split brain.',
    },
    {
      when: { note: 'tookOver' },
      say: 'S5 is now the primary on the two-server side, and S1 is still the primary on the three-server side. Each one acknowledges writes from the clients that can reach it.',
    },
    {
      when: { note: 'rolledBack' },
      say: 'The partition has healed. S5 has the higher term, so its log wins. Thirty of Ana’s acknowledged writes are rolled back.',
    },
  ],
  beats: [
    { atMs: 4, say: 'S1 is the primary in a five-server cluster. Ana and Ben are writing.' },
    { atMs: 1050, say: 'A partition separates S4, S5 and Ben from the others.' },
    { atMs: 1405, say: 'S4 and S5 no longer get heartbeats from S1.', eye: { nodes: ['n4', 'n5'] } },
    { atMs: 1521, say: 'S5 times out and promotes itself. Now there are two primaries.', isBroken: true },
    { atMs: 1666, say: 'Each side has a primary, so Ana and Ben both get OKs.' },
    { atMs: 4050, say: 'The partition heals, and the two primaries can communicate.' },
    { atMs: 4066, say: 'S5 has the higher term, so S1 steps down.' },
    { atMs: 4086, say: 'S5’s log wins, so 30 of Ana’s writes are rolled back.', isBroken: true },
  ],
  lesson: {
    textbook: 'Split brain (majority quorum)',
    principle:
      'If an election needs a majority of all members, reachable or not, at most one side of a partition can elect a primary.',
    goal: 'Turn on the majority rule from the start of the run. Then add one fault that leaves all five servers without a primary for at least two seconds.',
    reached: {
      expect: [
        { measure: 'leaderlessMs', min: 2000, missed: 'There was no primary for {came} ms in total.' },
        { check: 'one-writer-at-once', holds: true, missed: 'Two servers were primary at the same time.' },
      ],
      faultsMax: 1,
      settings: { 'majority-to-promote': true },
      may: {},
    },
    hint: 'An election needs three of the five votes, and the larger side of the partition has exactly three servers.',
    because:
      'An election needs the votes of three of the five servers. While no server gets them, the cluster has no primary: it gives up availability to stay safe.',
    solution: [
      { atMs: 5, do: 'set', rule: 'majority-to-promote', on: true },
      ...partition.slice(0, 1),
      { atMs: 1405, do: 'crash', node: 'n1' },
      ...partition.slice(1),
    ],
    notes:
      'First ask what the two isolated servers should do, and let students argue for an election: the servers are healthy, they agree, and Ben is waiting. Then ask what these two know about the other three. With the majority rule on, they keep requesting votes and never get a third. That is correct behavior, not a bug. If you count only reachable servers, both sides can have a majority. If you count all members, any two majorities share a server, and that server votes only once per term.',
  },
  expect: [
    { check: 'one-writer-at-once', holds: false },
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 30, max: 30 },
    { measure: 'failed', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A new primary needs three of five votes',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 1405,
            say: 'The partition is the same, but now a new primary needs three of the five votes, no matter how many servers are reachable.',
            ask: 'S4 and S5 are healthy and agree with each other. What do they do?',
            options: [
              { say: 'Elect one of the two as primary' },
              { say: 'Keep requesting votes but never win an election', right: true },
              { say: 'Wait without sending anything' },
              { say: 'Serve reads and writes without a primary' },
            ],
            because:
              'Each can get at most two votes, its own and the other’s, but needs three. The remaining servers are on the other side of the partition, which already has a primary.',
          },
          {
            when: { note: 'soundsOut', nth: 2 },
            say: 'The next election attempt also gets at most two of the five votes. Ben’s writes time out or are rejected, but none is incorrectly acknowledged.',
          },
          {
            when: 4105,
            say: 'The partition has healed, and there is nothing to roll back. Neither S4 nor S5 was ever the primary, so their logs only need to catch up.',
          },
        ],
      },
      expect: [
        { check: 'one-writer-at-once', holds: true },
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { measure: 'availability', says: '29 of Ben’s 50 writes are rejected, compared with none before.' },
    },
    {
      id: 'three-down',
      title: 'Three of five servers crash',
      patch: {
        rulesOff: [],
        script: [
          { atMs: 1055, do: 'crash', node: 'n1' },
          { atMs: 1155, do: 'crash', node: 'n2' },
          { atMs: 1255, do: 'crash', node: 'n3' },
        ],
        stops: [
          {
            when: 2505,
            say: 'S4 and S5 are healthy and have all the data. But two of five is not a majority, so no write can succeed until a third server restarts.',
          },
        ],
      },
      expect: [
        { check: 'one-writer-at-once', holds: true },
        { measure: 'ok', max: 22 },
        { measure: 'leaderlessMs', min: 5900 },
      ],
    },
    {
      id: 'master-dies',
      title: 'Only the primary crashes',
      patch: {
        rulesOff: [],
        workload: [requests('c1', 'n3', 0), requests('c2', 'n4', 50)],
        script: [{ atMs: 1055, do: 'crash', node: 'n1' }],
        stops: [
          {
            when: { note: 'elected' },
            say: 'Four of the five servers remain, and three votes are enough to elect a new primary. The service had no primary for about half a second.',
          },
        ],
      },
      expect: [
        { check: 'one-writer-at-once', holds: true },
        { measure: 'leaderlessMs', min: 450, max: 700, over: { seeds: 100, share: [0.95, 1] } },
      ],
    },
  ],
}
