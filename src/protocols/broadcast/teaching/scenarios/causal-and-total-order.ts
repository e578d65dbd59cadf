import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'M5',
  title: 'Causal and total order',
  question: 'Three replicas of an account apply every update in causal order. Do they end with the same balance?',
  sources: [
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.4',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
    {
      title: 'Lightweight Causal and Atomic Group Multicast, ACM TOCS 9(3)',
      author: 'Kenneth Birman, André Schiper and Pat Stephenson',
      year: 1991,
    },
  ],
  model:
    'Each node applies an update to its replica of the account when it delivers the message. Every message takes 100 ms.',
  card: {
    minutes: 5,
    needs: ['fifo-and-causal-order'],
    terms: ['causal order', 'total order broadcast', 'state machine replication'],
  },
  protocol: 'broadcast',
  knobs: { order: 'causal', balance: 1000 },
  nodes: [
    { id: 'n1', name: 'A', at: [0.25, 0.25] },
    { id: 'n2', name: 'B', at: [0.75, 0.25] },
    { id: 'n3', name: 'C', at: [0.5, 0.72] },
  ],
  clients: 0,
  network: { delayMs: [100, 100] },
  seed: 1,
  endMs: 500,
  pace: 80,
  workload: [
    { atMs: 100, node: 'n1', op: 'broadcast', value: 'add 100' },
    { atMs: 100, node: 'n2', op: 'broadcast', value: 'add 10%' },
  ],
  script: [],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 130,
      say: 'The balance was 1,000 euros. A has broadcast the deposit “add 100”, and at the same time B has broadcast the interest payment “add 10%”.',
      ask: 'A broadcasts “add 100” while B broadcasts “add 10%”. With causal order, do they end with the same balance?',
      options: [{ say: 'Yes, both with 1,200' }, { say: 'Yes, both with 1,210' }, { say: 'No', right: true }],
      because:
        'The two broadcasts are concurrent, so causal order allows either order. Each sender has already delivered its own message, and the two updates do not commute.',
    },
    {
      when: 210,
      say: 'A added the deposit first and has 1,210 euros. B added the interest first and has 1,200. Causal order holds, but replicas need total order: the same order at every node.',
    },
  ],
  beats: [
    { atMs: 100, say: 'A broadcasts “add 100” while B broadcasts “add 10%”.' },
    { atMs: 200, say: 'A and C have 1,210 euros, but B has 1,200.', isBroken: true },
  ],
  stakes: {
    measure: 'balanceDifference',
    now: ['the replicas have the same balance', 'the balances differ by {count} euros'],
  },
  lesson: {
    textbook: 'Total order broadcast',
    principle:
      'Causal broadcast does not order concurrent messages. Replicas stay equal under arbitrary deterministic updates only if all of them deliver the updates in the same order.',
    notes:
      'Either order is acceptable, as long as every replica uses it. Total order does not imply causal or even FIFO order: a sequencer may number a sender’s second message first. For one broadcast, a sequencer needs 2(n − 1) messages, Lamport timestamps need n(n − 1), and ISIS needs 3(n − 1).',
  },
  expect: [
    { check: 'causal-order', holds: true },
    { check: 'total-order', holds: false },
    { measure: 'balanceDifference', min: 10, max: 10 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Total order with C as the sequencer',
      patch: {
        knobs: { order: 'sequencer', sequencer: '3' },
        stops: [
          {
            when: 310,
            say: 'C gave the deposit number 1 and the interest number 2. A and B held back even their own messages until those numbers arrived. All replicas have 1,210 euros.',
          },
        ],
      },
      expect: [
        { check: 'total-order', holds: true },
        { measure: 'balanceDifference', max: 0 },
        { measure: 'messagesSent', min: 8, max: 8 },
      ],
      price: {
        measure: 'senderLatencyMs',
        says: 'Even the sender waits: it delivers its own message after 200 ms instead of at once.',
      },
    },
    {
      id: 'lamport',
      title: 'Total order with Lamport timestamps',
      patch: {
        knobs: { order: 'lamport' },
        stops: [
          {
            when: 310,
            say: 'Both messages had the time 1, so the node id put A’s deposit first. All replicas have 1,210 euros.',
          },
        ],
      },
      expect: [
        { check: 'total-order', holds: true },
        { measure: 'balanceDifference', max: 0 },
        { measure: 'messagesSent', min: 12, max: 12 },
      ],
    },
    {
      id: 'isis',
      title: 'Total order with ISIS',
      patch: {
        knobs: { order: 'isis' },
        stops: [
          {
            when: 410,
            say: 'The deposit got the agreed priority 2.2, and the interest got 2.3. All replicas have 1,210 euros.',
          },
        ],
      },
      expect: [
        { check: 'total-order', holds: true },
        { measure: 'balanceDifference', max: 0 },
        { measure: 'messagesSent', min: 12, max: 12 },
      ],
    },
  ],
}
