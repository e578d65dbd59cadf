import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'M2',
  title: 'Reliable broadcast',
  question: 'A node delivers its own message and crashes before any copy leaves. Does that violate reliable broadcast?',
  sources: [
    {
      title: 'Introduction to Reliable and Secure Distributed Programming, 2nd edition, Algorithms 3.1, 3.3 and 3.5',
      author: 'Christian Cachin, Rachid Guerraoui and Luís Rodrigues',
      year: 2011,
    },
  ],
  model:
    'Every message takes 100 ms. A crash in the middle of a broadcast is shown as the loss of the copies that had not left the sender. A crashed node’s deliveries stay visible, because its application has already acted on them.',
  card: { minutes: 4, needs: ['best-effort-broadcast'], terms: ['reliable broadcast', 'uniform agreement'] },
  protocol: 'broadcast',
  knobs: { reliability: 'reliable' },
  nodes: [
    { id: 'n1', name: 'A', at: [0.25, 0.25] },
    { id: 'n2', name: 'B', at: [0.75, 0.25] },
    { id: 'n3', name: 'C', at: [0.5, 0.72] },
  ],
  clients: 0,
  network: { delayMs: [100, 100] },
  seed: 1,
  endMs: 400,
  pace: 80,
  workload: [{ atMs: 100, node: 'n1', op: 'broadcast', value: 'ship the order' }],
  script: [{ atMs: 130, do: 'crash', node: 'n1', reaching: [] }],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 125,
      say: 'A has broadcast “ship the order” and delivered its own copy, so its warehouse ships a parcel.',
      ask: 'A has delivered its own message. If A crashes and no copy reaches B or C, is reliable broadcast violated?',
      options: [
        { say: 'Yes, because A delivers a message that B and C never deliver' },
        { say: 'Yes, because a message that was broadcast is lost' },
        { say: 'No', right: true },
      ],
      because:
        'Validity and agreement cover only correct nodes, and A is not correct because it crashes. The correct nodes B and C agree: neither delivers the message.',
    },
    {
      when: 160,
      say: 'The parcel has been shipped, but no running node knows about it. The property that this run lacks is uniform agreement: if any node delivers a message, even one that then crashes, all correct nodes deliver it.',
    },
  ],
  beats: [
    { atMs: 100, say: 'A broadcasts “ship the order” and delivers its own copy.' },
    { atMs: 130, say: 'A crashes. It has delivered a message that B and C will never receive.', isBroken: true },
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
    textbook: 'Agreement and uniform agreement',
    principle:
      'Agreement covers only what correct nodes deliver. If a delivery has effects that outlast a crash, you need uniform agreement, which covers every delivery.',
    notes:
      'Cachin et al. and Coulouris et al. define validity for the sender only. Together with agreement, that gives the validity checked here. The fix does not rescue the message: no node delivers it, and that satisfies uniform agreement. Ask which applications can ignore a crashed node’s deliveries (a cache) and which cannot (a payment).',
  },
  expect: [
    { check: 'validity', holds: true },
    { check: 'agreement', holds: true },
    { check: 'uniform-agreement', holds: false },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Uniform broadcast: wait for a majority',
      patch: {
        knobs: { reliability: 'uniform' },
        stops: [
          {
            when: 125,
            say: 'A holds back its own message. Only one of the three nodes has it, and a majority is two.',
          },
          {
            when: 160,
            say: 'A crashed before it delivered the message, so no parcel was shipped. No node delivers the message, and uniform agreement holds.',
          },
        ],
      },
      expect: [
        { check: 'uniform-agreement', holds: true },
        { measure: 'deliveries', max: 0 },
      ],
      price: {
        words:
          'Without faults, the last node delivers after two message delays instead of one. Without a majority, no node delivers.',
      },
    },
  ],
}
