import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'M8',
  title: 'ISIS: proposed and agreed priorities',
  question:
    'In ISIS, all nodes agree on a priority for each message. May a node deliver a message as soon as its priority is agreed?',
  sources: [
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.4',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model:
    'Every message takes 100 ms. The priority 2.3 means number 2, proposed by P3. Lower priorities are delivered first. The sender also proposes a priority, without sending a message to itself.',
  card: {
    minutes: 6,
    needs: ['sequencer'],
    terms: ['ISIS algorithm', 'hold-back queue', 'total order broadcast'],
  },
  protocol: 'broadcast',
  knobs: { order: 'isis' },
  rulesOff: ['head-only'],
  nodes: [
    { id: 'n1', name: 'P1', at: [0.25, 0.25] },
    { id: 'n2', name: 'P2', at: [0.75, 0.25] },
    { id: 'n3', name: 'P3', at: [0.5, 0.72] },
  ],
  clients: 0,
  network: { delayMs: [100, 100] },
  seed: 1,
  endMs: 550,
  pace: 80,
  workload: [
    { atMs: 100, node: 'n1', op: 'broadcast', value: 'red' },
    { atMs: 100, node: 'n2', op: 'broadcast', value: 'blue' },
  ],
  script: [],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 225,
      say: 'Each node has proposed a priority for each message: its next number, followed by its own id.',
      ask: 'The proposals for “red” are 1.1, 2.2 and 1.3 (number.node). What is its agreed priority?',
      options: [{ say: '1.1' }, { say: '1.3' }, { say: '2.2', right: true }],
      because:
        'The sender chooses the highest proposal, comparing the numbers first. So the agreed priority is never lower than a node’s own proposal.',
    },
    {
      when: 280,
      say: 'For “blue”, the proposals are 2.1, 1.2 and 2.3, so its agreed priority will be 2.3.',
      ask: '“red” gets 2.2 and “blue” gets 2.3. If a node delivers a message as soon as it is agreed, do all nodes deliver “red” first?',
      options: [{ say: 'Yes, because its agreed priority is lower' }, { say: 'No', right: true }],
      because:
        'The nodes learn the agreed priorities in different orders. P2 learns the priority of its own message, “blue”, while “red” is still tentative in its queue.',
    },
    {
      when: 410,
      say: 'P2 delivered “blue” first, but P1 and P3 delivered “red” first. P2 should have waited, because the tentative “red” was ahead of “blue” in its queue.',
    },
  ],
  beats: [
    { atMs: 100, say: 'P1 broadcasts “red” while P2 broadcasts “blue”.' },
    { atMs: 200, say: 'The receivers send their proposed priorities to the senders.' },
    { atMs: 300, say: 'Each sender announces the agreed priority and delivers its own message.' },
    { atMs: 400, say: 'P1 and P2 have delivered the messages in opposite orders.', isBroken: true },
  ],
  lesson: {
    textbook: 'The ISIS algorithm for total order',
    principle:
      'In ISIS, a node delivers a message only if its priority is agreed and it is at the head of the queue. A tentative message ahead of it may still end up with a lower agreed priority.',
    notes:
      'An agreed priority is never lower than a proposal, so a tentative message can only move back in the queue. A message that has not arrived yet will get a proposal above every priority agreed here. That is why an agreed head is safe to deliver. A broadcast takes 3(n − 1) messages and three message delays.',
  },
  expect: [
    { check: 'total-order', holds: false },
    { measure: 'messagesSent', min: 12, max: 12 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Deliver only from the head of the queue',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 310,
            say: 'Each sender knows the agreed priority of its own message. But in both queues a tentative message is ahead of it, so neither sender delivers.',
          },
          {
            when: 410,
            say: 'Both priorities are agreed everywhere. All nodes have delivered “red” with 2.2 and then “blue” with 2.3.',
          },
        ],
      },
      expect: [
        { check: 'total-order', holds: true },
        { check: 'validity', holds: true },
      ],
      price: {
        measure: 'senderLatencyMs',
        says: 'The senders deliver their own messages after 300 ms instead of 200 ms.',
      },
    },
  ],
}
