import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const sellTicket = (client: string, atMs: number, evening: string): NonNullable<Scenario['workload']>[number] => ({
  atMs,
  client,
  op: 'txn',
  txn: [{ do: 'begin' }, { do: 'write', key: evening, value: ['+', 1] }, { do: 'commit' }],
})

const clientPause: Scenario['script'] = [
  { atMs: 2105, do: 'pause', node: 'c1' },
  { atMs: 10_105, do: 'resume', node: 'c1' },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'J7',
  title: 'Interactive transactions',
  question: 'Ana’s laptop goes to sleep in the middle of a transaction. Who has to wait?',
  sources: [
    {
      title: 'Using VoltDB: Designing Stored Procedures to Access the Database',
      author: 'Volt Active Data',
      year: 2024,
      url: 'https://docs.voltdb.com/UsingVoltDB/DesignProc.php',
    },
    {
      title: 'PostgreSQL documentation: idle_in_transaction_session_timeout',
      author: 'The PostgreSQL Global Development Group',
      year: 2024,
      url: 'https://www.postgresql.org/docs/current/runtime-config-client.html',
    },
  ],
  model:
    'The database locks a modified row until the transaction commits, as PostgreSQL and MySQL do. It can also accept a whole transaction in one message. VoltDB accepts transactions only in that form and needs no locks. To make the run easy to follow, each message takes 0.3 s to arrive.',
  card: {
    minutes: 6,
    needs: [],
    terms: ['transaction', 'lock', 'commit', 'stored procedure', 'VoltDB'],
  },
  protocol: 'transactions',
  knobs: { clientTimeoutMs: 30_000, idleMs: 30_000, runsAgain: 1 },
  nodes: [{ id: 'n1', at: [0.5, 0.42], disk: { rows: { friday: 40, sunday: 20 } } }],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.2, 0.2] },
    { id: 'c2', name: 'Ben', at: [0.8, 0.2] },
    { id: 'c3', name: 'Chi', at: [0.8, 0.66] },
    { id: 'c4', name: 'Dana', at: [0.2, 0.66] },
  ],
  network: { delayMs: [300, 300], clientDelayMs: [300, 300] },
  seed: 1,
  endMs: 14_000,
  pace: 900,
  stage: { figure: 'schedule' },
  workload: [
    sellTicket('c1', 1005, 'friday'),
    sellTicket('c2', 2005, 'friday'),
    sellTicket('c3', 3005, 'friday'),
    sellTicket('c4', 4005, 'sunday'),
  ],
  script: clientPause,
  stops: [
    {
      when: 2110,
      say: 'Four people sell tickets using interactive transactions, which send one statement at a time. Ana has updated Friday’s row, so it stays locked until she commits. Now her laptop goes to sleep. Ben and Chi are about to sell tickets for Friday, and Dana for Sunday.',
      ask: 'Who has to wait for Ana’s laptop?',
      options: [
        { say: 'Only Ana' },
        { say: 'Ben and Chi', right: true },
        { say: 'Ben, Chi and Dana' },
        { say: 'Only Ben, because he is first' },
      ],
      because:
        'Ana cannot commit while her laptop is asleep, so Friday’s row stays locked. Ben and Chi need that row, but Dana needs a different one.',
      verdictAtMs: 5505,
    },
    {
      when: { note: 'goesOn' },
      say: 'Ana’s laptop has resumed from sleep, and her commit request has arrived. Ben waited 7.5 s, even though his laptop, the network and the database were working the whole time.',
    },
  ],
  beats: [
    { atMs: 1905, say: 'Ana sells a ticket for Friday, which locks the row.' },
    { atMs: 2105, say: 'Ana’s laptop goes to sleep before she commits.' },
    { atMs: 2905, say: 'Ana holds the lock, so Ben has to wait.' },
    { atMs: 3905, say: 'Chi needs the same row, so she waits too.' },
    { atMs: 5505, say: 'Dana sells a ticket for Sunday without waiting.' },
    { atMs: 10_105, say: 'Ana’s laptop wakes up and sends the commit.' },
    { atMs: 10_405, say: 'The lock is released, and Ben continues.' },
  ],
  stakes: {
    measure: 'waitMs',
    now: ['no transaction has waited for a lock', 'transactions have waited {count} ms for locks'],
  },
  lesson: {
    textbook: 'Locks held across round trips (stored procedures)',
    principle:
      'An interactive transaction holds its locks while it waits for the client, so a slow client blocks every transaction that needs the same locks.',
    goal: 'Delay one message so that no transaction waits for a lock, even though Ana’s laptop still goes to sleep during her transaction. Four transactions must commit.',
    reached: {
      expect: [
        { measure: 'waitMs', max: 0, missed: 'Total lock wait time: {came} ms.' },
        { measure: 'commits', min: 4, missed: 'Transactions committed: {came} of 4.' },
      ],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      may: {},
    },
    hint: 'Ana acquires the lock when she updates the row, not when she begins the transaction.',
    because:
      'A transaction takes a lock when it updates a row, not when it begins. Ana now holds no lock while another transaction needs it.',
    solution: [{ atMs: 1105, do: 'hold', from: 'n1', to: 'c1', type: 'result', nth: 1, forMs: 1000 }, ...clientPause],
    notes:
      'Ask what else can stall a transaction halfway: a program that asks “Are you sure?”, calls another company’s server, or crashes. Then ask for solutions. The first idea is usually a timeout for idle transactions, which shortens the wait but discards Ana’s work (see the variant). PostgreSQL has such a timeout, but it is off by default. If the client sends the whole transaction at once, it cannot stall halfway. The cost is that the application cannot inspect results or ask the user between two statements. Any such logic has to run inside the database.',
  },
  expect: [
    { measure: 'waitMs', min: 14_600, max: 14_600 },
    { measure: 'commits', min: 4, max: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Send the whole transaction in one message',
      patch: {
        knobs: { sentAs: 'whole' },
        stops: [
          {
            when: { note: 'commits' },
            say: 'Ana has sent all her statements at once, much like calling a stored procedure. The database executes them and commits before it responds. No lock is held while a message is in flight.',
          },
          {
            when: 5000,
            say: 'Ana’s laptop is asleep, but Ben, Chi and Dana have sold their tickets without waiting. The laptop never holds a lock, so it does not matter when it goes to sleep.',
          },
        ],
      },
      expect: [
        { measure: 'waitMs', max: 0 },
        { measure: 'commits', min: 4, max: 4 },
      ],
      price: {
        words: 'The application cannot make decisions between statements, so that logic must run inside the database.',
      },
    },
    {
      id: 'limit',
      title: 'Idle transaction timeout of 3 s',
      patch: {
        knobs: { idleMs: 3000 },
        stops: [
          {
            when: { note: 'abortsIdle' },
            say: 'Ana’s transaction has been idle for 3 s, so the database rolls it back, and Ben continues. He waited 2 s instead of 7.5 s.',
          },
          {
            when: { note: 'runsAgain' },
            say: 'Ana’s laptop wakes up and learns that her transaction was rolled back. She retries the sale.',
          },
        ],
      },
      expect: [
        { measure: 'waitMs', min: 3600, max: 3600 },
        { measure: 'aborts', min: 1, max: 1 },
        { measure: 'commits', min: 4, max: 4 },
      ],
      price: {
        measure: 'aborts',
        says: 'Ana’s transaction runs twice, so there is 1 rollback, compared with 0 in the original run.',
      },
    },
  ],
}
