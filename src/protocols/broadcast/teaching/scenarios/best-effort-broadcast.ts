import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'M1',
  title: 'Best-effort broadcast',
  question: 'A sends a message to four other nodes and crashes in the middle of sending. Which nodes deliver it?',
  sources: [
    {
      title: 'Introduction to Reliable and Secure Distributed Programming, 2nd edition, Algorithms 3.1, 3.3 and 3.5',
      author: 'Christian Cachin, Rachid Guerraoui and Luís Rodrigues',
      year: 2011,
    },
  ],
  model:
    'Every message takes 100 ms. A crash in the middle of a broadcast is shown as the loss of the copies that had not left the sender. A node sends no message to itself. Books that count those messages get n for best-effort broadcast and n² with relaying.',
  card: {
    minutes: 4,
    needs: [],
    terms: ['best-effort broadcast', 'reliable broadcast', 'correct node'],
  },
  protocol: 'broadcast',
  knobs: { reliability: 'best-effort' },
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
  endMs: 500,
  pace: 80,
  workload: [{ atMs: 100, node: 'n1', op: 'broadcast', value: 'update' }],
  script: [{ atMs: 130, do: 'crash', node: 'n1', reaching: ['n2'] }],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 125,
      say: 'A uses best-effort broadcast to send “update” to the four other nodes, one copy after the other.',
      ask: 'A’s best-effort broadcast reaches only B before A crashes. How many of the four survivors deliver it?',
      options: [{ say: 'None' }, { say: 'One', right: true }, { say: 'All four' }],
      because:
        'In best-effort broadcast, only the sender sends copies. B cannot tell that the other copies are missing, so it delivers the message and does nothing else.',
    },
    {
      when: 210,
      say: 'B has delivered “update”, but C, D and E never will. All four are correct nodes, which means that they never crash. Best-effort broadcast does not guarantee that correct nodes agree.',
    },
  ],
  beats: [
    { atMs: 100, say: 'A broadcasts “update” and delivers its own copy.' },
    { atMs: 130, say: 'A crashes. Only the copy for B is still in flight.' },
    { atMs: 200, say: 'B delivers the message, but C, D and E never receive it.', isBroken: true },
  ],
  stakes: {
    measure: 'missingDeliveries',
    now: [
      'no delivery is missing',
      'one correct node has not delivered the message',
      '{count} correct nodes have not delivered the message',
    ],
  },
  lesson: {
    textbook: 'Best-effort and reliable broadcast',
    principle:
      'Best-effort broadcast is guaranteed to reach all correct nodes only if the sender does not crash. Reliable broadcast adds agreement: if one correct node delivers a message, all correct nodes deliver it.',
    notes:
      'Ask why retransmission does not help: the only node that would retransmit has crashed. In eager reliable broadcast, every node relays a message on its first receipt. Without faults, that takes n(n − 1) = 20 messages instead of n − 1 = 4.',
  },
  expect: [
    { check: 'agreement', holds: false },
    { check: 'validity', holds: true },
    { measure: 'missingDeliveries', min: 3, max: 3 },
    { measure: 'messagesSent', min: 4, max: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Reliable broadcast: relay each new message',
      patch: {
        knobs: { reliability: 'reliable' },
        stops: [
          {
            when: 250,
            say: 'B has received “update” for the first time, so it has relayed the message to all other nodes.',
          },
          {
            when: 410,
            say: 'All four survivors have delivered the message. Each relayed it once and discarded the duplicates.',
          },
        ],
      },
      expect: [
        { check: 'agreement', holds: true },
        { measure: 'missingDeliveries', max: 0 },
        { measure: 'messagesSent', min: 20, max: 20 },
      ],
      price: { measure: 'messagesSent', says: 'The broadcast takes 20 messages instead of 4.' },
    },
  ],
}
