import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I8',
  title: 'Two-phase locking on three sites',
  question:
    'Three transactions each lock a key on their own site and then need the next site’s key. What can each site see?',
  sources: [
    {
      title: 'The Notions of Consistency and Predicate Locks in a Database System',
      author: 'Kapali Eswaran, Jim Gray, Raymond Lorie and Irving Traiger',
      year: 1976,
    },
    { title: 'Distributed Deadlock Detection', author: 'K. Mani Chandy, Jayadev Misra and Laura Haas', year: 1983 },
  ],
  model:
    'The schedule is w1(x) w2(y) w3(z) w1(y) w2(z) w3(x), with one step every 100 ms, and then each transaction tries to commit. T1 and x are on S1, T2 and y on S2, and T3 and z on S3. A message takes 40 ms. No site crashes, so a commit needs no two-phase commit.',
  card: {
    minutes: 6,
    needs: [],
    terms: [
      'two-phase locking',
      'exclusive lock',
      'home site',
      'wait-for graph',
      'distributed deadlock',
      'edge chasing',
    ],
  },
  protocol: 'locking',
  knobs: { algorithm: 'none', schedule: 'w1(x) w2(y) w3(z) w1(y) w2(z) w3(x)' },
  nodes: 3,
  clients: 0,
  network: { delayMs: [40, 40] },
  seed: 1,
  endMs: 1500,
  pace: 80,
  stage: { figure: 'schedule' },
  script: [],
  stops: [
    {
      when: 320,
      say: 'Each transaction has an exclusive lock on the key of its home site. These sites use strict two-phase locking: a transaction keeps every lock until it commits or aborts.',
    },
    {
      when: 620,
      say: 'T1 waits for T2 on S2, and T2 waits for T3 on S3. Each site records the waits for its own keys in a wait-for graph. Now T3 requests x from S1.',
      ask: 'When T3’s request for x has reached S1, which site has a cycle in its own wait-for graph?',
      options: [
        { say: 'S1, which gets the last request' },
        { say: 'All three sites' },
        { say: 'No site', right: true },
      ],
      because:
        'S1 stores only T3 → T1, S2 only T1 → T2, and S3 only T2 → T3. The cycle exists only in the union of the three graphs, which no site has.',
    },
    {
      when: 920,
      say: 'No transaction can commit, so none releases a lock. This is a distributed deadlock. The sites will wait forever, because to each of them it looks like a long wait.',
    },
  ],
  beats: [
    { atMs: 100, say: 'T1, T2 and T3 each start by locking a key on their own site.' },
    { atMs: 440, say: 'T1 needs y, so it waits for T2 on S2.' },
    { atMs: 540, say: 'T2 needs z, so it waits for T3 on S3.' },
    { atMs: 640, say: 'T3 needs x, so it waits for T1 on S1. Each site has one edge of the cycle.' },
    { atMs: 900, say: 'All three transactions are deadlocked.', isBroken: true },
  ],
  stakes: {
    measure: 'commits',
    of: 3,
    now: ['all three transactions commit', 'one transaction does not commit', '{count} transactions do not commit'],
  },
  lesson: {
    textbook: 'Distributed deadlock',
    principle:
      'Two-phase locking guarantees serializability, but it can deadlock. A deadlock is a cycle in the global wait-for graph, even if no site’s own graph has a cycle.',
    goal: 'End the deadlock by hand, so that two transactions commit. Do not change a setting.',
    reached: {
      expect: [
        { check: 'every-transaction-ends', holds: true, missed: 'A transaction is still waiting.' },
        { measure: 'commits', min: 2, missed: 'Fewer than two transactions committed.' },
      ],
      faultsMax: 0,
      settings: {},
      may: { ask: ['abort'] },
    },
    hint: 'Click a site and abort its transaction. One abort removes two edges of the cycle.',
    because:
      'A deadlock is a cycle in the wait-for graph. An aborted transaction holds no locks and waits for none, so the others can commit.',
    solution: [{ atMs: 1000, do: 'op', node: 'n3', op: 'abort' }],
    notes:
      'Have three students play the sites, and let each see only their own lock table. Ask what they could send to each other to find the cycle. The usual answers are a central detector and edge chasing. The variant with ordered locks avoids the problem, but it needs transactions that know their keys in advance.',
  },
  expect: [
    { check: 'every-transaction-ends', holds: false },
    { check: 'conflict-serializable', holds: true },
    { measure: 'commits', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Edge chasing finds the cycle',
      patch: {
        knobs: { algorithm: 'edge-chasing' },
        stops: [
          {
            when: { note: 'startsProbe', nth: 3 },
            say: 'A blocked transaction now sends a probe to the transaction that it waits for. The probes of T1 and T2 were discarded, because the cycle was not complete yet. This is T3’s probe.',
          },
          {
            when: { note: 'detects' },
            say: 'T3’s probe has followed all three edges and returned, so there is a cycle. The youngest transaction, T3, aborts. T2 and T1 can then commit, and T3 restarts.',
          },
        ],
      },
      expect: [
        { check: 'every-transaction-ends', holds: true },
        { measure: 'commits', min: 3 },
        { measure: 'aborts', min: 1, max: 1 },
        { measure: 'detectionMs', min: 120, max: 120 },
      ],
      price: { measure: 'aborts', says: 'The sites send five probes, and T3 has to abort and repeat its work.' },
    },
    {
      id: 'ordered',
      title: 'Every transaction locks its keys in alphabetical order',
      patch: { knobs: { schedule: 'w1(x) w2(y) w3(x) w1(y) w2(z) w3(z)' } },
      expect: [
        { check: 'every-transaction-ends', holds: true },
        { measure: 'commits', min: 3 },
      ],
    },
  ],
}
