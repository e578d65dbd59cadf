import type { Scenario } from '#kit'

const lowerNodes = ['n1', 'n2', 'n3', 'n4', 'n5']

export const scenario: Scenario = {
  v: 1,
  id: 'N11',
  title: 'Bully: timeouts and slow links',
  question:
    'The highest node is running, but its links are slower than the timeout. P1 starts an election. How many coordinators are there?',
  sources: [
    {
      title: 'Elections in a Distributed Computing System, IEEE Transactions on Computers C-31(1)',
      author: 'Hector Garcia-Molina',
      year: 1982,
      url: 'https://doi.org/10.1109/TC.1982.1675885',
    },
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.3',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model:
    'A message to or from P6 takes 60 ms, and any other message takes 10 ms. A node waits 25 ms for an ANSWER. P6 is the coordinator at the start, and no node crashes.',
  card: {
    minutes: 5,
    needs: ['bully-election'],
    terms: ['bully algorithm', 'synchronous system', 'false suspicion'],
  },
  protocol: 'election',
  knobs: { algorithm: 'bully', answerTimeoutMs: 25, coordinatorTimeoutMs: 60 },
  nodes: [1, 2, 3, 4, 5, 6].map((id) => ({ id: `n${id}`, name: `P${id}` })),
  clients: 0,
  network: { delayMs: [10, 10], links: lowerNodes.map((from) => ({ from, to: 'n6', both: true, delayMs: [60, 60] })) },
  seed: 1,
  endMs: 160,
  pace: 10,
  workload: [{ atMs: 10, node: 'n1', op: 'elect' }],
  script: [],
  stage: { diagram: 'causal', colorsByType: true },
  stops: [
    {
      when: 15,
      say: 'P1 has sent ELECTION to all higher ids. The coordinator, P6, is running, but a message to it takes 60 ms. A node waits 25 ms for an ANSWER.',
      ask: 'P6 is too far away to answer before the timeout. How many nodes will act as the coordinator 50 ms from now?',
      options: [{ say: 'None' }, { say: 'One' }, { say: 'Two', right: true }, { say: 'Five' }],
      because:
        'P1 to P4 get an ANSWER from P5 in time. P5 gets none, and it cannot distinguish a slow P6 from a crashed one. So P5 announces itself, while P6 does not even know of the election.',
    },
    {
      when: 56,
      say: 'P5 and P6 are both the coordinator. The bully algorithm is safe only in a synchronous system, in which no round trip is longer than the timeout.',
    },
  ],
  beats: [
    { atMs: 10, say: 'P1 starts an election.' },
    { atMs: 20, say: 'P2 to P5 answer and start their own elections.' },
    { atMs: 45, say: 'P5 gets no ANSWER in time and becomes a second coordinator.', isBroken: true },
    { atMs: 70, say: 'The first ELECTION reaches P6, which answers and announces itself.', isBroken: true },
    { atMs: 130, say: 'P6’s COORDINATOR arrives, and P5 steps down. There were two coordinators for 85 ms.' },
  ],
  lesson: {
    textbook: 'The bully algorithm assumes a synchronous system',
    principle:
      'The bully algorithm treats a timeout as proof of a crash. If a round trip can take longer than the timeout, two nodes can be the coordinator at once.',
    goal: 'Add one fault so that there are still two coordinators at the end of the run.',
    reached: {
      expect: [{ measure: 'leaders', min: 2, missed: 'Coordinators at the end: {came}.' }],
      faultsMax: 1,
      may: {},
    },
    hint: 'P5 steps down only when P6’s COORDINATOR reaches it.',
    solution: [{ atMs: 5, do: 'partition', sides: [lowerNodes, ['n6']] }],
    notes:
      'A longer timeout helps only if the delay has a known bound. No timeout survives a partition, as the exercise shows. Raft takes the other way out (“Raft: leader election”): a leader needs the votes of a majority in its term, so a timeout affects only liveness. The cost is that a minority has no leader.',
  },
  expect: [
    { check: 'one-coordinator', holds: false },
    { check: 'election-terminates', holds: true },
    { measure: 'leaders', min: 1, max: 1 },
    { measure: 'coordinatorMessages', min: 9, max: 9 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A timeout above the longest round trip',
      patch: {
        knobs: { answerTimeoutMs: 125, coordinatorTimeoutMs: 250 },
        stops: [
          {
            when: 131,
            say: 'P5 was willing to wait 125 ms, so P6’s COORDINATOR arrived in time. P6 was the only coordinator throughout.',
          },
        ],
      },
      expect: [
        { check: 'one-coordinator', holds: true },
        { check: 'highest-id-coordinates', holds: true },
        { measure: 'coordinatorMessages', min: 5, max: 5 },
      ],
      price: { words: 'If P6 really crashes, P5 waits 125 ms instead of 25 ms for its ANSWER before it takes over.' },
    },
  ],
}
