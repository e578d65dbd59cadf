import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'M3',
  title: 'Uniform reliable broadcast',
  question: 'Five nodes deliver a message only after a majority has relayed it. How long does that take?',
  sources: [
    {
      title: 'Introduction to Reliable and Secure Distributed Programming, 2nd edition, Algorithms 3.1, 3.3 and 3.5',
      author: 'Christian Cachin, Rachid Guerraoui and Luís Rodrigues',
      year: 2011,
    },
  ],
  model:
    'This is the majority-ack algorithm, which needs no failure detector. A relay also serves as an acknowledgement. Every message takes 100 ms, and a node counts its own copy without sending it.',
  card: {
    minutes: 4,
    needs: ['reliable-broadcast'],
    terms: ['uniform agreement', 'majority', 'hold-back queue'],
  },
  protocol: 'broadcast',
  knobs: { reliability: 'uniform' },
  nodes: [
    { id: 'n1', name: 'A', at: [0.5, 0.12] },
    { id: 'n2', name: 'B', at: [0.84, 0.4] },
    { id: 'n3', name: 'C', at: [0.7, 0.8] },
    { id: 'n4', name: 'D', at: [0.3, 0.8] },
    { id: 'n5', name: 'E', at: [0.16, 0.4] },
  ],
  clients: 0,
  network: { delayMs: [100, 100] },
  seed: 1,
  endMs: 450,
  pace: 80,
  workload: [{ atMs: 100, node: 'n1', op: 'broadcast', value: 'ship' }],
  script: [],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 150,
      say: 'A has broadcast “ship”. Each node relays a new message to all others, and counts itself and the nodes from which it has received a copy.',
      ask: 'Each message takes 100 ms. How long after A’s broadcast does B count a majority and deliver “ship”?',
      options: [{ say: '100 ms' }, { say: '200 ms', right: true }, { say: '300 ms' }],
      because:
        'After 100 ms, B counts only A and itself, and a majority of five is three. The third copy is another node’s relay, which arrives 100 ms later.',
      verdictAtMs: 300,
    },
    {
      when: 250,
      say: 'Every node has received the message, but no node has delivered it. It waits in five hold-back queues while the relays are in flight.',
    },
    {
      when: 310,
      say: 'Each node delivered the message when it counted three nodes. If at most two nodes crash, one of those three is correct, and its relays reach all correct nodes.',
    },
  ],
  beats: [
    { atMs: 100, say: 'A broadcasts “ship” and holds back its own copy.' },
    { atMs: 200, say: 'B, C, D and E relay the message. Each counts two of five nodes.' },
    { atMs: 300, say: 'The relays arrive, so every node counts a majority and delivers.' },
  ],
  lesson: {
    textbook: 'Majority-ack uniform reliable broadcast',
    principle:
      'If fewer than half of the nodes crash, every majority contains a correct node. So a message that a majority has relayed reaches all correct nodes.',
    goal: 'Keep A running. Kill other nodes so that A never delivers its own message.',
    reached: {
      expect: [{ check: 'validity', holds: false }],
      faultsMax: 3,
      faultKinds: ['crash'],
      may: { break: ['agreement', 'uniform-agreement', 'queues-empty'] },
    },
    hint: 'How many copies does A need, including its own?',
    solution: [
      { atMs: 150, do: 'crash', node: 'n3' },
      { atMs: 150, do: 'crash', node: 'n4' },
      { atMs: 150, do: 'crash', node: 'n5' },
    ],
    notes:
      'The algorithm sends n(n − 1) = 20 messages, as eager reliable broadcast does. Its extra costs are one message delay and the need for a correct majority.',
  },
  expect: [
    { check: 'uniform-agreement', holds: true },
    { measure: 'messagesSent', min: 20, max: 20 },
    { measure: 'deliveryLatencyMs', min: 200, max: 200 },
  ],
}
