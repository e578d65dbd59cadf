import type { Scenario } from '#kit'

/** The initial disk of all five servers. Its one log entry holds the three-member configuration. */
const disk = { term: 1, log: [{ term: 1, members: ['S1', 'S2', 'S3'] }] }
const allMembers = 'S1 S2 S3 S4 S5'

const script: Scenario['script'] = [
  { atMs: 400, do: 'timeout', node: 'S3', timer: 'election' },
  {
    atMs: 1000,
    do: 'partition',
    sides: [
      ['S1', 'S2', 'c1'],
      ['S3', 'S4', 'S5', 'c2'],
    ],
  },
  { atMs: 1005, do: 'op', node: 'S3', op: 'reconfigure', value: allMembers },
  { atMs: 1055, do: 'crash', node: 'S3' },
  { atMs: 1065, do: 'restart', node: 'S3' },
  { atMs: 1470, do: 'timeout', node: 'S2', timer: 'election' },
  { atMs: 1470, do: 'timeout', node: 'S3', timer: 'election' },
  { atMs: 2000, do: 'heal' },
  { atMs: 2200, do: 'crash', node: 'S2' },
  { atMs: 2210, do: 'restart', node: 'S2' },
  { atMs: 3000, do: 'op', node: '@leader', op: 'reconfigure', value: allMembers },
]

export const scenario: Scenario = {
  v: 1,
  id: 'F6',
  title: 'Raft: membership change',
  question: 'Each server votes only once per term. Can a term still have two leaders?',
  sources: [
    {
      title: 'Consensus: Bridging Theory and Practice, chapter 4',
      author: 'Diego Ongaro',
      year: 2014,
      url: 'https://github.com/ongardie/dissertation',
    },
    {
      title: 'Bug in single-server membership changes',
      author: 'Diego Ongaro',
      year: 2015,
      url: 'https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E',
    },
  ],
  model:
    'In Ongaro’s thesis, a new server catches up on the log before it can vote. The logs here are so short that a new server can vote immediately. All five servers start with the three-server configuration on disk. Here, the operator specifies the final membership and the leader determines the steps; in the thesis, each step is a separate request.',
  card: {
    minutes: 10,
    needs: ['raft-leader-election'],
    terms: ['membership', 'majority', 'term', 'leader', 'candidate'],
  },
  protocol: 'raft',
  knobs: { electionTimeoutMs: [400, 600], preVote: true, clientTimeoutMs: 300 },
  rulesOff: ['one-at-a-time'],
  nodes: [
    { id: 'S1', at: [0.16, 0.3], disk },
    { id: 'S2', at: [0.26, 0.68], disk },
    { id: 'S3', at: [0.5, 0.14], disk },
    { id: 'S4', at: [0.84, 0.3], disk },
    { id: 'S5', at: [0.74, 0.68], disk },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.42, 0.9] },
    { id: 'c2', name: 'Ben', at: [0.58, 0.9] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  stage: { table: 'open' },
  endMs: 4600,
  pace: 100,
  workload: [
    { atMs: 600, every: 200, untilMs: 3300, client: 'c1', op: 'append', key: 'orders', to: 'S2' },
    { atMs: 700, every: 200, untilMs: 3300, client: 'c2', op: 'append', key: 'orders', to: 'S3' },
  ],
  script,
  stops: [
    {
      when: 1495,
      say: 'The cluster is growing from three servers to five. S3, S4 and S5 have the new member list, or configuration. S1 and S2 are cut off and still have the old one. S2 and S3 are both candidates in term 3.',
      ask: 'Each server votes only once per term. Can term 3 have two leaders?',
      options: [
        { say: 'No, because two majorities always overlap' },
        { say: 'Yes, even if every server votes only once', right: true },
        { say: 'Only if a server votes twice' },
        { say: 'Only with an even number of servers' },
      ],
      because:
        'S2 needs two of the three votes in the old configuration, and S3 needs three of the five in the new one. These majorities need not overlap, so both can win without any server voting twice. This is possible because a safety rule is off in this run, which allowed both new servers to be added at once.',
    },
    {
      when: 1511,
      say: 'S2 is the leader of term 3 with 2 of 3 votes, and S3 is the leader of term 3 with 3 of 5 votes. Both will acknowledge the orders that clients place.',
    },
  ],
  beats: [
    { atMs: 1026, say: 'S3, S4 and S5 have the new five-server configuration.', eye: { nodes: ['S3', 'S4', 'S5'] } },
    { atMs: 1050, say: 'S1 and S2 are cut off, so they keep the old configuration.', eye: { nodes: ['S1', 'S2'] } },
    { atMs: 1060, say: 'S3 crashes and restarts, so there is no leader.' },
    {
      atMs: 1500,
      say: 'S1 votes for S2, giving it a majority of the old configuration.',
      eye: { nodes: ['S1', 'S2'] },
    },
    { atMs: 1510, say: 'S4 and S5 voted for S3, so term 3 has two leaders.', isBroken: true },
    { atMs: 2050, say: 'The partition has healed, but neither leader steps down.', eye: { nodes: ['S2', 'S3'] } },
    { atMs: 2220, say: 'S2 has restarted and now follows S3, so three orders are lost.', isBroken: true },
  ],
  lesson: {
    textbook: 'Membership change, one server at a time',
    principle:
      'A membership change is safe only if old and new majorities cannot decide independently. Adding or removing one server at a time makes them overlap.',
    goal: 'Kill one server so that term 3 has only one leader and no acknowledged order is lost.',
    reached: {
      expect: [
        { check: 'one-leader-per-term', holds: true, missed: 'One term had two leaders.' },
        {
          check: 'acked-writes-survive',
          holds: true,
          missed: 'No acknowledged order may be lost, or still be in doubt when the run ends.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['crash'],
      may: {},
    },
    hint: 'S3 needs three of the five votes. Which servers can vote for it? Act before the new configuration arrives.',
    because:
      'Two leaders in one term need two majorities that do not overlap, one of the old configuration and one of the new. With your crash, at most one forms.',
    solution: [script[0]!, { atMs: 900, do: 'crash', node: 'S4' }, ...script.slice(1)],
    notes:
      'Have the class list all majorities of the three-server and five-server configurations. Three pairs of majorities do not overlap. Going from three to four servers, or from four to five, there is no such pair. Replacing one server with another in a single step is two changes, and two pairs do not overlap. In 2015, Diego Ongaro announced that Huanchen Zhang and Brandon Amos had found a missing rule: a leader must commit an entry from its own term before it changes the configuration. The fixed run follows that rule. Raft’s other method is joint consensus: during the change, a decision needs a majority of both the old and the new configuration.',
  },
  expect: [
    { check: 'one-leader-per-term', holds: false },
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 3, max: 3 },
    { measure: 'entriesWithoutClient', min: 4, max: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'One server at a time',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 1511,
            say: 'S3 was asked to add S4 and S5 and has started with S4 alone. Its configuration has four servers, so it needs three votes, but the only member that it can reach is S4. S2 is the only leader of term 3.',
          },
          {
            when: 3045,
            say: 'The partition has healed, and the operator has repeated the request. S3 added S4, waited for that configuration to be committed, and then added S5. Now all five servers can vote.',
          },
        ],
      },
      expect: [
        { check: 'one-leader-per-term', holds: true },
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'entriesWithoutClient', min: 6, max: 6 },
      ],
      price: {
        measure: 'entriesWithoutClient',
        says: 'Leaders append 6 no-op and configuration entries instead of 4. Each step needs its own configuration entry, and the partition costs one more.',
      },
    },
  ],
}
