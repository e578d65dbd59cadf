import type { Scenario } from '#kit'
import type { NoteName } from '../../replica.ts'

const sides = [
  ['n1', 'c1'],
  ['n2', 'c2'],
  ['n3', 'c3'],
]

const script: Scenario['script'] = [
  { atMs: 1005, do: 'partition', sides },
  { atMs: 3005, do: 'heal' },
]

const clientServers: [client: string, to: string][] = [
  ['c1', 'n1'],
  ['c2', 'n2'],
  ['c3', 'n3'],
]

/** Each client increments a "likes" counter five times during the partition, and reads it at the end. */
const likes = clientServers.flatMap(([client, to], i) => [
  { atMs: 1105 + 20 * i, every: 300, untilMs: 2600, client, to, op: 'increment', key: 'likes', value: 1 },
  { atMs: 5305 + 20 * i, client, to, op: 'count', key: 'likes' },
])

/** Three clients deposit 100 in total. Two then withdraw 80 each, on different sides of the partition. */
const withdrawals = [
  ...clientServers.map(([client, to], i) => ({
    atMs: 105 + 20 * i,
    client,
    to,
    op: 'increment',
    key: 'balance',
    value: i === 0 ? 40 : 30,
  })),
  { atMs: 1505, client: 'c1', to: 'n1', op: 'decrement', key: 'balance', value: 80 },
  { atMs: 1705, client: 'c2', to: 'n2', op: 'decrement', key: 'balance', value: 80 },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'G8',
  title: 'CRDT counters',
  question:
    'Three replicas are partitioned from each other, and each counts five likes. What is the total after the partition heals?',
  sources: [
    {
      title: 'A comprehensive study of Convergent and Commutative Replicated Data Types, INRIA RR-7506',
      author: 'Marc Shapiro, Nuno Preguiça, Carlos Baquero and Marek Zawirski',
      year: 2011,
      url: 'https://inria.hal.science/inria-00555588',
    },
    {
      title: 'Call me maybe: Riak',
      author: 'Kyle Kingsbury',
      year: 2013,
      url: 'https://aphyr.com/posts/285-call-me-maybe-riak',
    },
    {
      title: 'Extending Eventually Consistent Cloud Databases for Enforcing Numeric Invariants',
      author: 'Valter Balegas and others',
      year: 2015,
      url: 'https://arxiv.org/abs/1503.09052',
    },
  ],
  model:
    'The original Riak test added 2,000 elements to a set. We count likes, which is the simplest case of the same problem. Every 250 ms, each replica sends the updates that its peers have not acknowledged. No disk fails here: with any data type, an update stored on only one replica is lost with that replica’s disk.',
  card: {
    minutes: 10,
    needs: [],
    terms: ['CRDT', 'merge', 'eventual consistency', 'partition', 'availability', 'idempotence'],
  },
  protocol: 'crdt',
  knobs: { gossip: 'delta', gossipMs: 250, limit: 'local', clientTimeoutMs: 500 },
  rulesOff: ['own-entry'],
  nodes: [
    { id: 'n1', at: [0.24, 0.42], upright: [0.16, 0.36] },
    { id: 'n2', at: [0.5, 0.17], upright: [0.5, 0.1] },
    { id: 'n3', at: [0.76, 0.42], upright: [0.84, 0.36] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.24, 0.84], upright: [0.14, 0.9] },
    { id: 'c2', name: 'Ben', at: [0.5, 0.66], upright: [0.5, 0.62] },
    { id: 'c3', name: 'Chi', at: [0.76, 0.84], upright: [0.86, 0.9] },
  ],
  network: {
    delayMs: [10, 10],
    clientDelayMs: [2, 2],
    topology: [['n1', 'n2'], ['n2', 'n3'], ['n1', 'n3'], ...clientServers],
  },
  seed: 1,
  endMs: 6000,
  pace: 250,
  workload: likes,
  script,
  stops: [
    {
      when: 3005,
      say: 'The replicas were partitioned for two seconds. Each acknowledged five likes from its own client, so S1, S2 and S3 all show 5. Now the partition heals. When two replicas merge, both keep the larger number.',
      ask: 'Which value will the three replicas converge on?',
      options: [
        { say: '5', right: true },
        { say: '15' },
        { say: 'None: the conflict must be resolved by hand' },
        { say: 'Between 5 and 15, depending on timing' },
      ],
      because:
        'The maximum of 5 and 5 is 5, and nothing shows that the replicas counted different likes. The replicas could have stayed available without losing any likes. Normally, each replica updates only its own counter entry, but that safety rule is turned off in this run. With the rule on, the total would be 15.',
      verdictAtMs: 5349,
    },
    {
      when: { note: 'overruled', nth: 2 },
      say: 'Two replicas merge, each with its own count of 5. The numbers do not show whether they count the same likes. The merge keeps only one of them, so the other five likes are lost.',
    },
    {
      when: 5405,
      say: 'All three replicas have converged on 5, and ten acknowledged likes are lost. Convergence does not guarantee a correct value.',
    },
  ],
  beats: [
    { atMs: 1005, say: 'A partition separates the replicas, leaving each with one client.' },
    { atMs: 2349, say: 'Each client adds five likes, and all are acknowledged.' },
    { atMs: 3005, say: 'The partition heals, and the replicas can merge their counts.' },
    {
      atMs: 3078,
      say: 'All replicas increment the same counter entry, so merging two counts of 5 gives only 5.',
      isBroken: true,
    },
    { atMs: 5349, say: 'All three replicas converge on 5, so ten likes are lost.' },
  ],
  lesson: {
    textbook: 'CRDT (grow-only counter)',
    principle:
      'A CRDT counter keeps one entry per replica and merges by taking the maximum of each entry, so no increment is lost. Merging alone cannot enforce a limit such as a nonnegative balance.',
    goal: 'Fix the counter by turning on one safety rule. Then make the counter go negative, even though no replica subtracts more than the value that it sees.',
    reached: {
      expect: [
        {
          measure: 'mostCount',
          max: -1,
          missed: 'The highest counter value on any replica is {came}. It must end below zero.',
        },
        { check: 'replicas-converge', holds: true, missed: 'The replicas must converge by the end of the run.' },
      ],
      settings: { 'own-entry': true },
      may: { change: ['heal'], ask: ['decrement'] },
    },
    hint: 'After the partition heals, every replica sees 15. How many replicas can subtract 15 before they receive each other’s updates?',
    because:
      'Each replica checks only its own view, and the merge counts all concurrent decrements. A CRDT converges, but it cannot enforce a lower bound.',
    solution: [
      { atMs: 1, do: 'set', rule: 'own-entry', on: true },
      ...script,
      { atMs: 3905, do: 'op', client: 'c1', to: 'n1', op: 'decrement', key: 'likes', value: 15 },
      { atMs: 3905, do: 'op', client: 'c2', to: 'n2', op: 'decrement', key: 'likes', value: 15 },
    ],
    notes:
      'Click a replica, choose “Show state” and look at its counter. With the safety rule off, it has one entry. With the rule on, it has one entry per replica, and a merge takes the maximum of each. Then compare the variant that adds up incoming values, where one duplicated message gives a total of 20. This CRDT preserves all increments, but other types still discard updates: a last-writer-wins register drops one of two concurrent writes, and an add-wins set overrides a concurrent removal.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'nothing-is-forgotten', holds: false },
    { check: 'replicas-converge', holds: true },
    { measure: 'ackedLost', min: 10, max: 10 },
    { measure: 'leastCount', min: 5, max: 5 },
    { measure: 'mostCount', min: 5, max: 5 },
    { measure: 'ok', min: 18, max: 18 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'One counter entry per replica',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 3005,
            say: 'Again, each replica has counted five likes. This time, each keeps its own count in a separate entry. This is a grow-only counter, a type of conflict-free replicated data type (CRDT).',
          },
          {
            when: { note: 'merged', nth: 3 },
            say: 'Each replica stores three entries, one per replica, and reports their sum. A merge takes the maximum of each entry, so S1 went from 5 to 10 to 15. Merging is idempotent: a duplicated message would change nothing.',
          },
          {
            when: 5405,
            say: 'All three replicas show 15. The cost is three entries instead of one, or six if the counter also supports decrements.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'nothing-is-forgotten', holds: true },
        { check: 'same-effects-same-state', holds: true },
        { check: 'replicas-converge', holds: true },
        { check: 'no-duplicate-effects', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'leastCount', min: 15, max: 15 },
        { measure: 'mostCount', min: 15, max: 15 },
        { measure: 'entriesPerCounter', min: 3, max: 3 },
      ],
      price: { measure: 'entriesPerCounter', says: 'Each replica stores 3 entries for the counter instead of 1.' },
    },
    {
      id: 'twice',
      title: 'Merging by addition, with one duplicated message',
      patch: {
        rulesOff: ['larger-wins'],
        script: [...script, { atMs: 3006, do: 'duplicate', from: 'n1', to: 'n2', type: 'gossip' }],
        stops: [
          {
            when: 3005,
            say: 'A merge normally takes the maximum, but that safety rule is turned off. Each replica sends an increment of five, and the receiver adds it to its count. The network is about to deliver one of these messages twice.',
          },
          {
            when: 5405,
            say: 'S2 has counted S1’s five likes twice, so it shows 20 while the other replicas show 15. They will never converge.',
          },
        ],
      },
      expect: [
        { check: 'no-duplicate-effects', holds: false },
        { check: 'replicas-converge', holds: false },
        { measure: 'leastCount', min: 15, max: 15 },
        { measure: 'mostCount', min: 20, max: 20 },
      ],
    },
    {
      id: 'overdraft',
      title: 'Overdraft: merging counters cannot enforce a balance limit',
      patch: {
        question:
          'An account has a balance of 100. Two partitioned replicas each receive a request to withdraw 80. What is the final balance?',
        rulesOff: [],
        workload: withdrawals,
        stops: [
          {
            when: 1755,
            say: 'S1 and S2 each see a balance of 100 and pay out 80. Both follow the only rule that they can check locally: never pay out more than the local balance.',
          },
          {
            when: { note: 'merged', nth: 10 },
            say: 'The replicas merge their states without losing an update: deposits total 100 and withdrawals total 160. A merge cannot undo an operation that has already completed.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'replicas-converge', holds: true },
        { measure: 'leastCount', min: -60, max: -60 },
        { measure: 'mostCount', min: -60, max: -60 },
        { measure: 'entriesPerCounter', min: 5, max: 5 },
      ],
    },
    {
      id: 'share',
      title: 'Escrow: split the balance in advance',
      patch: {
        question:
          'An account has a balance of 100. Two partitioned replicas each receive a request to withdraw 80. What is the final balance?',
        rulesOff: [],
        knobs: { limit: 'share' },
        workload: withdrawals,
        stops: [
          {
            when: { note: 'refusedLimit' },
            say: 'S1 sees a balance of 100, but it may pay out only the 40 that was deposited at S1. Paying out more would require coordination with the other replicas, so S1 rejects the withdrawal.',
          },
          {
            when: 5405,
            say: 'The balance is still 100, and both withdrawals of 80 failed. No replica allows an overdraft, but the cost is that a withdrawal is rejected even though the total balance would have covered it.',
          },
        ],
      },
      expect: [
        { check: 'replicas-converge', holds: true },
        { measure: 'leastCount', min: 100, max: 100 },
        { measure: 'failed', min: 2, max: 2 },
      ],
      price: { measure: 'failed' },
    },
    {
      id: 'cart',
      title: 'An add-wins set: Ana removes milk while Ben adds it',
      patch: {
        question:
          'During a partition, Ana removes milk from a shared cart while Ben adds milk. Is milk in the cart afterward?',
        rulesOff: [],
        workload: [
          { atMs: 105, client: 'c1', to: 'n1', op: 'add', key: 'cart', value: 'milk' },
          { atMs: 1505, client: 'c1', to: 'n1', op: 'remove', key: 'cart', value: 'milk' },
          { atMs: 1705, client: 'c2', to: 'n2', op: 'add', key: 'cart', value: 'milk' },
          { atMs: 1905, client: 'c3', to: 'n3', op: 'add', key: 'cart', value: 'tea' },
          ...clientServers.map(([client, to], i) => ({
            atMs: 5305 + 20 * i,
            client,
            to,
            op: 'elements',
            key: 'cart',
          })),
        ],
        stops: [
          {
            when: 3005,
            say: 'Ana has removed the milk that she saw in the cart. Concurrently, Ben has added milk again, and Chi has added tea.',
          },
          {
            when: 5405,
            say: 'Every replica has milk and tea. In an observed-remove set, a removal cancels only the adds that it has seen, and Ben’s was not one of them. Each canceled add leaves a tombstone. Otherwise, S3 would bring the old milk back.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'replicas-converge', holds: true },
        { measure: 'tombstones', min: 1, max: 1 },
      ],
    },
  ],
}
