import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I1',
  title: 'Dirty reads',
  question:
    'A transaction records a payment and then rolls back. The shop reads the payment status before the rollback. What does it see?',
  sources: [
    {
      title: 'A Critique of ANSI SQL Isolation Levels, SIGMOD 1995',
      author: 'Hal Berenson and others',
      year: 1995,
      url: 'https://arxiv.org/abs/cs/0701157',
    },
    {
      title: 'Hermitage: testing transaction isolation levels (G1a)',
      author: 'Martin Kleppmann',
      year: 2014,
      url: 'https://github.com/ept/hermitage',
    },
  ],
  model:
    'Read uncommitted behaves as it does in MySQL. PostgreSQL never allows dirty reads, even at that isolation level. To make the run easy to follow, a message takes 0.3 s.',
  card: {
    minutes: 5,
    needs: [],
    terms: ['transaction', 'isolation level', 'dirty read', 'commit', 'rollback'],
  },
  protocol: 'transactions',
  knobs: { level: 'read uncommitted', clientTimeoutMs: 20_000, idleMs: 30_000 },
  nodes: [{ id: 'n1', at: [0.5, 0.26], disk: { rows: { paid: 0, shipped: 0 } } }],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.2, 0.72] },
    { id: 'c2', name: 'Shop', at: [0.8, 0.72] },
  ],
  network: { delayMs: [300, 300], clientDelayMs: [300, 300] },
  seed: 1,
  endMs: 9000,
  pace: 700,
  stage: { figure: 'schedule' },
  workload: [
    {
      atMs: 1005,
      client: 'c1',
      op: 'txn',
      txn: [{ do: 'begin' }, { do: 'write', key: 'paid', value: 100 }, { do: 'abort', atMs: 4005 }],
    },
    {
      atMs: 2005,
      client: 'c2',
      op: 'txn',
      txn: [
        { do: 'begin' },
        { do: 'read', key: 'paid' },
        { do: 'write', key: 'shipped', value: 1, if: { step: 1, min: 100 } },
        { do: 'commit' },
      ],
    },
  ],
  script: [],
  stops: [
    {
      when: 2800,
      say: 'Ana’s payment of 100 is written but not committed. Her card is about to be declined, and the payment will be rolled back. Right now, the shop is checking whether she has paid. The isolation level is read uncommitted.',
      ask: 'What payment status does the shop read?',
      options: [
        { say: 'Not paid' },
        { say: 'Paid', right: true },
        { say: 'An error' },
        { say: 'No result yet: it has to wait' },
      ],
      because:
        'Under read uncommitted, a read returns the row’s latest value, even if that value is not committed. This is a dirty read. The uncommitted payment stays in the row for another second and a half.',
      verdictAtMs: 2905,
    },
    {
      when: { note: 'rollsBack' },
      say: 'The rollback undoes the payment, but it cannot undo the shipment. The shop has already acted on its dirty read and committed.',
    },
  ],
  beats: [
    { atMs: 1905, say: 'Ana’s payment of 100 is written but not committed.' },
    { atMs: 2905, say: 'The shop checks the payment and reads 100.' },
    { atMs: 4105, say: 'The shop ships the package.' },
    { atMs: 4305, say: 'Ana’s card is declined, and the payment is rolled back.' },
    { atMs: 4905, say: 'The package has shipped, but Ana has not paid for it.' },
  ],
  lesson: {
    textbook: 'Dirty read (read uncommitted)',
    principle: 'A dirty read returns uncommitted data, which may still be rolled back.',
    goal: 'Without changing the isolation level, delay one message so that the shop does not ship a package that has not been paid for. Both transactions must still finish.',
    reached: {
      expect: [
        { measure: 'total', max: 0, missed: 'The package was shipped without payment.' },
        { measure: 'ok', min: 1, missed: 'The shop got no response.' },
        { measure: 'failed', by: 'c1', min: 1, missed: 'Ana’s transaction did not finish.' },
      ],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      may: {},
    },
    hint: 'The row contains the uncommitted payment for about two seconds. The shop could read the row before or after that interval.',
    because:
      'The shop no longer reads the row while it holds the uncommitted payment. Only the timing has changed: this isolation level still allows dirty reads.',
    solution: [{ atMs: 1505, do: 'hold', from: 'c2', to: 'n1', type: 'statement', nth: 1, forMs: 3000 }],
    notes:
      'No guarantee of this isolation level is violated, because read uncommitted allows dirty reads. Ask who would choose this level and why it exists: it was the cheap option when reads had to wait for locks. The fix causes no waiting here, because the database keeps the committed version next to the new one. Then ask how you would roll back a package, an email or a printed ticket. No isolation level can do that, so an external side effect must wait until the data it depends on is committed.',
  },
  expect: [
    { measure: 'total', min: 1, max: 1 },
    { check: 'read-committed', holds: false },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Read committed',
      patch: {
        knobs: { level: 'read committed' },
        stops: [
          {
            when: { note: 'looks' },
            say: 'The shop reads 0, the latest committed version. It does not have to wait for Ana, and it does not ship the package.',
          },
        ],
      },
      expect: [
        { measure: 'total', max: 0 },
        { measure: 'waitMs', max: 0 },
        { check: 'read-committed', holds: true },
      ],
      price: { words: 'While a row is being changed, the database keeps two versions of it instead of one.' },
    },
  ],
}
