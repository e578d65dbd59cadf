import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

type Workload = NonNullable<Scenario['workload']>
type Steps = NonNullable<Workload[number]['txn']>

/** Returns a workload in which Ana and then Ben run `steps` in overlapping transactions. */
const overlappingLikes = (...steps: Steps): Workload => [
  { atMs: 1005, client: 'c1', op: 'txn', txn: likeTxn(steps, 3005) },
  { atMs: 1505, client: 'c2', op: 'txn', txn: likeTxn(steps, 4505) },
]

const likeTxn = (steps: Steps, writeAtMs: number): Steps => [
  { do: 'begin' },
  ...steps.map((step) => (step.do === 'write' ? { ...step, atMs: writeAtMs } : step)),
  { do: 'commit' },
]

const read: Steps[number] = { do: 'read', key: 'likes' }
const writeOneMore: Steps[number] = { do: 'write', key: 'likes', value: ['step', 1, '+', 1] }

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I4',
  title: 'Lost updates',
  question:
    'A post has 10 likes. Two people like it at the same time, and both get an OK. How many likes does it have now?',
  sources: [
    {
      title: 'A Critique of ANSI SQL Isolation Levels, SIGMOD 1995 (P4, lost update)',
      author: 'Hal Berenson and others',
      year: 1995,
      url: 'https://arxiv.org/abs/cs/0701157',
    },
    {
      title: 'Hermitage: testing transaction isolation levels (P4)',
      author: 'Martin Kleppmann',
      year: 2014,
      url: 'https://github.com/ept/hermitage',
    },
  ],
  model:
    'Read committed is PostgreSQL’s default isolation level. The snapshot level is what PostgreSQL calls repeatable read. MySQL’s repeatable read behaves differently (see the variant). To make the run easy to follow, a message takes 0.3 s and the clients pause between steps.',
  card: {
    minutes: 6,
    needs: [],
    terms: ['transaction', 'isolation level', 'lost update', 'snapshot isolation', 'rollback', 'lock'],
  },
  protocol: 'transactions',
  knobs: { level: 'read committed', runsAgain: 1, clientTimeoutMs: 20_000, idleMs: 30_000 },
  nodes: [{ id: 'n1', at: [0.5, 0.6], disk: { rows: { likes: 10 } } }],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.24, 0.2] },
    { id: 'c2', name: 'Ben', at: [0.76, 0.2] },
  ],
  network: { delayMs: [300, 300], clientDelayMs: [300, 300] },
  seed: 1,
  endMs: 10_000,
  pace: 800,
  stage: { figure: 'schedule' },
  workload: overlappingLikes(read, writeOneMore),
  script: [],
  stops: [
    {
      when: 3000,
      say: 'Ana and Ben both click “Like” on the same post. Each has started a transaction and read the counter, which is 10. Each will now add 1 to that value, write the result and commit. Both will get an OK.',
      ask: 'What is the counter’s final value?',
      options: [
        { say: '12: transactions prevent conflicts' },
        { say: '11', right: true },
        { say: '10' },
        { say: 'It depends on who commits first' },
      ],
      because:
        'Both read 10, so both write 11, regardless of who commits first. This is a lost update. Under read committed, the database does not check whether a value has changed since the transaction read it.',
      verdictAtMs: 5405,
    },
    {
      when: { note: 'writes', nth: 2 },
      say: 'The counter has been 11 for almost a second, but Ben read it earlier, so he also computes 11. His write will overwrite Ana’s update.',
    },
  ],
  beats: [
    { atMs: 2205, say: 'Ana reads the counter: 10 likes.' },
    { atMs: 2705, say: 'Ben also reads the counter: 10 likes.' },
    { atMs: 3305, say: 'Ana increments the value 10 and writes 11.' },
    { atMs: 3905, say: 'Ana’s write is committed.' },
    { atMs: 4805, say: 'Ben adds 1 to the stale value 10 and also writes 11.' },
    { atMs: 5405, say: 'Ben commits, and his write overwrites Ana’s.' },
    { atMs: 5705, say: 'Both get an OK, but one like is lost.', isBroken: true },
  ],
  stakes: {
    measure: 'total',
    of: 12,
    now: ['both likes are counted', 'one like is not counted', 'neither like is counted'],
  },
  lesson: {
    textbook: 'Lost update',
    principle:
      'If two transactions read a value and then write back a new one, the later write can overwrite the earlier update, unless the database locks the row or detects the conflict.',
    goal: 'Without changing the isolation level, delay one message so that both likes are counted.',
    reached: {
      expect: [
        { measure: 'total', min: 12, missed: 'The post has {came} likes.' },
        { measure: 'commits', min: 2, missed: 'Transactions committed: {came} of 2.' },
      ],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      may: {},
    },
    hint: 'Which value would Ben have to read in order to write 12?',
    because:
      'One transaction now reads the value that the other has written. Only the timing has changed: this isolation level still allows lost updates.',
    solution: [{ atMs: 1605, do: 'hold', from: 'c2', to: 'n1', type: 'statement', nth: 1, forMs: 3000 }],
    notes:
      'Ask what caused the error. The network and the server worked correctly. The cause is the program’s read-modify-write cycle. Then ask for solutions and run the variants. Each has a different cost: repeated work, waiting, or having to express the change in a single statement. Be careful with the answer “use repeatable read”. That level prevents lost updates in PostgreSQL but not in MySQL. Also, a client whose transaction is rolled back must retry the whole transaction, including the read. Just writing 11 again would still lose a like.',
  },
  expect: [
    { measure: 'total', min: 11, max: 11 },
    { measure: 'commits', min: 2, max: 2 },
    { measure: 'aborts', max: 0 },
    { check: 'read-committed', holds: true },
    { check: 'snapshot-isolation', holds: false },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Snapshot isolation: the later transaction is rolled back and retried',
      patch: {
        knobs: { level: 'snapshot' },
        stops: [
          {
            when: { note: 'abortsChanged' },
            say: 'Ben tries to write 11. But the counter changed after he read it, so the database rolls his transaction back.',
          },
          {
            when: { note: 'writes', nth: 2 },
            say: 'Ben has retried his transaction from the beginning. This time he read 11, so he writes 12.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 12, max: 12 },
        { measure: 'aborts', min: 1, max: 1 },
        { check: 'snapshot-isolation', holds: true },
      ],
      price: {
        measure: 'aborts',
        says: 'Ben’s transaction runs twice, so there is 1 rollback, compared with 0 in the original run.',
      },
    },
    {
      id: 'mysql',
      title: 'MySQL’s repeatable read does not help',
      patch: {
        knobs: { level: 'repeatable read' },
        stops: [
          {
            when: { note: 'writes', nth: 2 },
            say: 'In MySQL, this level only guarantees that repeated reads return the same value, so Ben would keep reading 10. It does not stop him from overwriting Ana’s 11 with his own 11.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 11, max: 11 },
        { measure: 'commits', min: 2, max: 2 },
        { check: 'repeatable-read', holds: false },
      ],
    },
    {
      id: 'one-statement',
      title: 'Atomic increment: send “add 1” instead of “set to 11”',
      patch: {
        workload: overlappingLikes({ do: 'write', key: 'likes', value: ['+', 1] }),
        stops: [
          {
            when: { note: 'writes', nth: 2 },
            say: 'Neither client reads the counter first. Each sends “add 1”, and the database increments the current value, from 10 to 11 and then to 12. The isolation level is still read committed.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 12, max: 12 },
        { measure: 'aborts', max: 0 },
        { measure: 'waitMs', max: 0 },
      ],
    },
    {
      id: 'locked',
      title: 'Lock the counter when you read it',
      patch: {
        workload: overlappingLikes({ ...read, value: 'for update' }, writeOneMore),
        stops: [
          {
            when: { note: 'waits' },
            say: 'Ana locked the counter when she read it, because she is going to change it. Ben requests the same lock, so his read has to wait.',
          },
          {
            when: { note: 'goesOn' },
            say: 'Ana has committed. Now Ben reads 11 and will write 12. No transaction was rolled back, but Ben waited 1.5 s.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 12, max: 12 },
        { measure: 'aborts', max: 0 },
        { measure: 'waitMs', min: 1500, max: 1500 },
      ],
      price: { measure: 'waitMs' },
    },
    {
      id: 'not-again',
      title: 'Snapshot isolation without a retry',
      patch: {
        knobs: { level: 'snapshot', runsAgain: 0 },
        stops: [
          {
            when: 5105,
            say: 'Ben’s transaction fails. The counter shows 11, which is correct: Ana’s like is counted, and Ben knows that his is not.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 11, max: 11 },
        { measure: 'commits', min: 1, max: 1 },
        { measure: 'aborts', min: 1, max: 1 },
      ],
    },
  ],
}
