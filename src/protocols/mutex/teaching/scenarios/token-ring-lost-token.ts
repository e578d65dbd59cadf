import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'N2',
  title: 'Token ring: a lost token',
  question:
    'Five nodes pass a token around a ring, and only its holder may enter the critical section. What if one message is lost?',
  sources: [
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.2',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model: 'Every message takes 10 ms. The algorithm assumes reliable links. Here one message is dropped.',
  card: { minutes: 4, needs: ['central-server-mutual-exclusion'], terms: ['token ring', 'token', 'liveness'] },
  protocol: 'mutex',
  knobs: { algorithm: 'token-ring' },
  nodes: 5,
  clients: 0,
  stage: { figure: 'cards' },
  seed: 1,
  endMs: 50,
  pace: 10,
  workload: [
    { atMs: 12, node: 'n2', op: 'request' },
    { atMs: 14, node: 'n4', op: 'request' },
  ],
  script: [{ atMs: 19, do: 'drop', from: 'n3', to: 'n4', type: 'token' }],
  stops: [
    {
      when: 16,
      say: 'The token moves around the ring, even when no node needs it. S2 has just passed it on. Now S2 and S4 want the critical section. Suppose that the next message, from S3 to S4, is lost.',
      ask: 'S2 and S4 are waiting, and the message with the token is lost. Which of them will enter?',
      options: [{ say: 'Both, because S3 sends the token again' }, { say: 'Only S2' }, { say: 'Neither', right: true }],
      because:
        'The token is the only permission to enter, and S3 keeps no copy. The algorithm has no acknowledgements or timeouts, so no node notices the loss.',
    },
    {
      when: 30,
      say: 'No node has the token, and no message is in flight. S2 and S4 will wait forever. Mutual exclusion still holds, but liveness is violated.',
    },
  ],
  beats: [
    { atMs: 0, say: 'S1 does not need the token and passes it to S2.' },
    { atMs: 12, say: 'S2 wants the critical section, just after the token has left.' },
    { atMs: 14, say: 'S4 wants the critical section too.' },
    { atMs: 20, say: 'S3 passes the token on, but the message is lost. No node can enter again.', isBroken: true },
  ],
  lesson: {
    textbook: 'Token ring algorithm for mutual exclusion',
    principle:
      'A single token guarantees mutual exclusion. If the token is lost, no node can enter until a new token is created.',
    notes:
      'Ask for the best and worst cases. The client delay is 0 to n message delays, and the synchronization delay is 1 to n − 1. If every node is waiting, an entry costs one message. If no node is waiting, the token still uses the network. The fix here has a flaw, which the next scenario shows.',
  },
  expect: [
    { check: 'every-request-granted', holds: false },
    { check: 'mutual-exclusion', holds: true },
    { measure: 'entries', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'S1 creates a new token after a timeout',
      patch: {
        knobs: { regenerate: true, tokenTimeoutMs: 150 },
        endMs: 265,
        pace: 18,
        stops: [
          {
            when: { note: 'regenerates' },
            say: 'S1 passed the token on 150 ms ago, and it has not returned. S1 assumes that it is lost and creates a new one.',
          },
          { when: 211, say: 'S2 and then S4 have entered with the new token. This time, S1’s assumption was right.' },
        ],
      },
      expect: [
        { check: 'every-request-granted', holds: true },
        { check: 'one-token', holds: true },
        { measure: 'entries', min: 2, max: 2 },
      ],
      price: { words: 'Every node waits for the timeout of 150 ms, and S1 can only guess that the token is lost.' },
    },
  ],
}
