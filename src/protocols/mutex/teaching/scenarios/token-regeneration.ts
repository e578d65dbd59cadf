import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'N3',
  title: 'Token ring: regeneration',
  question: 'S1 creates a new token if the old one does not return within 150 ms. Is that safe?',
  sources: [
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.2',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
    {
      title: 'How to do distributed locking',
      author: 'Martin Kleppmann',
      year: 2016,
      url: 'https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html',
    },
  ],
  model:
    'Every message takes 10 ms, except for one that is delayed. A node writes to the storage once, when it enters. Tokens are numbered by generation, but only the fix checks the numbers.',
  card: { minutes: 6, needs: ['token-ring-lost-token'], terms: ['token ring', 'fencing token', 'timeout'] },
  protocol: 'mutex',
  knobs: { algorithm: 'token-ring', regenerate: true, tokenTimeoutMs: 150, resource: 'S6' },
  nodes: [
    { id: 'n1', at: [0.5, 0.12], upright: [0.5, 0.1] },
    { id: 'n2', at: [0.82, 0.4], upright: [0.85, 0.33] },
    { id: 'n3', at: [0.7, 0.84], upright: [0.78, 0.84] },
    { id: 'n4', at: [0.3, 0.84], upright: [0.22, 0.84] },
    { id: 'n5', at: [0.18, 0.4], upright: [0.15, 0.33] },
    { id: 'n6', name: 'Storage', at: [0.5, 0.53], upright: [0.5, 0.55] },
  ],
  clients: 0,
  seed: 1,
  endMs: 265,
  pace: 18,
  workload: [
    { atMs: 40, node: 'n2', op: 'requestFor', value: 60 },
    { atMs: 50, node: 'n4', op: 'request' },
  ],
  script: [{ atMs: 19, do: 'hold', from: 'n3', to: 'n4', type: 'token', forMs: 150 }],
  stops: [
    {
      when: 145,
      say: 'The token is delayed between S3 and S4, and S2 and S4 are waiting for it. S1’s timeout is about to expire. Soon after that, the delayed message will arrive.',
      ask: 'S1 times out, and then the delayed token arrives. How many tokens does the ring have?',
      options: [
        { say: 'Two', right: true },
        { say: 'One, because S1 can tell that the token is only delayed' },
        { say: 'One, because the new token cancels the old one' },
      ],
      because:
        'For S1, a delayed token looks exactly like a lost one. S4 has not seen the new token, so it has no reason to reject the old one.',
    },
    {
      when: 191,
      say: 'S2 and S4 are both in the critical section. The storage has accepted S4’s write with the old token after S2’s write with the new one.',
    },
  ],
  beats: [
    { atMs: 0, say: 'S1 passes the token on and starts a timer of 150 ms.' },
    { atMs: 20, say: 'The token is delayed between S3 and S4.' },
    { atMs: 50, say: 'S2 and S4 are waiting for the token.' },
    { atMs: 150, say: 'S1 times out and creates token 2.' },
    { atMs: 160, say: 'S2 enters with token 2 and writes to the storage.' },
    { atMs: 180, say: 'The old token reaches S4, so S4 enters too.', isBroken: true },
    { atMs: 220, say: 'Both tokens keep circulating.', isBroken: true },
  ],
  lesson: {
    textbook: 'Token regeneration and fencing',
    principle:
      'In an asynchronous system, a timeout cannot distinguish a lost token from a slow one. If tokens can be regenerated, the resource must reject a token that is older than one it has seen.',
    notes:
      'A longer timeout makes a second token rarer, but not impossible. Note what the fix does not do: S2 and S4 are still in the critical section together. Fencing only keeps the holder of the old token from writing after the holder of the new one.',
  },
  expect: [
    { check: 'one-token', holds: false },
    { check: 'mutual-exclusion', holds: false },
    { check: 'no-stale-write', holds: false },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The storage checks the token’s generation number',
      patch: {
        knobs: { fencing: true },
        stops: [
          {
            when: { note: 'rejectsWrite' },
            say: 'S4 has still entered with the old token. But the storage has seen token 2, so it rejects S4’s write with token 1. The generation number serves as a fencing token.',
          },
          {
            when: { note: 'discardsToken' },
            say: 'S1 has seen token 2, so it discards token 1. The ring has one token again.',
          },
        ],
      },
      expect: [{ check: 'no-stale-write', holds: true }],
      price: {
        words:
          'The storage must take part and check every write. Two nodes can still enter at once, and S4’s write is rejected.',
      },
    },
  ],
}
