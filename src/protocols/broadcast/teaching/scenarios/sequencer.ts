import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'M6',
  title: 'Total order with a sequencer',
  question: 'A broadcasts “red” shortly before B broadcasts “blue”. Which message does a sequencer put first?',
  sources: [
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.4',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model:
    'S is the sequencer. A message from A to S takes 200 ms, and any other message takes 100 ms. Sequence numbers start at 1 (at 0 in Coulouris et al.). In another common variant, the sender sends only to the sequencer, which forwards the message.',
  card: { minutes: 4, needs: ['causal-and-total-order'], terms: ['sequencer', 'total order broadcast'] },
  protocol: 'broadcast',
  knobs: { order: 'sequencer' },
  nodes: [
    { id: 'n1', name: 'S', at: [0.27, 0.2] },
    { id: 'n2', name: 'A', at: [0.73, 0.2] },
    { id: 'n3', name: 'B', at: [0.73, 0.72] },
    { id: 'n4', name: 'C', at: [0.27, 0.72] },
  ],
  clients: 0,
  network: { delayMs: [100, 100], links: [{ from: 'n2', to: 'n1', delayMs: [200, 200] }] },
  seed: 1,
  endMs: 550,
  pace: 80,
  workload: [
    { atMs: 100, node: 'n2', op: 'broadcast', value: 'red' },
    { atMs: 150, node: 'n3', op: 'broadcast', value: 'blue' },
  ],
  script: [],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 220,
      say: 'A broadcast “red” 50 ms before B broadcast “blue”. The link from A to the sequencer S is slow.',
      ask: 'C has received “red”, but the sequencer S will receive “blue” first. Which message does C deliver first?',
      options: [
        { say: '“red”, because it was broadcast first' },
        { say: '“red”, because C received it first' },
        { say: '“blue”', right: true },
      ],
      because:
        'The sequencer numbers the messages in the order in which it receives them. Every other node holds a message back until it has the message’s number and has delivered all lower numbers.',
    },
    {
      when: 410,
      say: 'All four nodes have delivered “blue” and then “red”. Each broadcast took three DATA messages and three ORDER messages.',
    },
  ],
  beats: [
    { atMs: 100, say: 'A broadcasts “red” and holds back its own copy.' },
    { atMs: 150, say: 'B broadcasts “blue”.' },
    { atMs: 250, say: 'S receives “blue” and gives it number 1.' },
    { atMs: 300, say: 'S receives “red” and gives it number 2.' },
    { atMs: 350, say: 'The first ORDER arrives, so A, B and C deliver “blue”.' },
    { atMs: 400, say: 'The second ORDER arrives, so they deliver “red”.' },
  ],
  lesson: {
    textbook: 'Total order broadcast with a sequencer',
    principle:
      'Total order requires the same order at every node, not the order in which the messages were sent. A sequencer defines that order by numbering the messages as it receives them.',
    goal: 'Kill one node so that no node ever delivers a message.',
    reached: {
      expect: [
        { check: 'validity', holds: false },
        { measure: 'deliveries', max: 0, missed: 'The nodes still made {came} deliveries.' },
      ],
      faultsMax: 1,
      faultKinds: ['crash'],
      may: { break: ['queues-empty'] },
    },
    hint: 'Which message does every hold-back queue wait for?',
    solution: [{ atMs: 200, do: 'crash', node: 'n1' }],
    notes:
      'A broadcast takes 2(n − 1) messages and two message delays. The sequencer is a bottleneck and a single point of failure. Raft’s leader is a sequencer that can be replaced safely.',
  },
  expect: [
    { check: 'total-order', holds: true },
    { check: 'validity', holds: true },
    { measure: 'messagesSent', min: 12, max: 12 },
  ],
}
