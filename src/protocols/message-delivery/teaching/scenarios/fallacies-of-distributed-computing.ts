import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const link = { from: 'c1', to: 'n1' } as const

/** Faults that disprove one fallacy each, such as "the network is reliable". Each hits a different purchase. */
const faults: Scenario['script'] = [
  { atMs: 1020.001, do: 'drop', from: 'n1', to: 'c1', type: 'response', sentAtMs: 1020 },
  { atMs: 4950, do: 'slowLink', ...link, delayMs: 300 },
  { atMs: 7000, do: 'heal' },
  { atMs: 8950, do: 'bandwidth', ...link, kbps: 1 },
  { atMs: 12_500, do: 'heal' },
  { atMs: 12_990, do: 'tamper', ...link, type: 'charge', nth: 1, patch: { amount: 1000 } },
  { atMs: 16_980, do: 'tamper', ...link, type: 'charge', nth: 1, patch: { key: null } },
  { atMs: 16_990, do: 'drop', from: 'n1', to: 'c1', nth: 1 },
  { atMs: 20_900, do: 'cut', ...link },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'B6',
  title: 'Fallacies of distributed computing',
  question: 'Ana makes six online purchases that cost 10 each. What can go wrong in the network?',
  sources: [
    {
      title: 'The fallacies of distributed computing',
      author: 'Peter Deutsch and others at Sun Microsystems',
      year: 1994,
    },
    {
      title: 'A Note on Distributed Computing',
      author: 'Jim Waldo, Geoff Wyant, Ann Wollrath and Sam Kendall',
      year: 1994,
    },
    {
      title: 'Amazon S3 Availability Event: July 20, 2008',
      author: 'Amazon Web Services',
      year: 2008,
      url: 'https://status.aws.amazon.com/s3-20080720.html',
    },
  ],
  model:
    'Each purchase illustrates one false assumption about networks. A middlebox that strips unknown fields from messages causes a problem only if a response is also lost.',
  card: {
    minutes: 8,
    needs: ['retries-and-idempotency'],
    terms: ['timeout', 'retry', 'idempotency key', 'signature'],
  },
  protocol: 'channel',
  knobs: { clientTimeoutMs: 1000, clientRetries: 1 },
  nodes: [{ id: 'n1', name: 'Shop', at: [0.74, 0.38], upright: [0.72, 0.62] }],
  clients: [{ id: 'c1', name: 'Ana', at: [0.26, 0.38], upright: [0.18, 0.2] }],
  network: { clientDelayMs: [20, 20] },
  seed: 1,
  endMs: 25_000,
  pace: 1200,
  workload: [{ atMs: 1000, every: 4000, untilMs: 24_000, client: 'c1', op: 'charge', key: 'Ana', value: 10 }],
  script: faults,
  stops: [
    {
      when: 12_900,
      say: 'Ana has made three purchases. The response to the first was lost, the second was delayed by high latency, and the third was slowed by low bandwidth. She was charged 10 for each, although the third one timed out.',
      ask: 'Which fault can make the shop charge 1,000 instead of 10?',
      options: [
        { say: 'A lost response' },
        { say: 'A duplicated request' },
        { say: 'A corrupted request', right: true },
      ],
      because:
        'Loss and delay never change the contents of a message. A different amount means that an attacker or a faulty machine modified the request in transit. The shop cannot detect this, because the modified request looks like any other.',
      verdictAtMs: 13_020,
    },
    {
      when: 23_010,
      say: 'Six purchases at 10 each should have cost 60, but the shop has charged 1,050. Each purchase exposed a false assumption about networks. These assumptions are known as the fallacies of distributed computing.',
    },
  ],
  beats: [
    { atMs: 2000, say: 'Is the network reliable? A response is lost, so Ana retries.' },
    { atMs: 5640, say: 'Is latency zero? This response takes 640 ms.' },
    { atMs: 11_000, say: 'Is bandwidth infinite? On a slow link, Ana’s request times out.' },
    { atMs: 13_020, say: 'Is the network secure? The amount is changed from 10 to 1,000.' },
    {
      atMs: 18_020,
      say: 'Is the network homogeneous? A proxy strips the idempotency key, so Ana pays twice.',
      isBroken: true,
    },
    { atMs: 23_000, say: 'Is the topology fixed? The link is cut, and Ana’s request times out.' },
  ],
  stakes: {
    measure: 'overpaid',
    now: ['Ana has not been overcharged', 'Ana has been overcharged by {count}'],
  },
  lesson: {
    textbook: 'The fallacies of distributed computing',
    principle:
      'Do not assume that a network is reliable, fast, secure or unchanging. Real networks violate all of these assumptions.',
    goal: 'Change one of the shop’s settings so that it charges Ana eight times.',
    reached: {
      expect: [{ measure: 'charges', min: 8, missed: 'Times the shop charged Ana: {came}.' }],
      faultsMax: 0,
      settingsMax: 1,
      settings: { keepKeyMs: null, keys: null, 'key-with-charge': null },
      may: {},
    },
    hint: 'A retry is harmless only while the shop still stores its idempotency key.',
    because: 'The shop recognizes a retry only by a stored idempotency key. Without that key, it charges Ana again.',
    solution: [{ atMs: 5, do: 'set', knob: 'keepKeyMs', value: 1 }, ...faults],
    notes:
      'There are eight fallacies: the network is reliable, latency is zero, bandwidth is infinite, the network is secure, the topology does not change, there is one administrator, transport cost is zero, and the network is homogeneous. Read them out one at a time, and have the class predict what will happen before each purchase. Two fallacies have no purchase of their own. The exercise covers “there is one administrator”. As for transport cost, the six purchases take 18 messages, and each message costs money. Messages can also be corrupted without an attacker: in July 2008, flipped bits took Amazon S3 down for hours. Signed requests protect against the changed amount and the stripped field. A lost response calls for an idempotency key, and a cut link calls for another route.',
  },
  expect: [
    { check: 'no-duplicate-effects', holds: false },
    { measure: 'charges', min: 6, max: 6 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Requests are signed',
      patch: {
        knobs: { signed: true },
        stops: [
          {
            when: { note: 'discardsAltered' },
            say: 'The amount does not match the signature, so the shop ignores the request. Ana’s app times out and retries, and the shop charges 10.',
          },
        ],
      },
      expect: [
        { check: 'no-duplicate-effects', holds: true },
        { measure: 'charges', min: 5, max: 5 },
      ],
      price: { words: 'Ana and the shop must share a secret in advance.' },
    },
  ],
}
