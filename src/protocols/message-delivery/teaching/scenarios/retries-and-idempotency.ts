import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

/** Drops the bank's first response. It is selected by send time, so that no later response is dropped instead. */
const dropResponse: Scenario['script'][number] = {
  atMs: 110.001,
  do: 'drop',
  from: 'n1',
  to: 'c1',
  type: 'response',
  sentAtMs: 110,
}

const pay = (atMs: number) => ({ atMs, client: 'c1', op: 'charge', key: 'ana', value: 100 })

const restart: Scenario['script'] = [
  { atMs: 505, do: 'crash', node: 'n1' },
  { atMs: 705, do: 'restart', node: 'n1' },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'B2',
  title: 'Retries and idempotency',
  question: 'A payment request gets no response within a second. Should the app retry?',
  sources: [
    {
      title: 'Idempotence Is Not a Medical Condition',
      author: 'Pat Helland',
      year: 2012,
      url: 'https://queue.acm.org/detail.cfm?id=2187821',
    },
    {
      title: 'Idempotent requests, Stripe API reference',
      author: 'Stripe',
      year: 2024,
      url: 'https://docs.stripe.com/api/idempotent_requests',
    },
    {
      title: 'Distributed Systems, lecture notes, §5.1 (retries and idempotence)',
      author: 'Martin Kleppmann',
      year: 2025,
      url: 'https://github.com/ept/dist-sys',
    },
  ],
  model:
    'The bank has a single ledger and records each charge of 100 in one atomic step. The app stores its request, including any idempotency key, before sending it.',
  card: {
    minutes: 7,
    needs: ['message-loss-and-sequence-numbers'],
    terms: ['timeout', 'retry', 'at most once', 'at least once', 'idempotence', 'idempotency key'],
  },
  protocol: 'channel',
  knobs: { clientTimeoutMs: 1000, clientRetries: 3 },
  rulesOff: ['keys'],
  stage: { namesRules: true },
  nodes: [{ id: 'n1', name: 'Bank', at: [0.74, 0.38], upright: [0.72, 0.62] }],
  clients: [{ id: 'c1', name: 'Ana', at: [0.26, 0.38], upright: [0.18, 0.2] }],
  network: { clientDelayMs: [10, 10] },
  seed: 1,
  endMs: 2500,
  pace: 60,
  workload: [pay(100)],
  script: [dropResponse],
  stops: [
    {
      when: 1095,
      say: 'Ana has used an app to send a payment of 100. No response has arrived for almost a second, and the app is about to time out.',
      ask: 'What does the app know about the payment?',
      options: [
        { say: 'It failed, because there was no response' },
        { say: 'It succeeded, because the network is up' },
        { say: 'It may have failed or succeeded', right: true },
      ],
      because:
        'If the request was lost, Ana was not charged. If the response was lost, she was. In both cases, the app sees only a timeout. In this run, the bank cannot recognize a retry, because the safety rule “Requests are deduplicated by idempotency key” is off.',
      verdictAtMs: 0,
    },
    {
      when: { note: 'charged', nth: 2 },
      say: 'The first request did arrive, and only the response was lost. The bank treats the retry as a new request and charges another 100. Ana’s balance is now 800.',
    },
    {
      when: 1125,
      say: 'The app gets an OK and reports one payment. Both the app and the bank behaved as designed, but Ana has paid twice. The request is not idempotent: repeating it changes the result.',
    },
  ],
  beats: [
    { atMs: 100, say: 'Ana makes a payment of 100 in an app.', hides: ['n1'] },
    { atMs: 1095, say: 'No response has arrived for almost a second.' },
    { atMs: 1100, say: 'The app times out and retries the payment.' },
    { atMs: 1110, say: 'The bank treats the retry as a new payment and charges 100 again.', isBroken: true },
    { atMs: 1120, say: 'Only the bank’s first response was lost. Ana has paid twice.' },
  ],
  stakes: {
    measure: 'chargesOfOne',
    atMost: 1,
    now: [
      'the bank has not charged Ana',
      'the bank has charged each payment at most once',
      'the bank has charged a payment twice',
      'the bank has charged a payment {count} times',
    ],
  },
  lesson: {
    textbook: 'Idempotence (an idempotency key)',
    principle: 'A timeout does not mean that a request failed. Make a request idempotent before you retry it.',
    goal: 'Turn on idempotency keys. Then, without adding a fault, change one more setting so that Ana still pays twice.',
    reached: {
      expect: [{ measure: 'chargesOfOne', min: 2, max: 2, missed: 'Times Ana was charged for one purchase: {came}.' }],
      faultsMax: 0,
      settingsMax: 2,
      settings: { keys: true, keepKeyMs: null, clientTimeoutMs: null, 'key-with-charge': null },
      may: {},
    },
    hint: 'The bank recognizes an idempotency key only until the key expires. How long after the first request does the retry arrive?',
    because:
      'The bank no longer stores the idempotency key when the retry arrives, so it treats the retry as a new payment.',
    solution: [
      { atMs: 50, do: 'set', rule: 'keys', on: true },
      { atMs: 50, do: 'set', knob: 'keepKeyMs', value: 900 },
      dropResponse,
    ],
    notes:
      'Show the variant in which the request is lost next to the original run. Until the retry, Ana’s side of the two runs is identical, yet retrying is correct in one run and wrong in the other. So the app cannot solve the problem alone, and the bank must recognize the retry. That requires three things. The bank must store the key atomically with the charge (turn that rule off and crash the bank between the two writes). The app must keep the key across its own crashes. The bank must keep the key for longer than any client keeps retrying. A counter that processes a log has the same problem: it must store its position and its count in one write. With two writes, a crash between them counts an entry twice or not at all. Recounting the whole log at night fixes that error, but it does not fix an entry that was sent twice with different keys. A fast count that a batch job corrects later is the idea behind the Lambda architecture.',
  },
  expect: [
    { check: 'no-duplicate-effects', holds: false },
    { measure: 'charges', min: 2, max: 2 },
    { measure: 'ok', min: 1, max: 1 },
    { measure: 'keysKept', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The bank stores idempotency keys',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 1095,
            say: 'Once again, the app has waited almost a second for a response. But this time, it added a unique ID to the request and stored the ID before sending it. This ID is called an idempotency key.',
          },
          {
            when: { note: 'recognised' },
            say: 'The retry has the same idempotency key. The bank has already processed that key, so it returns the stored response without charging again. The balance stays at 900.',
          },
        ],
      },
      expect: [
        { check: 'no-duplicate-effects', holds: true },
        { measure: 'charges', min: 1, max: 1 },
        { measure: 'ok', min: 1, max: 1 },
        { measure: 'keysKept', min: 1, max: 1 },
      ],
      price: { measure: 'keysKept', says: 'The bank has to store one idempotency key per payment.' },
    },
    {
      id: 'request-lost',
      title: 'The request is lost instead of the response',
      patch: {
        script: [{ atMs: 0, do: 'drop', from: 'c1', to: 'n1', nth: 1 }],
        stops: [
          {
            when: 1095,
            say: 'This time the request itself was lost, but the app sees the same timeout. The safety rule for idempotency keys is still off.',
          },
          {
            when: { note: 'charged', nth: 1 },
            say: 'The app retries as before, and this time retrying is correct. The bank charges Ana for the first time.',
          },
        ],
      },
      expect: [
        { check: 'no-duplicate-effects', holds: true },
        { measure: 'charges', min: 1, max: 1 },
        { measure: 'ok', min: 1, max: 1 },
      ],
    },
    {
      id: 'give-up',
      title: 'The app never retries',
      patch: {
        knobs: { clientRetries: 0 },
        stops: [
          {
            when: { note: 'gaveUp' },
            say: 'The safety rule for idempotency keys is still off, and the app gives up instead of retrying. The bank has charged 100, but the app can only report that the outcome is unknown. It would report the same thing if the request had been lost and nothing had been charged.',
          },
        ],
      },
      expect: [
        { check: 'no-duplicate-effects', holds: true },
        { measure: 'charges', min: 1, max: 1 },
        { measure: 'unknown', min: 1, max: 1 },
      ],
    },
    {
      id: 'restart',
      title: 'With idempotency keys, the bank restarts before the retry',
      patch: { rulesOff: [], script: [dropResponse, ...restart], stops: null },
      expect: [
        { check: 'no-duplicate-effects', holds: true },
        { measure: 'charges', min: 1, max: 1 },
        { measure: 'ok', min: 1, max: 1 },
      ],
    },
    {
      id: 'key-apart',
      title: 'The bank keeps the idempotency key only in memory',
      patch: {
        rulesOff: ['key-with-charge'],
        script: [dropResponse, ...restart],
        stops: [
          {
            when: 705,
            say: 'The bank has crashed and restarted. The safety rule “The idempotency key is stored atomically with the charge” is off. The charge was on disk, but the key was only in memory and is now lost.',
          },
          {
            when: { note: 'charged', nth: 2 },
            say: 'The bank has no record of the retry’s idempotency key, so it charges another 100.',
          },
        ],
      },
      expect: [
        { check: 'no-duplicate-effects', holds: false },
        { measure: 'charges', min: 2, max: 2 },
      ],
    },
    {
      id: 'key-first',
      title: 'The bank stores the idempotency key before the charge',
      patch: {
        rulesOff: ['key-with-charge'],
        knobs: { keyComes: 'before' },
        script: restart,
        stops: [
          {
            when: 500,
            say: 'The bank has stored the idempotency key of Ana’s payment but has not charged her yet. It is about to crash.',
            ask: 'The bank restarts, and the app retries with the same key. How many times is Ana charged?',
            options: [{ say: 'Once' }, { say: 'Twice' }, { say: 'Not at all', right: true }],
            because:
              'The key is still on disk, so the bank assumes that it has charged Ana and replies OK. But the key shows only that the bank started the payment. In this run, the safety rule “The idempotency key is stored atomically with the charge” is off.',
          },
          {
            when: { note: 'takenForDone' },
            say: 'The bank finds the key and replies OK with a balance of 900. But it never made the charge, and Ana’s balance is still 1,000. The app does not retry after an OK, so Ana never pays.',
          },
        ],
        beats: [
          { atMs: 100, say: 'Ana makes a payment of 100 in an app.' },
          { atMs: 110, say: 'The bank first stores the payment’s idempotency key.' },
          { atMs: 505, say: 'The bank crashes before it has charged Ana.' },
          { atMs: 705, say: 'The bank restarts with the key still on its disk.' },
          { atMs: 1100, say: 'The app times out and retries with the same key.' },
          { atMs: 1110, say: 'The bank recognizes the key and replies OK.' },
          { atMs: 1120, say: 'Ana gets an OK, but she was never charged.', isBroken: true },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: false },
        { check: 'no-duplicate-effects', holds: true },
        { measure: 'charges', max: 0 },
        { measure: 'ok', min: 1, max: 1 },
      ],
    },
    {
      id: 'two-keys',
      title: 'Ana presses the button twice',
      patch: {
        rulesOff: [],
        knobs: { clientRetries: 0 },
        workload: [pay(100), pay(1300)],
        stops: [
          {
            when: 1305,
            say: 'The app has timed out and reported that the outcome is unknown. Ana has pressed the button again, and the app has generated a new idempotency key.',
          },
          {
            when: { note: 'charged', nth: 2 },
            say: 'The bank treats two keys as two payments and charges another 100. A nightly recount would find two requests, two charges and no error. Generate one key per purchase, not one per button press.',
          },
        ],
        beats: [
          { atMs: 100, say: 'Ana makes a payment of 100 in an app.' },
          { atMs: 1100, say: 'The app gets no response for a second and gives up.' },
          { atMs: 1300, say: 'Ana presses the button again, and the app generates a new key.' },
          { atMs: 1310, say: 'A new key means a new payment, so the bank charges another 100.' },
        ],
      },
      expect: [
        { check: 'no-duplicate-effects', holds: true },
        { measure: 'charges', min: 2, max: 2 },
        { measure: 'keysKept', min: 2, max: 2 },
        { measure: 'unknown', min: 1, max: 1 },
      ],
    },
    {
      id: 'live-count',
      title: 'A fast in-memory count with an exact recount',
      patch: {
        knobs: { recountEveryMs: 1500 },
        endMs: 3600,
        workload: [pay(100), pay(600), pay(1100), pay(2000)],
        script: [
          { atMs: 1605, do: 'crash', node: 'n1' },
          { atMs: 1705, do: 'restart', node: 'n1' },
        ],
        stops: [
          {
            when: 2050,
            say: 'For speed, the bank keeps its payment count in memory. The crash reset the count, so it shows 1 although Ana has paid four times. (The safety rule for idempotency keys is off, but no request is retried.)',
          },
          {
            when: { note: 'recounted' },
            say: 'The bank periodically recounts the payments on its disk and now finds all four. The in-memory count is used for live monitoring, and the exact count from disk is used for billing.',
          },
        ],
        beats: [
          { atMs: 120, say: 'Ana pays, and the bank’s in-memory count is now 1.' },
          { atMs: 1120, say: 'After Ana’s third payment, the count is 3.' },
          { atMs: 1605, say: 'The bank crashes and loses its in-memory count.' },
          { atMs: 2010, say: 'After Ana’s fourth payment, the count is only 1.' },
          { atMs: 3205, say: 'The bank recounts the payments on its disk and finds four.' },
        ],
      },
      expect: [
        { measure: 'charges', min: 4, max: 4 },
        { measure: 'miscounted', min: 3, max: 3 },
        { check: 'no-duplicate-effects', holds: true },
      ],
    },
    {
      id: 'expired',
      title: 'Idempotency keys expire after half a second',
      patch: {
        rulesOff: [],
        knobs: { keepKeyMs: 500 },
        stops: [
          {
            when: { note: 'charged', nth: 2 },
            say: 'The retry has the same idempotency key, but the key has expired, so the bank charges another 100. A server must keep a key for longer than any client keeps retrying.',
          },
        ],
      },
      expect: [
        { check: 'no-duplicate-effects', holds: false },
        { measure: 'charges', min: 2, max: 2 },
      ],
    },
  ],
}
