import type { Intervention, Scenario } from '#kit'

/** The message that each node receives first in each phase. This schedule turns the estimates 0, 1, 1 into 0, 1, 1. */
const firstMessages = [
  { type: 'report', from: 'n2', to: 'n1' },
  { type: 'report', from: 'n1', to: 'n2' },
  { type: 'report', from: 'n2', to: 'n3' },
  { type: 'propose', from: 'n2', to: 'n1' },
  { type: 'propose', from: 'n3', to: 'n2' },
  { type: 'propose', from: 'n1', to: 'n3' },
]
const lateMessages = firstMessages.map(({ type, from, to }) => ({
  type,
  from: ['n1', 'n2', 'n3'].find((id) => id !== from && id !== to) ?? from,
  to,
}))

/** Delivers the messages of one round: one that counts every `stepMs`, and then all the late ones. */
function deliverRound(startMs: number, stepMs: number): readonly Intervention[] {
  return [
    ...firstMessages.map((message, i) => ({ atMs: startMs + stepMs * i, do: 'release', ...message }) as const),
    ...lateMessages.map((message) => ({ atMs: startMs + 6 * stepMs, do: 'release', ...message }) as const),
  ]
}

export const scenario: Scenario = {
  v: 1,
  id: 'P2',
  title: 'The FLP impossibility',
  question:
    'Messages can take any time, but all of them arrive. How many nodes must crash to prevent a decision forever?',
  sources: [
    {
      title: 'Impossibility of Distributed Consensus with One Faulty Process, §3',
      author: 'Michael Fischer, Nancy Lynch and Michael Paterson',
      year: 1985,
      url: 'https://groups.csail.mit.edu/tds/papers/Lynch/jacm85.pdf',
    },
  ],
  model:
    'The protocol is Ben-Or’s algorithm for n = 3 and f = 1, with a coin that always gives 0. It is deterministic and never violates agreement, so the theorem applies. The run must be fair: here, all messages of a round must be delivered before any proposal of the next round. This game shows one protocol and is not a proof. The theorem covers every deterministic protocol.',
  card: {
    minutes: 10,
    needs: ['floodset'],
    terms: ['FLP impossibility', 'bivalent', 'univalent', 'fair run', 'asynchronous system'],
  },
  protocol: 'ben-or',
  knobs: { coin: 'fixed', inputs: '0 1 1' },
  nodes: 3,
  clients: 0,
  network: { manual: true, delayMs: [8, 8] },
  stage: { figure: 'cards' },
  seed: 3,
  endMs: 90,
  pace: 10,
  script: deliverRound(20, 10),
  stops: [
    {
      when: 12,
      say: 'The nodes must agree on 0 or 1. In each round, they report their estimates x. A node proposes a value if two reports have it, and “?” otherwise. Two proposals of a value decide it. One node may crash, so a node waits for only two messages, including its own.',
      ask: 'A scheduler chooses the order of the messages, but must deliver all of them. How many nodes must crash to prevent a decision forever?',
      options: [{ say: 'None', right: true }, { say: 'One' }, { say: 'Two' }],
      because:
        'The possibility of a crash is enough. A node cannot tell a slow node from a crashed one, so it must not wait for the third message. The scheduler therefore chooses which two messages count.',
    },
    {
      when: 85,
      say: 'All 12 messages of round 1 were delivered, and no node crashed. The estimates are 0, 1, 1 again. Both decisions are still possible, so the configuration is bivalent, and the scheduler can repeat this round forever. Most schedules do decide, but this fair run never does.',
    },
  ],
  beats: [
    { atMs: 0, say: 'The inputs are 0, 1, 1. Each message waits until the scheduler delivers it.' },
    { atMs: 20, say: 'S1 and S2 receive each other’s reports first. Both count 0 and 1, so they propose “?”.' },
    { atMs: 40, say: 'S3 receives the report of S2. It counts 1 twice and proposes 1.' },
    { atMs: 50, say: 'S1 counts two proposals of “?”, so it falls back to 0.' },
    { atMs: 60, say: 'S2 and S3 each count one proposal of 1. That is enough to adopt 1, but not to decide.' },
    { atMs: 80, say: 'The scheduler delivers the six late messages. They change nothing.' },
  ],
  stakes: {
    measure: 'bivalentRounds',
    now: ['no round counts as bivalent', 'one round stays bivalent', '{count} rounds stay bivalent'],
  },
  lesson: {
    textbook: 'The FLP impossibility',
    principle:
      'In an asynchronous system in which one node may crash, every deterministic consensus protocol that guarantees agreement and validity has a fair run, with at most one crash, that never decides. Protocols get around this with timing assumptions, as in Raft, or with random choices.',
    goal: 'You are the scheduler. Deliver the messages so that the configuration stays bivalent for three complete rounds.',
    reached: {
      expect: [
        {
          measure: 'bivalentRounds',
          min: 3,
          missed: 'The configuration has not stayed bivalent for three complete rounds yet.',
        },
      ],
      faultsMax: 0,
      may: { change: ['release'] },
    },
    hint: 'Let exactly one node count two reports of 1, so that it alone proposes 1. Then let two nodes count that proposal, including the proposer itself. The third node takes 0. Undo any delivery that ends bivalence.',
    because:
      'After three rounds, both decisions are still possible. No node has crashed: the order of delivery alone has postponed the decision.',
    solution: [10, 36, 62].flatMap((startMs) => deliverRound(startMs, 4)),
    notes:
      'Lemma 2 shows that some initial configuration is bivalent. Here, 3 of the 8 input vectors are: those with exactly two 1s. From 0, 1, 1, a round has 64 outcomes, and 16 of them stay bivalent. Lemma 3 shows that the scheduler can deliver any message eventually and still stay bivalent. Turn off “Wait for only n − f messages” in the sandbox: the scheduler then has no choice left, but one crash blocks all nodes.',
  },
  expect: [
    { check: 'agreement', holds: true },
    { measure: 'bivalentRounds', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Flip a random coin',
      patch: {
        knobs: { coin: 'local' },
        stops: [
          {
            when: 85,
            say: 'The schedule is the same, but S1 flipped a coin instead of taking 0, and got 1. All estimates are now 1, so every schedule decides 1 in round 2. The scheduler cannot control the coin.',
          },
        ],
      },
      expect: [
        { check: 'agreement', holds: true },
        { measure: 'coinFlips', min: 1, max: 1 },
      ],
      price: { words: 'The nodes decide with probability 1, but the number of rounds has no upper bound.' },
    },
  ],
}
