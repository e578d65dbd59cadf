import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const nodes = ['A', 'B', 'C', 'D', 'E'].map((name, i) => ({ id: `n${i + 1}`, name }))

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'N8',
  title: 'Chang–Roberts: message complexity',
  question: 'Five nodes on a ring all start an election. Which order of ids costs the most messages?',
  sources: [
    {
      title:
        'An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of Processes, CACM 22(5)',
      author: 'Ernest Chang and Rosemary Roberts',
      year: 1979,
      url: 'https://doi.org/10.1145/359104.359108',
    },
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.3',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model:
    'Each node sends only to its successor. Links are reliable and FIFO, every message takes 10 ms, and no node crashes. The participant flag and the ELECTED round follow the textbook.',
  card: { minutes: 5, needs: [], terms: ['leader election', 'ring election', 'participant'] },
  protocol: 'election',
  knobs: { algorithm: 'chang-roberts', order: 'descending' },
  nodes,
  clients: 0,
  stage: { figure: 'cards' },
  network: { delayMs: [10, 10] },
  seed: 1,
  endMs: 160,
  pace: 9,
  script: nodes.map(({ id }) => ({ atMs: 5, do: 'op', node: id, op: 'elect' })),
  stops: [
    {
      when: 9,
      say: 'All five nodes have started an election. Each is now a participant and has sent its id to its successor. A participant forwards a larger id and discards a smaller one.',
      ask: 'All five nodes start. Which order of ids, in the direction of sending, costs the most messages?',
      options: [
        { say: 'Ascending: 1, 2, 3, 4, 5' },
        { say: 'Descending: 5, 4, 3, 2, 1', right: true },
        { say: 'Alternating: 1, 5, 2, 4, 3' },
        { say: 'Every order costs the same' },
      ],
      because:
        'An id travels until it meets a larger one. In descending order, as on this ring, the only larger id that it meets is 5, at the end of its way. So the ids travel 1, 2, 3, 4 and 5 hops.',
    },
    {
      when: { note: 'winsRing' },
      say: 'A’s id has passed every other node, so it is the highest, and A is the leader. That took 1 + 2 + 3 + 4 + 5 = 15 ELECTION messages, or n(n + 1)/2. Announcing the result takes n more.',
    },
  ],
  beats: [
    { atMs: 5, say: 'Every node sends its id to its successor.' },
    { atMs: 15, say: 'A discards id 1. The other four ids travel on.' },
    { atMs: 25, say: 'The ids 2, 3 and 4 reach A one after another, and A discards each.' },
    { atMs: 55, say: 'A gets its own id back and announces that it is the leader.' },
    { atMs: 105, say: 'ELECTED has gone around the ring. The election took 15 + 5 messages.' },
  ],
  lesson: {
    textbook: 'The Chang–Roberts algorithm',
    principle:
      'If all n nodes start, Chang–Roberts sends between 2n − 1 and n(n + 1)/2 ELECTION messages, and about n ln n on average. The announcement adds n messages.',
    goal: 'Make only one node start the election. Choose it so that the election takes as many messages as possible.',
    reached: {
      expect: [
        { measure: 'initiators', min: 1, max: 1, missed: 'Nodes that started an election: {came}.' },
        { measure: 'messagesSent', min: 14, missed: 'Messages sent: {came}. The worst case takes more.' },
      ],
      faultsMax: 0,
      may: { ask: ['elect'] },
    },
    hint: 'The highest id starts its round only when a message reaches A. From which node is that way the longest?',
    because:
      'The worst initiator is A’s successor: 4 messages reach A, 5 carry its id around the ring, and 5 announce the result. That is 3N − 1 = 14.',
    solution: [{ atMs: 5, do: 'op', node: 'n2', op: 'elect' }],
    notes:
      'Have the class type their own rings under “Custom ids” in Setup and look for the minimum, 9. The mean over all orders is n·Hₙ, which is 137/12 for five nodes. With one initiator, the total is between 2n and 3n − 1 messages. Then switch off each safety rule: without unique ids there are two leaders, and without discarding there are five.',
  },
  expect: [
    { check: 'highest-id-leads', holds: true },
    { check: 'election-terminates', holds: true },
    { measure: 'electionMessages', min: 15, max: 15 },
    { measure: 'electedMessages', min: 5, max: 5 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Ascending ids',
      patch: {
        knobs: { order: 'ascending' },
        stops: [
          { when: 16, say: 'The ids 1 to 4 each met a larger id after one hop. Only id 5 is still traveling.' },
          { when: { note: 'winsRing' }, say: 'E is the leader after 4 + 5 = 9 ELECTION messages, or 2n − 1.' },
        ],
      },
      expect: [
        { check: 'highest-id-leads', holds: true },
        { measure: 'electionMessages', min: 9, max: 9 },
        { measure: 'electedMessages', min: 5, max: 5 },
      ],
      price: {
        words:
          'The ring must be sorted in advance, and the election is no faster: the highest id still makes a full round.',
      },
    },
  ],
}
