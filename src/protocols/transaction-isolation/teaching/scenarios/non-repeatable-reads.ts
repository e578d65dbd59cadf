import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

type Workload = NonNullable<Scenario['workload']>
type Steps = NonNullable<Workload[number]['txn']>

/** Two transactions: Ana reads the balances `safe`, `till` and `safe`, while Ben moves 2 from `till` to `safe`. */
const auditAndMove = (readOptions: Pick<Steps[number], 'value'> = {}): Workload => [
  {
    atMs: 1005,
    client: 'c1',
    op: 'txn',
    txn: [
      { do: 'begin' },
      { do: 'read', key: 'safe', ...readOptions },
      { do: 'read', key: 'till', ...readOptions, atMs: 4505 },
      { do: 'read', key: 'safe', ...readOptions },
      { do: 'commit' },
    ],
  },
  {
    atMs: 2005,
    client: 'c2',
    op: 'txn',
    txn: [
      { do: 'begin' },
      { do: 'write', key: 'till', value: ['+', -2] },
      { do: 'write', key: 'safe', value: ['+', 2] },
      { do: 'commit' },
    ],
  },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I2',
  title: 'Non-repeatable reads',
  question: 'A shop always has 30 coins. Ana counts them while Ben moves two of them. What total does she get?',
  sources: [
    {
      title: 'A Critique of ANSI SQL Isolation Levels, SIGMOD 1995 (P2 and A5A, read skew)',
      author: 'Hal Berenson and others',
      year: 1995,
      url: 'https://arxiv.org/abs/cs/0701157',
    },
    {
      title: 'Hermitage: testing transaction isolation levels (G-single)',
      author: 'Martin Kleppmann',
      year: 2014,
      url: 'https://github.com/ept/hermitage',
    },
  ],
  model:
    'Read committed is PostgreSQL’s default isolation level. MySQL’s default is one level higher, repeatable read (see the variant). The snapshot level is what PostgreSQL calls repeatable read. To make the run easy to follow, a message takes 0.3 s and Ana counts slowly.',
  card: {
    minutes: 6,
    needs: [],
    terms: [
      'transaction',
      'isolation level',
      'non-repeatable read',
      'snapshot isolation',
      'lock',
      'deadlock',
      'two-phase locking',
    ],
  },
  protocol: 'transactions',
  knobs: { level: 'read committed', runsAgain: 1, clientTimeoutMs: 20_000, idleMs: 30_000 },
  nodes: [{ id: 'n1', at: [0.3, 0.42], disk: { rows: { safe: 10, till: 20 } } }],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.74, 0.16] },
    { id: 'c2', name: 'Ben', at: [0.74, 0.7] },
  ],
  network: { delayMs: [300, 300], clientDelayMs: [300, 300] },
  seed: 1,
  endMs: 9000,
  pace: 700,
  stage: { figure: 'schedule' },
  workload: auditAndMove(),
  script: [],
  stops: [
    {
      when: 4500,
      say: 'Ana is auditing the shop and has counted 10 coins in the safe. Since then, Ben has moved 2 coins from the till to the safe in one transaction, which has committed. Now Ana counts the till.',
      ask: 'What do Ana’s two counts add up to?',
      options: [
        { say: '30' },
        { say: '28', right: true },
        { say: 'She gets an error' },
        { say: 'She has to wait for Ben' },
      ],
      because:
        'Ana read 10 before Ben’s transaction and 18 after it. Each value was correct when she read it, but the two coins moved from the till to the safe, which she had already counted. This anomaly is called read skew.',
      verdictAtMs: 6305,
    },
    {
      when: { note: 'commits', nth: 2 },
      say: 'To double-check, Ana has read the safe again and found 12 instead of 10. Two reads of the same row in one transaction returned different values. This is a non-repeatable read.',
    },
  ],
  beats: [
    { atMs: 2205, say: 'Ana counts 10 coins in the safe.' },
    { atMs: 2905, say: 'Ben takes 2 of the 20 coins from the till.' },
    { atMs: 3505, say: 'Ben puts the 2 coins into the safe.' },
    { atMs: 4105, say: 'Ben commits. The safe has 12 coins and the till has 18.' },
    { atMs: 5105, say: 'Ana now counts 18 coins in the till.' },
    { atMs: 5705, say: 'Ana checks the safe again and finds 12 coins.' },
    {
      atMs: 6305,
      say: 'Ana counted 10 coins in the safe and 18 in the till, so her total is 2 coins too low.',
      isBroken: true,
    },
  ],
  stakes: {
    measure: 'seenTotal',
    of: 30,
    now: ['the audit finds all the coins', 'the audit total is one coin short', 'the audit is {count} coins short'],
  },
  lesson: {
    textbook: 'Non-repeatable read (read skew)',
    principle:
      'Under read committed, a transaction can read rows at different times, so the total can be wrong even though each value was correct when it was read.',
    goal: 'Without changing the isolation level, delay one message so that both transactions commit and the audit finds 30 coins.',
    reached: {
      expect: [
        {
          measure: 'seenTotal',
          nothing: 'Ana’s audit did not finish.',
          min: 30,
          max: 30,
          missed: 'Ana’s audit reports a total of {came} coins.',
        },
        { measure: 'commits', min: 2, missed: 'Transactions committed: {came} of 2.' },
      ],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      may: {},
    },
    hint: 'Ana must read both rows before Ben commits, or both rows after he commits.',
    because:
      'Ben’s commit no longer falls between Ana’s two reads. Only the timing has changed: read committed still allows this anomaly.',
    solution: [{ atMs: 1505, do: 'hold', from: 'c1', to: 'n1', type: 'statement', nth: 1, forMs: 3000 }],
    notes:
      'Ask which of Ana’s numbers is wrong. Neither is. Ask what else reads data in several steps: a report, a backup that copies one table at a time, or a page that loads piece by piece. The solution is to read everything from one snapshot, even if the snapshot is out of date. Then ask what that costs. Old versions must be kept until the last reader finishes, so a report that runs for hours keeps hours of old versions. Holding a lock on every row that was read until the commit (strict two-phase locking) also works, but here it first causes a deadlock (see the variant).',
  },
  expect: [
    { measure: 'seenTotal', min: 28, max: 28 },
    { measure: 'total', min: 30, max: 30 },
    { check: 'read-committed', holds: true },
    { check: 'repeatable-read', holds: false },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Snapshot isolation: the audit reads one snapshot',
      patch: {
        knobs: { level: 'snapshot' },
        stops: [
          {
            when: { note: 'looks', nth: 4 },
            say: 'Ben has committed, and the till has 18 coins. But Ana still sees 20, because her snapshot was taken at her first read. She counts 10 coins in the safe and 20 in the till, for a total of 30.',
          },
        ],
      },
      expect: [
        { measure: 'seenTotal', min: 30, max: 30 },
        { measure: 'waitMs', max: 0 },
        { check: 'repeatable-read', holds: true },
      ],
      price: { words: 'Until the audit finishes, the database keeps 4 row versions instead of 2.' },
    },
    {
      id: 'mysql',
      title: 'MySQL’s repeatable read also works',
      patch: {
        knobs: { level: 'repeatable read' },
        stops: [
          {
            when: { note: 'looks', nth: 4 },
            say: 'Repeatable read is MySQL’s default level. Ana reads 20, the value at the time of her first read. For read-only transactions, this level is as good as snapshot isolation.',
          },
        ],
      },
      expect: [
        { measure: 'seenTotal', min: 30, max: 30 },
        { check: 'repeatable-read', holds: true },
      ],
    },
    {
      id: 'locked',
      title: 'Lock the rows that the audit reads',
      patch: {
        workload: auditAndMove({ value: 'for update' }),
        stops: [
          {
            when: { note: 'waits' },
            say: 'Ana locks each row that she reads, so no other transaction can change it. Ben has subtracted 2 coins from the till’s row and is now waiting for the lock on the safe’s row.',
          },
          {
            when: { note: 'abortsDeadlock' },
            say: 'Ana needs the lock on the till, which Ben holds, and Ben needs the lock on the safe, which Ana holds. This is a deadlock, so the database rolls back Ana’s audit. Her retry will read 12 and 18.',
          },
        ],
      },
      expect: [
        { measure: 'seenTotal', min: 30, max: 30 },
        { measure: 'aborts', min: 1, max: 1 },
        { measure: 'waitMs', min: 1300, max: 1300 },
      ],
      price: { measure: 'waitMs' },
    },
  ],
}
