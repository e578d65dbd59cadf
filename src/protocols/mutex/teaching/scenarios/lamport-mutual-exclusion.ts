import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'N4',
  title: 'Lamport’s mutual exclusion algorithm',
  question:
    'Every node keeps its own copy of the request queue, sorted by timestamp. Does it matter in which order the messages arrive?',
  sources: [
    {
      title: 'Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7)',
      author: 'Leslie Lamport',
      year: 1978,
      url: 'https://lamport.azurewebsites.net/pubs/time-clocks.pdf',
    },
  ],
  model:
    'Every message takes 10 ms, except for one that is delayed. The paper assumes FIFO links, and this run does not have them. Every REQUEST is acknowledged.',
  card: {
    minutes: 6,
    needs: ['central-server-mutual-exclusion'],
    terms: ['mutual exclusion', 'Lamport clock', 'FIFO'],
  },
  protocol: 'mutex',
  knobs: { algorithm: 'lamport', initialClocks: '0 1 0' },
  rulesOff: ['fifo-links'],
  nodes: 3,
  clients: 0,
  stage: { figure: 'cards' },
  seed: 1,
  endMs: 110,
  pace: 8,
  workload: [
    { atMs: 3, node: 'n1', op: 'request' },
    { atMs: 5, node: 'n2', op: 'request' },
  ],
  script: [{ atMs: 2, do: 'hold', from: 'n1', to: 'n2', type: 'request', forMs: 30 }],
  stops: [
    {
      when: 8,
      say: 'S1 and S2 have sent REQUEST with the timestamps 1 and 2. Each receiver queues the request and sends ACK. A node enters when its own request heads its queue and every other node has sent it a message with a later timestamp.',
    },
    {
      when: 22,
      say: 'S1’s REQUEST to S2 is delayed. These links are not FIFO, so S1’s ACK is overtaking it.',
      ask: 'S2 gets both ACKs before S1’s older REQUEST. What does S2 do?',
      options: [
        { say: 'It waits, because S1’s timestamp is lower' },
        { say: 'It enters', right: true },
        { say: 'It asks S1 for the missing message' },
      ],
      because:
        'S2’s queue contains only its own request, and S1 and S3 have both sent a later timestamp. That proves that no older request is in flight only if the links are FIFO.',
    },
    {
      when: 26,
      say: 'S1 and S2 are both in the critical section. Each heads its own copy of the queue, and the copies differ.',
    },
  ],
  beats: [
    { atMs: 3, say: 'S1 sends REQUEST(1). The copy for S2 is delayed.' },
    { atMs: 5, say: 'S2 sends REQUEST(2).' },
    { atMs: 15, say: 'S1 and S3 queue S2’s request and send ACK.' },
    { atMs: 23, say: 'S1 heads its queue and has later messages from S2 and S3, so it enters.' },
    { atMs: 25, say: 'S2 does not know about S1’s request and enters too.', isBroken: true },
    { atMs: 43, say: 'S1’s REQUEST reaches S2 too late.', isBroken: true },
    { atMs: 55, say: 'Both nodes have exited and sent RELEASE.' },
  ],
  lesson: {
    textbook: 'Lamport’s mutual exclusion algorithm',
    principle:
      'On a FIFO link, a message with a later timestamp proves that all older requests from its sender have arrived. Lamport’s algorithm is safe only with this guarantee.',
    notes:
      'An entry costs 3(n − 1) messages: REQUEST, ACK and RELEASE. S1 enters without an ACK from S2, because S2’s REQUEST already has a later timestamp. Ricart–Agrawala merges ACK and RELEASE into one REPLY and does not need FIFO links.',
  },
  expect: [{ check: 'mutual-exclusion', holds: false }],
  variants: [
    {
      id: 'fixed',
      title: 'FIFO links',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 44,
            say: 'S1’s ACK had to wait behind the delayed REQUEST. Now S2 has both messages. S1’s request heads S2’s queue, so S2 waits.',
          },
          { when: 64, say: 'S1’s RELEASE has removed that request, so S2 enters, one message delay after S1’s exit.' },
        ],
      },
      expect: [
        { check: 'mutual-exclusion', holds: true },
        { measure: 'messagesPerEntry', min: 6, max: 6 },
        { measure: 'synchronizationDelayMs', min: 10, max: 10 },
      ],
      price: { words: 'One delayed message holds up every later message on its link.' },
    },
  ],
}
