import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'M4',
  title: 'FIFO and causal order',
  question: 'A asks a question, and B replies. With FIFO broadcast, in which order does C deliver the two messages?',
  sources: [
    {
      title: 'Lightweight Causal and Atomic Group Multicast, ACM TOCS 9(3)',
      author: 'Kenneth Birman, André Schiper and Pat Stephenson',
      year: 1991,
    },
  ],
  model:
    'A message from A to C takes 500 ms, and any other message takes 100 ms. The nodes do not relay. The vectors count only broadcasts, and the sender’s own entry includes the new message. The Cambridge lecture notes leave the new message out, so there the reply carries [1,0,0].',
  card: {
    minutes: 5,
    needs: ['best-effort-broadcast'],
    terms: ['FIFO order', 'causal order', 'hold-back queue'],
  },
  protocol: 'broadcast',
  knobs: { order: 'fifo' },
  nodes: [
    { id: 'n1', name: 'A', at: [0.25, 0.25] },
    { id: 'n2', name: 'B', at: [0.75, 0.25] },
    { id: 'n3', name: 'C', at: [0.5, 0.72] },
  ],
  clients: 0,
  network: { delayMs: [100, 100], links: [{ from: 'n1', to: 'n3', delayMs: [500, 500] }] },
  seed: 1,
  endMs: 900,
  pace: 80,
  workload: [
    { atMs: 100, node: 'n1', op: 'broadcast', value: 'Lunch?' },
    { atMs: 150, node: 'n2', op: 'reply', key: 'Lunch?', value: 'Yes' },
  ],
  script: [],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 250,
      say: 'B has delivered A’s question “Lunch?” and has broadcast the reply “Yes”. The link from A to C is slow.',
      ask: 'B’s reply “Yes” will reach C before A’s question “Lunch?”. With FIFO broadcast, which does C deliver first?',
      options: [{ say: '“Lunch?”, because it was broadcast first' }, { say: '“Yes”', right: true }],
      because:
        'FIFO order applies only to messages from the same sender. “Yes” is B’s first message, so C has nothing to wait for.',
    },
    {
      when: 610,
      say: 'C has delivered the reply before the question. FIFO order holds, but causal order does not: the question happened before the reply.',
    },
  ],
  beats: [
    { atMs: 100, say: 'A broadcasts “Lunch?”.' },
    { atMs: 200, say: 'B delivers the question and broadcasts “Yes”.' },
    { atMs: 300, say: 'C delivers “Yes” without having seen the question.', isBroken: true },
    { atMs: 600, say: 'The question reaches C after its reply.' },
  ],
  stakes: {
    measure: 'earlyDeliveries',
    now: [
      'no message is delivered ahead of its cause',
      'one node delivers the reply first',
      '{count} messages are delivered ahead of their causes',
    ],
  },
  lesson: {
    textbook: 'FIFO and causal broadcast',
    principle:
      'FIFO broadcast orders only the messages of each sender. Causal broadcast also delivers a message after all messages that its sender had delivered.',
    goal: 'Keep FIFO broadcast. Delay one message so that every node delivers both messages, and C delivers the question before the reply.',
    reached: {
      expect: [
        { check: 'causal-order', holds: true },
        { measure: 'deliveries', min: 6, missed: 'Each of the three nodes must deliver both messages.' },
      ],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      may: {},
    },
    hint: 'Which message would a hold-back queue at C delay?',
    because:
      'With your delay, the question reaches C before the reply. FIFO broadcast does not guarantee that, because the messages have different senders.',
    solution: [{ atMs: 150, do: 'hold', from: 'n2', to: 'n3', type: 'data', nth: 1, forMs: 400 }],
    notes:
      'A node delivers a message with vector W from j when W[j] = V[j] + 1 and W[k] ≤ V[k] for all other k. Unlike a general vector clock, V does not tick on receipt.',
  },
  expect: [
    { check: 'fifo-order', holds: true },
    { check: 'causal-order', holds: false },
    { measure: 'messagesSent', min: 4, max: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Causal broadcast',
      patch: {
        knobs: { order: 'causal' },
        stops: [
          {
            when: 310,
            say: 'The reply carries the vector [1,1,0], so B had delivered one message from A. C’s vector is [0,0,0], so C puts the reply in its hold-back queue.',
          },
          {
            when: 610,
            say: 'The question has arrived with [1,0,0]. C has delivered it and then the reply. All vectors are now [1,1,0], and no extra message was sent.',
          },
        ],
      },
      expect: [
        { check: 'causal-order', holds: true },
        { check: 'queues-empty', holds: true },
        { measure: 'messagesSent', min: 4, max: 4 },
      ],
      price: {
        words: 'Each message carries one number per node, and one lost message blocks all messages that depend on it.',
      },
    },
    {
      id: 'lost',
      title: 'Causal broadcast with a lost message',
      patch: {
        knobs: { order: 'causal' },
        script: [{ atMs: 50, do: 'drop', from: 'n1', to: 'n3', type: 'data', nth: 1 }],
        stops: [
          {
            when: 610,
            say: 'The question never reaches C, so C holds back the reply forever. Causal broadcast assumes reliable links.',
          },
        ],
      },
      expect: [
        { check: 'causal-order', holds: true },
        { check: 'queues-empty', holds: false },
      ],
    },
  ],
}
