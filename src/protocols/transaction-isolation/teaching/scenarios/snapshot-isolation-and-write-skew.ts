import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

type Workload = NonNullable<Scenario['workload']>
type Steps = NonNullable<Workload[number]['txn']>

/** Two on-call doctors each run their given steps, then go off call if they see that both are still on call. */
const bothSignOff = (ana: Steps, ben: Steps): Workload => [
  { atMs: 1005, client: 'c1', op: 'txn', txn: signOffTxn('ana', ana, 4005, 7005) },
  { atMs: 1505, client: 'c2', op: 'txn', txn: signOffTxn('ben', ben, 4505, 8005) },
]

const signOffTxn = (doctor: string, before: Steps, atMs: number, commitAtMs: number): Steps => [
  ...before,
  { do: 'select', value: ['=', 1] },
  { do: 'write', key: doctor, value: 0, atMs, if: { step: before.length, min: 2 } },
  { do: 'commit', atMs: commitAtMs },
]

const begin: Steps = [{ do: 'begin' }]
const lockBoth: Steps = ['ana', 'ben'].map((key) => ({ do: 'read', key, value: 'for update' }))

/** Two doctors each try to go off call, after locking both doctors' rows with `FOR UPDATE` reads. */
const bothLock: Workload = [
  {
    atMs: 1005,
    client: 'c1',
    op: 'txn',
    txn: [
      ...begin,
      ...lockBoth,
      { do: 'write', key: 'ana', value: 0, atMs: 4005, if: { step: 2, min: 1 } },
      { do: 'commit', atMs: 7005 },
    ],
  },
  {
    atMs: 1505,
    client: 'c2',
    op: 'txn',
    txn: [
      ...begin,
      ...lockBoth,
      { do: 'write', key: 'ben', value: 0, atMs: 4505, if: { step: 1, min: 1 } },
      { do: 'commit', atMs: 8005 },
    ],
  },
]

const lockRota: Steps = [...begin, { do: 'read', key: 'rota', value: 'for update' }]
const changeRota = (by: string): Steps => [...begin, { do: 'write', key: 'rota', value: by }]

