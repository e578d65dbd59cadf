import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

type Workload = NonNullable<Scenario['workload']>
type Steps = NonNullable<Workload[number]['txn']>

/** Returns a transaction that runs the steps in `before`, then books a room for `guest` if it looks free. */
const bookingTxn = (guest: string, atMs: number, commitAtMs: number, before: Steps): Steps => [
  { do: 'begin' },
  ...before,
  { do: 'select', value: ['=', 1] },
  { do: 'write', key: guest, value: 1, atMs, if: { step: before.length + 1, max: 0 } },
  { do: 'commit', atMs: commitAtMs },
]

const bothBook = (before: Steps): Workload => [
  { atMs: 1005, client: 'c1', op: 'txn', txn: bookingTxn('ana', 3505, 5505, before) },
  { atMs: 1505, client: 'c2', op: 'txn', txn: bookingTxn('ben', 4005, 6505, before) },
]

const lockTheRoom: Steps = [{ do: 'read', key: 'room', value: 'for update' }]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I3',
  title: 'Phantom reads',
  question: 'Ana finds no booking for a room, so she books it. Can Ben book the same room at the same time?',
  sources: [
    {
      title: 'The Notions of Consistency and Predicate Locks in a Database System, CACM 19(11)',
      author: 'Kapali Eswaran, Jim Gray, Raymond Lorie and Irving Traiger',
      year: 1976,
      url: 'https://doi.org/10.1145/360363.360369',
    },
    {
      title: 'Hermitage: testing transaction isolation levels (G2, PMP)',
      author: 'Martin Kleppmann',
      year: 2014,
      url: 'https://github.com/ept/hermitage',
    },
  ],
  model:
    'The database has a row for the room, and each booking is a row with the value 1. The snapshot level is what PostgreSQL calls repeatable read. At that level, a repeated query sees no new rows, and the double booking is write skew caused by a phantom. MySQL can also lock the gap where a new row would be inserted, but this model has no gap locks.',
  card: {
    minutes: 7,
    needs: [],
    terms: ['transaction', 'phantom', 'snapshot isolation', 'serializable', 'lock'],
  },
  protocol: 'transactions',
  knobs: { level: 'snapshot', clientTimeoutMs: 20_000, idleMs: 30_000 },
  nodes: [{ id: 'n1', at: [0.5, 0.52], disk: { rows: { room: 'room' } } }],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.2, 0.16] },
    { id: 'c2', name: 'Ben', at: [0.8, 0.16] },
  ],
  network: { delayMs: [300, 300], clientDelayMs: [300, 300] },
  seed: 1,
  endMs: 11_000,
  pace: 800,
  stage: { figure: 'schedule' },
  workload: bothBook([]),
  script: [],
  stops: [
    {
      when: 3000,
      say: 'Ana and Ben want the same room. Both have searched for bookings and found none. Each is about to insert a booking.',
      ask: 'Suppose Ana had locked every booking that her search returned. Would that block Ben?',
      options: [
        { say: 'Yes' },
        { say: 'Only until Ana commits' },
        { say: 'No: the locks would not cover his booking', right: true },
        { say: 'No: reads cannot take locks' },
      ],
      because:
        'Ana’s search returned no rows, so there is nothing to lock. Ben inserts a new row that would have matched her search. Such a row is called a phantom.',
    },
    {
      when: 7106,
      say: 'Both transactions have committed, and the room is booked twice. Each booking was a phantom for the other transaction. They never wrote the same row, so the database saw no conflict.',
    },
  ],
  beats: [
    { atMs: 1905, say: 'Ana searches for bookings of the room and finds none.' },
    { atMs: 2405, say: 'Ben also searches and finds none.' },
    { atMs: 4305, say: 'The room looks free, so Ana and Ben each insert a booking.' },
    { atMs: 5805, say: 'Ana’s booking is committed.' },
    { atMs: 6805, say: 'Ben’s write causes no conflict, so his booking is committed too.' },
    { atMs: 7105, say: 'The room is now booked twice.', isBroken: true },
  ],
  stakes: {
    measure: 'total',
    atMost: 1,
    now: ['nobody has booked the room', 'one person has booked the room', '{count} people have booked the same room'],
  },
  lesson: {
    textbook: 'Phantom (causing write skew)',
    principle:
      'Locking the rows that a query returned does not stop another transaction from inserting a new row that matches the query.',
    goal: 'Without changing the isolation level, delay one message so that both transactions commit and the room is booked exactly once.',
    reached: {
      expect: [
        { measure: 'total', min: 1, max: 1, missed: 'Bookings for the room: {came}.' },
        { measure: 'commits', min: 2, missed: 'Transactions committed: {came} of 2.' },
      ],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      may: {},
    },
    hint: 'When would Ben’s search have to run for it to find Ana’s booking?',
    because:
      'One transaction now takes its snapshot after the other has committed, and finds that booking. Snapshot isolation still allows a double booking.',
    solution: [{ atMs: 1605, do: 'hold', from: 'c2', to: 'n1', type: 'statement', nth: 1, forMs: 5000 }],
    notes:
      'Ask for solutions before you show one. “Lock what you read” fails, because the query returned no rows. “Lock the room” is what many booking systems do, and it works if each statement sees the latest committed data. Under snapshot isolation it fails (see the variant): Ben waits for the lock and gets it, but still reads from his old snapshot. If the rule is simple enough, a unique key on room and night prevents the second booking.',
  },
  expect: [
    { measure: 'total', min: 2, max: 2 },
    { measure: 'commits', min: 2, max: 2 },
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
            say: 'Ana commits. The database takes no read locks, but it tracks each transaction’s searches, even those that returned no rows. Each search would have matched the other transaction’s booking.',
          },
          {
            when: 7105,
            say: 'Ben’s transaction fails. If he retries it, he will find that the room is taken.',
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
      id: 'room-locked',
      title: 'Lock the room’s existing row',
      patch: {
        knobs: { level: 'read committed' },
        workload: bothBook(lockTheRoom),
        stops: [
          {
            when: { note: 'waits' },
            say: 'Every booking transaction must first lock the room’s row, which always exists. Ana holds the lock, so Ben waits.',
          },
          {
            when: { note: 'skips' },
            say: 'Ana has committed. Now Ben searches, finds her booking and does not insert his own.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 1, max: 1 },
        { measure: 'aborts', max: 0 },
        { measure: 'waitMs', min: 3000 },
      ],
      price: { measure: 'waitMs' },
    },
    {
      id: 'room-locked-snapshot',
      title: 'The same lock fails under snapshot isolation',
      patch: {
        workload: bothBook(lockTheRoom),
        stops: [
          {
            when: { note: 'commits', nth: 2 },
            say: 'Ben waited for the lock, but then read from the snapshot that was taken before he waited. In that snapshot, the room is still free.',
          },
        ],
      },
      expect: [
        { measure: 'total', min: 2, max: 2 },
        { measure: 'waitMs', min: 3000 },
        { check: 'serializable', holds: false },
      ],
    },
  ],
}
