import type { NetworkSpec, Scenario } from '#kit'

/** Makes the messages of one type on a link take 4 ms longer, so that they arrive too late to count. */
const delayType = (from: string, to: string, type: string): NonNullable<NetworkSpec['links']>[number] => ({
  from,
  to,
  extraDelays: [
    {
      type,
      mix: [
        {
          is: 'measured',
          weight: 1,
          quantiles: [
            [0, 4],
            [100, 4],
          ],
        },
      ],
    },
  ],
})

export const scenario: Scenario = {
  v: 1,
  id: 'P3',
  title: 'Ben-Or: randomized consensus',
  question: 'The nodes now flip real coins. Can a scheduler still break agreement, or delay the decision forever?',
  sources: [
    {
      title: 'Another Advantage of Free Choice: Completely Asynchronous Agreement Protocols',
      author: 'Michael Ben-Or',
      year: 1983,
      url: 'https://dl.acm.org/doi/10.1145/800221.806707',
    },
    {
      title: 'The Correctness Proof of Ben-Or’s Randomized Consensus Algorithm',
      author: 'Marcos Aguilera and Sam Toueg',
      year: 2012,
    },
  ],
  model:
    'n = 3 and f = 1. The link delays repeat the schedule of “The FLP impossibility” in every round: the message that counts takes 10 ms, and the late one 14 ms. A node that decides sends its messages for one more round and then halts.',
  card: {
    minutes: 7,
    needs: ['flp-impossibility'],
    terms: ['randomized consensus', 'FLP impossibility', 'asynchronous system'],
  },
  protocol: 'ben-or',
  knobs: { coin: 'local', inputs: '0 1 1' },
  nodes: 3,
  clients: 0,
  network: {
    delayMs: [10, 10],
    links: [
      { from: 'n3', to: 'n1', delayMs: [14, 14] },
      delayType('n3', 'n2', 'report'),
      delayType('n1', 'n3', 'report'),
      delayType('n1', 'n2', 'propose'),
      delayType('n2', 'n3', 'propose'),
    ],
  },
  stage: { diagram: 'causal', colorsByType: true, figure: 'cards' },
  seed: 1,
  endMs: 90,
  pace: 6,
  script: [],
  stops: [
    {
      when: 16,
      say: 'This schedule keeps the deterministic protocol undecided forever, because S1 counts only “?” and falls back to 0 in every round. In Ben-Or’s algorithm, S1 flips a fair coin instead.',
      ask: 'What can a scheduler still do against random coins?',
      options: [
        { say: 'Make two nodes decide differently, if the coins are unlucky' },
        { say: 'Prevent a decision forever, as before' },
        { say: 'Only delay the decision, for as long as the coins help it', right: true },
      ],
      because:
        'Agreement never depends on the coins: if a node decides on f + 1 proposals, every other node counts one of them and adopts that value. And in each round, the coins may make all estimates equal. An endless run needs unlucky coins forever, which has probability 0.',
    },
    {
      when: 62,
      say: 'All nodes decide 1 in round 3. This is randomized consensus, and it has a cost: the number of rounds has no upper bound. With f close to n/2, a scheduler can force all nodes to flip, and the expected number of rounds then grows exponentially with n.',
    },
  ],
  beats: [
    { atMs: 0, say: 'The inputs are 0, 1, 1, and the nodes report them.' },
    { atMs: 10, say: 'S1 and S2 propose “?”, and S3 proposes 1.' },
    { atMs: 20, say: 'S2 and S3 adopt 1. S1 flips 0, so the estimates are 0, 1, 1 again.' },
    { atMs: 30, say: 'Round 2 has the same schedule and the same proposals.' },
    { atMs: 40, say: 'This time S1 flips 1. All estimates are 1.' },
    { atMs: 50, say: 'Every node counts two reports of 1 and proposes 1.' },
    { atMs: 60, say: 'Every node counts two proposals of 1 and decides 1.' },
    { atMs: 70, say: 'The nodes have sent their messages for one more round, in case a node needs them. They halt.' },
  ],
  lesson: {
    textbook: 'Randomized consensus',
    principle:
      'With n > 2f, Ben-Or’s algorithm never violates agreement, and all correct nodes decide with probability 1. This does not contradict the FLP impossibility, which covers only deterministic protocols.',
    goal: 'Turn off “Decide only on f + 1 proposals”. Then deliver one message earlier or later, so that two nodes decide different values.',
    reached: {
      expect: [{ check: 'agreement', holds: false, missed: 'No two nodes decided different values.' }],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      settings: { 'f-plus-one-to-decide': false },
    },
    hint: 'In round 1, S3 decides on its own proposal of 1. Make sure that neither S1 nor S2 counts that proposal, so that both flip their coins.',
    solution: [
      { atMs: 0, do: 'set', rule: 'f-plus-one-to-decide', on: false },
      { atMs: 15, do: 'release', from: 'n1', to: 'n2', type: 'propose', sentAtMs: 10 },
    ],
    notes:
      'Set the coin to “always 0” to see this schedule repeat forever. Against this schedule, only S1 flips, so the mean deciding round is 3. The splitting scheduler makes all n nodes flip. For n = 2f + 1, the mean is then 1 + 2ⁿ⁻¹: 5 for three nodes and 17 for five. Use “Many runs” to check it. Turn the rule back on after the goal: the same schedule is then harmless.',
  },
  expect: [
    { check: 'agreement', holds: true },
    { check: 'termination', holds: true },
    { measure: 'decidingRound', min: 3, max: 3 },
  ],
}
