import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'A5',
  title: 'Partial failure',
  question: 'A shop’s payment server is destroyed in the middle of a payment. Does the shop know whether Ana has paid?',
  sources: [
    {
      title: 'A Note on Distributed Computing',
      author: 'Jim Waldo, Geoff Wyant, Ann Wollrath and Sam Kendall',
      year: 1994,
    },
    {
      title: 'Idempotence Is Not a Medical Condition',
      author: 'Pat Helland',
      year: 2012,
      url: 'https://queue.acm.org/detail.cfm?id=2187821',
    },
  ],
  model:
    'A payment server (a cashier) charges the customer and sends its response in the same instant. The response is lost when the server is destroyed.',
  card: {
    minutes: 7,
    needs: ['single-point-of-failure'],
    terms: ['partial failure', 'timeout', 'retry', 'idempotency key'],
  },
  protocol: 'services',
  knobs: { clientTimeoutMs: 1000 },
  rulesOff: ['one-ledger'],
  stage: { namesRules: true },
  nodes: [
    { id: 'shop', name: 'Shop', at: [0.38, 0.5], disk: { asks: [['pay1', 'pay2']] } },
    { id: 'pay1', name: 'Cashier 1', at: [0.64, 0.24], disk: { ledger: 'ledger' } },
    { id: 'pay2', name: 'Cashier 2', at: [0.64, 0.76], disk: { ledger: 'ledger' } },
    { id: 'ledger', name: 'Ledger', at: [0.88, 0.5], disk: {} },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.13, 0.3], disk: ['shop'] },
    { id: 'c2', name: 'Ben', at: [0.13, 0.7], disk: ['shop'] },
  ],
  network: {
    delayMs: [10, 10],
    clientDelayMs: [2, 2],
    topology: [
      ['c1', 'shop'],
      ['c2', 'shop'],
      ['shop', 'pay1'],
      ['shop', 'pay2'],
      ['pay1', 'ledger'],
      ['pay2', 'ledger'],
    ],
  },
  seed: 1,
  endMs: 3300,
  pace: 60,
  workload: [
    { atMs: 1000, client: 'c1', op: 'pay', key: 'Ana', value: 50 },
    { atMs: 1600, every: 200, untilMs: 2200, client: 'c2', op: 'pay', key: 'Ben', value: 20 },
  ],
  script: [
    { atMs: 990, do: 'drop', from: 'pay1', to: 'shop', nth: 1 },
    { atMs: 1015, do: 'crash', node: 'pay1' },
  ],
  stops: [
    {
      when: 1290,
      say: 'The shop has asked Cashier 1 to process Ana’s payment of 50. Cashier 1 has been destroyed in a fire, and no response has arrived.',
      ask: 'The shop’s server is still running. What does it know about this payment?',
      options: [
        { say: 'The payment failed, because Cashier 1 was destroyed' },
        { say: 'The payment succeeded, because it was sent before the failure' },
        { say: 'The payment may have failed or succeeded', right: true },
      ],
      because:
        'Whether the cashier fails just before or just after charging Ana, the shop gets no response. This is a partial failure: one component fails while the rest keep running. If everything ran on one machine, the components would fail together, and only Ana would be unsure of the outcome. In this run, the safety rule “All payment servers use one shared ledger” is off.',
      verdictAtMs: 0,
    },
    {
      when: 1700,
      say: 'The shop resent the payment request to the other cashier, as most shops would. Cashier 2 had no record of the first payment, so it charged Ana again.',
    },
  ],
  beats: [
    { atMs: 1002, say: 'Ana makes a payment of 50, which the shop sends to Cashier 1.' },
    { atMs: 1013, say: 'The request reaches Cashier 1.', hides: ['pay1'] },
    { atMs: 1015, say: 'Cashier 1 is destroyed in a fire. The shop keeps running.' },
    { atMs: 1290, say: 'The shop has had no response for 0.3 seconds.' },
    { atMs: 1303, say: 'The shop times out and retries the payment with Cashier 2.' },
    { atMs: 1314, say: 'Cashier 2 has no record of the payment and charges Ana another 50.', isBroken: true },
    { atMs: 1326, say: 'Ana gets one confirmation, but she has paid twice.' },
  ],
  stakes: {
    measure: 'paidTwice',
    now: [
      'no payment has been charged twice',
      'one payment has been charged twice',
      '{count} payments have been charged twice',
    ],
  },
  lesson: {
    textbook: 'Partial failure',
    principle: 'When one component fails, the others must cope without knowing whether it completed its last request.',
    goal: 'Change one setting so that Ana pays only once, without giving the payment servers a shared ledger. What response does she get now?',
    reached: {
      expect: [{ measure: 'paidTwice', max: 0, missed: 'Duplicate payments: {came}.' }],
      faultsMax: 0,
      settingsMax: 1,
      settings: { callRetries: null, callTimeoutMs: null },
      may: {},
    },
    hint: 'Ana is charged a second time because the shop retries.',
    because:
      'No retry is executed in this run, so Ana pays once. She gets neither an OK nor a rejection: the cashier’s response was lost, so her outcome is unknown.',
    solution: [
      { atMs: 50, do: 'set', knob: 'callRetries', value: 0 },
      { atMs: 990, do: 'drop', from: 'pay1', to: 'shop', nth: 1 },
      { atMs: 1015, do: 'crash', node: 'pay1' },
    ],
    notes:
      'This is the central idea of the chapter: the hard case is when one server fails and another keeps running. First ask what would happen if the shop and its payments were one program on one machine. Everything would stop together, so no code would have to handle the uncertainty. Then show the variant “Everything on one machine”. Even there, Ana does not know the outcome, because her phone is a second machine. The uncertainty only moves outward until it reaches the customer. In this scenario, the shared ledger resolves it, because both cashiers check the ledger first. The ledger is now a single point of failure.',
  },
  expect: [
    { check: 'paid-once', holds: false },
    { measure: 'paidTwice', min: 1, max: 1 },
    { measure: 'ok', min: 4, max: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Both cashiers share one ledger',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 1700,
            say: 'Cashier 2 checked the ledger first. The ledger already had a payment with the same ID, so Ana gets a confirmation and is not charged again.',
          },
        ],
      },
      expect: [
        { check: 'paid-once', holds: true },
        { measure: 'ok', min: 4, max: 4 },
      ],
      price: { measure: 'ackLatencyMs', says: 'A typical payment now takes 47 ms instead of 26 ms.' },
    },
    {
      id: 'one-box',
      title: 'Everything on one machine',
      patch: {
        nodes: [{ id: 'shop', name: 'Shop', at: [0.6, 0.5], disk: {} }],
        network: { topology: null },
        script: [
          { atMs: 990, do: 'drop', from: 'shop', to: 'c1', nth: 1 },
          { atMs: 1004, do: 'crash', node: 'shop' },
        ],
        stops: [
          {
            when: 1990,
            say: 'The shop and its payments ran on one machine, with the shared-ledger rule off. That machine has crashed, so no server is left in doubt. But Ana has waited for a second and does not know whether she has paid.',
          },
        ],
      },
      expect: [
        { check: 'paid-once', holds: true },
        { measure: 'ok', max: 0 },
        { measure: 'unknown', min: 1 },
      ],
    },
    {
      id: 'disk-cache',
      title: 'One machine whose disk acknowledges writes too early',
      patch: {
        nodes: [{ id: 'shop', name: 'Shop', at: [0.6, 0.5], disk: {} }],
        network: { topology: null },
        script: [
          { atMs: 5, do: 'noFsync', node: 'shop', on: true },
          { atMs: 1500, do: 'crash', node: 'shop' },
          { atMs: 1700, do: 'restart', node: 'shop' },
        ],
        stops: [
          {
            when: 1900,
            say: 'Ana paid and got an OK. But the write was still in the disk’s cache when the power failed. An acknowledged payment was lost on a single machine, with no network between its components. (The shared-ledger rule is still off, but there is only one server.)',
          },
        ],
      },
      expect: [{ check: 'acked-writes-survive', holds: false }],
    },
  ],
}
