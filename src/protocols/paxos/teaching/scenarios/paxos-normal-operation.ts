import type { Scenario } from '#kit'

/** Paxos with one proposer and no faults. The link to n3 is slow, which shows that each phase needs only a majority. */
export const scenario: Scenario = {
  v: 1,
  id: 'F13',
  title: 'Paxos: normal operation',
  question: 'Three servers must agree on one color, and Ana proposes red. At which moment is red chosen?',
  sources: [
    {
      title: 'Paxos Made Simple, §2.2 and §2.3',
      author: 'Leslie Lamport',
      year: 2001,
      url: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
    },
  ],
  model:
    'This is single-decree Paxos, which chooses one value. Each server is a proposer, an acceptor and a learner. No server crashes, and no message is lost. A message between S1 and S3 takes 25 ms, and any other message takes 10 ms.',
  card: {
    minutes: 4,
    needs: [],
    terms: ['Paxos', 'majority'],
  },
  protocol: 'paxos',
  nodes: [
    { id: 'n1', at: [0.3, 0.34] },
    { id: 'n2', at: [0.52, 0.7] },
    { id: 'n3', at: [0.74, 0.34] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.09, 0.34] },
    { id: 'c2', name: 'Ben', at: [0.91, 0.7] },
  ],
  network: {
    delayMs: [10, 10],
    clientDelayMs: [10, 10],
    links: [{ from: 'n1', to: 'n3', both: true, delayMs: [25, 25] }],
  },
  seed: 1,
  endMs: 130,
  pace: 10,
  workload: [
    { atMs: 5, client: 'c1', op: 'propose', value: 'red', to: 'n1' },
    { atMs: 95, client: 'c2', op: 'propose', value: 'blue', to: 'n3' },
  ],
  script: [],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 39,
      say: 'S1 and S2 have promised not to accept proposals numbered below 1, and neither had accepted a value before. So S1 has accepted red itself and sent Accept(1, red) to the other two servers.',
      ask: 'At which moment is red chosen?',
      options: [
        { say: 'It is already chosen, because a majority has promised' },
        { say: 'When one more server accepts it', right: true },
        { say: 'When all three servers have accepted it' },
      ],
      because:
        'A value is chosen when a majority of the acceptors has accepted the same proposal. A promise is not enough: it only rules out proposals with lower numbers.',
    },
    {
      when: 46,
      say: 'S1 and S2 have accepted proposal 1, so red is chosen. No server knows that yet. S1 will learn it from S2’s Accepted message.',
    },
    {
      when: 100,
      say: 'All three servers have learned that red is chosen. Now Ben proposes blue to S3.',
      ask: 'Which response does Ben get?',
      options: [
        { say: 'Blue, because the later proposal wins' },
        { say: 'Red', right: true },
        { say: 'An error, because only S1 may propose' },
      ],
      because:
        'One instance of Paxos chooses one value, and that value never changes. To agree on a sequence of values, such as a log, the servers run one instance for each position.',
    },
    { when: 116, say: 'S3 already knows the chosen value, so it responds with red and starts no new proposal.' },
  ],
  beats: [
    { atMs: 15, say: 'Phase 1: Ana wants red, so S1 sends Prepare(1).' },
    { atMs: 25, say: 'S2 promises not to accept proposals numbered below 1.' },
    { atMs: 35, say: 'Phase 2: a majority has promised, so S1 sends Accept(1, red).' },
    { atMs: 45, say: 'S1 and S2, a majority, have accepted red, so red is chosen.' },
    { atMs: 55, say: 'S1 learns that red is chosen and informs Ana, S2 and S3.' },
    { atMs: 95, say: 'Ben proposes blue to S3.' },
    { atMs: 105, say: 'S3 responds that red is chosen.' },
  ],
  lesson: {
    textbook: 'Paxos (normal operation)',
    principle:
      'A proposer first collects promises from a majority and then asks the acceptors to accept its proposal. A value is chosen once a majority has accepted the same proposal, and it never changes.',
    notes:
      'Distinguish three moments: a value is accepted by one server, chosen by a majority, and learned. Then ask what phase 1 was for, since it changed nothing in this run. It matters only if there is a second proposal, which is the subject of the next scenario.',
  },
  expect: [
    { check: 'one-value', holds: true },
    { measure: 'ok', min: 2, max: 2 },
    { measure: 'attempts', min: 1, max: 1 },
    { measure: 'chosenWish', min: 1, max: 1 },
  ],
}
