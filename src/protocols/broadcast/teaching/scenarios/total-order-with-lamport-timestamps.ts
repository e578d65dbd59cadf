import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'M7',
  title: 'Total order with Lamport timestamps',
  question: 'A node that never broadcasts anything crashes. Can the other three still deliver messages in total order?',
  sources: [
    {
      title: 'Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21(7)',
      author: 'Leslie Lamport',
      year: 1978,
      url: 'https://lamport.azurewebsites.net/pubs/time-clocks.pdf',
    },
    {
      title: 'Distributed Systems, 3rd edition, chapter 6',
      author: 'Maarten van Steen and Andrew Tanenbaum',
      year: 2017,
    },
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.4',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model:
    'Links are FIFO, and every message takes 100 ms. P2’s clock starts at 4, and the others start at 0. The timestamp 5.2 means time 5 at P2. Receiving a message and acknowledging it are one event. The sender sends no ACK, and any message with a late enough timestamp counts as one.',
  card: {
    minutes: 5,
    needs: ['sequencer'],
    terms: ['total order broadcast', 'Lamport clock'],
  },
  protocol: 'broadcast',
  knobs: { order: 'lamport', counters: '0, 4, 0, 0' },
  nodes: [
    { id: 'n1', name: 'P1', at: [0.27, 0.2] },
    { id: 'n2', name: 'P2', at: [0.73, 0.2] },
    { id: 'n3', name: 'P3', at: [0.73, 0.72] },
    { id: 'n4', name: 'P4', at: [0.27, 0.72] },
  ],
  clients: 0,
  network: { delayMs: [100, 100] },
  seed: 1,
  endMs: 500,
  pace: 80,
  stage: { diagram: 'causal', thread: false },
  workload: [{ atMs: 100, node: 'n2', op: 'broadcast', value: 'red' }],
  script: [{ atMs: 50, do: 'crash', node: 'n4' }],
  stops: [
    {
      when: 80,
      say: 'The nodes sort messages by Lamport timestamp and acknowledge each message to all other nodes. P4 never broadcasts anything.',
      ask: 'The nodes order messages by Lamport timestamp, and P4 has crashed. If P2 broadcasts “red”, which nodes deliver it?',
      options: [
        { say: 'P1, P2 and P3, because they are a majority' },
        { say: 'Only P2' },
        { say: 'None', right: true },
      ],
      because:
        'A node delivers a message only after every other node has sent something with that timestamp or a later one. As far as the other nodes know, a message from P4 with an earlier timestamp could still be in flight.',
    },
    {
      when: 310,
      say: 'All three running nodes wait for P4 forever. They cannot tell a crashed node from a slow one. Total order that tolerates a crash of any node is equivalent to consensus, which Raft solves.',
    },
  ],
  beats: [
    { atMs: 50, say: 'P4 crashes.' },
    { atMs: 100, say: 'P2 broadcasts “red” with the timestamp 5.2.' },
    { atMs: 200, say: 'P1 and P3 queue the message and acknowledge it to all other nodes.' },
    { atMs: 300, say: 'The ACK from P4 is missing, so no node can deliver.', isBroken: true },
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
    textbook: 'Totally ordered multicast with Lamport timestamps',
    principle:
      'An algorithm that waits for every node stops when any node crashes. Total order broadcast that tolerates a crash of any one node is equivalent to consensus.',
    notes:
      'Compare the variants. Lamport timestamps and ISIS have n single points of failure, and a sequencer has one. For a replaceable sequencer, continue with the scenario “Raft: log replication”.',
  },
  expect: [
    { check: 'validity', holds: false },
    { check: 'total-order', holds: true },
    { measure: 'deliveries', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Use P1 as a sequencer',
      patch: {
        knobs: { order: 'sequencer' },
        stops: [
          {
            when: 310,
            say: 'P1 numbered the message, and all three running nodes delivered it. No node waits for P4.',
          },
        ],
      },
      expect: [
        { check: 'validity', holds: true },
        { measure: 'deliveries', min: 3, max: 3 },
      ],
      price: { words: 'The sequencer must number every message, and its crash still stops all deliveries.' },
    },
    {
      id: 'isis',
      title: 'Use ISIS',
      patch: {
        knobs: { order: 'isis' },
        stops: [
          {
            when: 310,
            say: 'P2 needs a proposed priority from every node. P4 never sends one, so the message stays tentative in all three queues.',
          },
        ],
      },
      expect: [
        { check: 'validity', holds: false },
        { measure: 'deliveries', max: 0 },
      ],
    },
    {
      id: 'crashed-sequencer',
      title: 'Use P4 as the sequencer',
      patch: {
        knobs: { order: 'sequencer', sequencer: '4' },
        stops: [{ when: 210, say: 'The crashed node is the sequencer, so the message never gets a number.' }],
      },
      expect: [
        { check: 'validity', holds: false },
        { measure: 'deliveries', max: 0 },
      ],
    },
  ],
}