const nodesWithRota: Scenario['nodes'] = [
  { id: 'n1', at: [0.5, 0.52], disk: { rows: { ana: 1, ben: 1, rota: 'rota' } } },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I5',
  title: 'Snapshot isolation and write skew',
  question:
    'Two doctors each check that both are on call and then go off call. Can the hospital end up with no doctor on call?',
  sources: [
    {
      title: 'Serializable Isolation for Snapshot Databases',
      author: 'Michael J. Cahill, Uwe Röhm, Alan D. Fekete',
      year: 2008,
    },
    {
      title: 'Hermitage: testing transaction isolation levels (G2-item)',
      author: 'Martin Kleppmann',
      year: 2014,
      url: 'https://github.com/ept/hermitage',
    },
    {
      title: 'Serializable Snapshot Isolation in PostgreSQL',
      author: 'Dan R. K. Ports, Kevin Grittner',
      year: 2012,
      url: 'https://arxiv.org/abs/1208.4179',
    },
  ],
  model:
    'The database runs on one server and keeps multiple versions of each row. At each isolation level, it behaves like a real database in the Hermitage tests. The snapshot level is what PostgreSQL calls repeatable read. The SQL standard uses that name for a different level, and neither level is stronger: snapshot isolation allows write skew, and the standard’s repeatable read allows phantoms. Each doctor has a row, in which 1 means on call and 0 means off call. To make the run easy to follow, a message takes 0.3 s and the doctors pause between steps.',
  card: {
    minutes: 10,
    needs: [],
    terms: [
      'transaction',
      'isolation level',
      'write skew',
      'snapshot isolation',
      'serializable',
      'serializable snapshot isolation',
      'lock',
      'rollback',
    ],
  },
  protocol: 'transactions',
  knobs: { level: 'snapshot', clientTimeoutMs: 20_000, idleMs: 30_000 },
  nodes: [{ id: 'n1', at: [0.5, 0.52], disk: { rows: { ana: 1, ben: 1 } } }],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.2, 0.16] },
    { id: 'c2', name: 'Ben', at: [0.8, 0.16] },
  ],
  network: { delayMs: [300, 300], clientDelayMs: [300, 300] },
  seed: 5,
  endMs: 12_000,
  pace: 1000,
  stage: { figure: 'schedule' },
  workload: bothSignOff(begin, begin),
  script: [],
  stops: [
    {
      when: 3205,
      say: 'Ana and Ben are on call, and at least one of them must stay on call. Both are tired. Each starts a transaction, which reads from a snapshot of the database. Each snapshot shows two doctors on call.',
    },
    {
      when: 5205,
      say: 'A doctor may go off call if two are on call, so both have done so. Ana changed only her row and Ben only his, so their writes do not conflict. Neither has committed yet.',
    },
    {
      when: 8205,
      say: 'Ana has committed, and Ben’s commit request is in flight. Under snapshot isolation, S1 checks only whether another transaction has changed a row that Ben writes.',
      ask: 'Each transaction checks the on-call rule, changes only its own row and commits. Can the rule be violated?',
      options: [
        { say: 'No: each transaction checked the on-call rule' },
        { say: 'Yes', right: true },
        { say: 'Only if a server fails' },
        { say: 'Only without transactions' },
      ],
      because:
        'Ben based his decision on a snapshot in which Ana was on call. S1 finds no conflict, because no other transaction changed Ben’s row. Ana changed a row that Ben only read. This anomaly is called write skew.',
    },
    {
      when: 8705,
      say: 'Both transactions have committed, and no doctor is on call. Write skew can occur even if no row is overwritten and no server fails. It could not have happened if either transaction had started after the other committed.',
    },
  ],
  beats: [
    { atMs: 2405, say: 'Ana and Ben each see two doctors on call.' },
    { atMs: 4305, say: 'Ana sees that Ben is on call, so she goes off call.' },
    { atMs: 4805, say: 'Ben’s snapshot shows Ana on call, so he goes off call too.' },
    { atMs: 7305, say: 'S1 finds no conflict, so Ana’s change is committed.' },
    { atMs: 8005, say: 'Now Ben tries to commit.' },
    { atMs: 8305, say: 'Ben’s write causes no conflict, so it is committed too.' },
    {
      atMs: 8605,
      say: 'Each doctor assumed that the other would stay on call, so now neither is on call.',
      isBroken: true,
    },
  ],
  stakes: {
    measure: 'total',
    atLeast: 1,
    now: ['nobody is on call', 'one doctor is on call', '{count} doctors are on call'],
  },
  lesson: {
    textbook: 'Write skew (snapshot isolation)',
    principle:
      'Under snapshot isolation, two transactions that read the same rows but write different ones can each preserve an invariant and still violate it together.',
    goal: 'Without changing the isolation level, add one fault so that both transactions commit and a doctor is still on call at the end.',
    reached: {
      expect: [
        { measure: 'total', min: 1, missed: 'No doctor is on call.' },
        { measure: 'commits', min: 2, missed: 'Transactions committed: {came} of 2.' },
      ],
      faultsMax: 1,
      may: {},
    },
    hint: 'A transaction’s snapshot is taken at its first read. When would Ben have to read in order to see that Ana is no longer on call?',
    because:
      'One transaction takes its snapshot after the other has committed, so it sees that only one doctor is left. Write skew needs concurrent transactions.',
    solution: [{ atMs: 1605, do: 'hold', from: 'c2', to: 'n1', type: 'statement', nth: 1, forMs: 6000 }],
    notes:
      'First ask what each doctor did wrong. Each transaction is correct on its own. Two such transactions can be interleaved in twenty ways, and eighteen of them leave no doctor on call. Only the two serial orders are safe. Then discuss the solutions and their costs: serializable isolation rolls one transaction back, and locking the rows that are read makes one transaction wait. Making both transactions lock an extra row looks like a solution but is not (see the variant), because the second transaction waits and then continues with its old snapshot. The extra row must be updated, not just locked.',
  },
  expect: [
    { measure: 'total', min: 0, max: 0 },
    { measure: 'commits', min: 2, max: 2 },
    { measure: 'aborts', max: 0 },
    { check: 'snapshot-isolation', holds: true },
    { check: 'serializable', holds: false },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Serializable: one transaction is rolled back',
      patch: {
        knobs: { level: 'serializable' },
        stops: [
          {
            when: { note: 'dooms' },
            say: 'Ana commits. S1 has tracked what each transaction read. In either serial order, the second doctor would have seen only one doctor on call. So Ben’s transaction must not commit.',
          },
          {
            when: { note: 'abortsPivot' },
            say: 'Ben tries to commit, but his transaction is rolled back. His work is wasted, and he has to retry.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 1, max: 1 },
        { measure: 'aborts', min: 1, max: 1 },
        { check: 'serializable', holds: true },
      ],
      price: {
        measure: 'aborts',
        says: 'Ben’s transaction is rolled back, so 1 transaction fails, compared with 0 in the original run.',
      },
    },
    {
      id: 'locks',
      title: 'Lock the rows that are read: one transaction waits',
      patch: {
        knobs: { level: 'read committed' },
        workload: bothLock,
        stops: [
          {
            when: { note: 'waits' },
            say: 'Both transactions lock the rows that they read. Ana got the locks first, so Ben’s read has to wait.',
          },
          {
            when: { note: 'skips' },
            say: 'Ana has committed. Now Ben sees that she is no longer on call, so he stays on call. No transaction was rolled back, but Ben waited five seconds.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 1, max: 1 },
        { measure: 'aborts', max: 0 },
        { measure: 'waitMs', min: 1000 },
        { check: 'serializable', holds: true },
      ],
      price: { measure: 'waitMs' },
    },
    {
      id: 'dead-holder',
      title: 'Ana’s computer crashes while she holds the locks',
      patch: {
        knobs: { level: 'read committed', idleMs: 10_000 },
        endMs: 18_000,
        workload: bothLock,
        script: [{ atMs: 3005, do: 'crash', node: 'c1' }],
        stops: [
          {
            when: 5205,
            say: 'Ana’s computer has crashed, but S1 cannot know that. S1 keeps her locks, so Ben waits.',
          },
          {
            when: { note: 'abortsIdle' },
            say: 'Ana’s transaction has been idle for ten seconds, so S1 rolls it back. Only now can Ben continue. Ana is still on call, so Ben may go off call.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 1, max: 1 },
        { measure: 'aborts', min: 1, max: 1 },
        { measure: 'waitMs', min: 10_000 },
        { check: 'serializable', holds: true },
      ],
    },
    {
      id: 'again',
      title: 'Serializable, with a retry',
      patch: {
        knobs: { level: 'serializable', runsAgain: 1 },
        stops: [
          {
            when: { note: 'runsAgain' },
            say: 'Ben’s transaction was rolled back, so he retries it with a new snapshot.',
          },
          {
            when: { note: 'skips' },
            say: 'This time Ben sees that he is the only doctor on call, so he stays. An application that uses serializable transactions must be prepared to retry them.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 1, max: 1 },
        { measure: 'aborts', min: 1, max: 1 },
        { measure: 'commits', min: 2, max: 2 },
        { check: 'serializable', holds: true },
      ],
    },
    {
      id: 'guard-locked',
      title: 'Locking a guard row does not help',
      patch: {
        nodes: nodesWithRota,
        workload: bothSignOff(lockRota, lockRota),
        stops: [
          {
            when: { note: 'waits' },
            say: 'Both transactions must first lock a third row, “rota” (the duty roster). Ana holds the lock, so Ben waits. The transactions appear to run serially.',
          },
          {
            when: { note: 'commits', nth: 2 },
            say: 'Ben’s snapshot was taken before he waited for the lock, and the locked row was never updated. He therefore continued with his old snapshot, and now no doctor is on call.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 0, max: 0 },
        { measure: 'waitMs', min: 1000 },
        { check: 'serializable', holds: false },
      ],
    },
    {
      id: 'guard-changed',
      title: 'Updating a guard row prevents write skew',
      patch: {
        nodes: nodesWithRota,
        workload: bothSignOff(changeRota('Ana'), changeRota('Ben')),
        stops: [
          {
            when: { note: 'abortsChanged' },
            say: 'Now both transactions update the guard row, “rota”. Ben waited until Ana committed. The row has changed since his snapshot, so his transaction is rolled back.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 1, max: 1 },
        { measure: 'aborts', min: 1, max: 1 },
        { check: 'serializable', holds: true },
      ],
    },
    {
      id: 'one-alone',
      title: 'Only Ana’s transaction is serializable',
      patch: {
        workload: bothSignOff([{ do: 'begin', value: 'serializable' }], begin),
        stops: [
          {
            when: { note: 'commits', nth: 2 },
            say: 'Ana requested serializable isolation but Ben did not, so S1 does not track his reads. Serializability is guaranteed only if all transactions use that level.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 0, max: 0 },
        { check: 'serializable', holds: false },
      ],
    },
  ],
}
