import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'N5',
  title: 'Ricart–Agrawala: equal timestamps',
  question: 'Two nodes request the critical section with the same timestamp. Which one enters first?',
  sources: [
    {
      title: 'An Optimal Algorithm for Mutual Exclusion in Computer Networks, CACM 24(1)',
      author: 'Glenn Ricart and Ashok K. Agrawala',
      year: 1981,
    },
  ],
  model:
    'Every message takes 10 ms, and no fault occurs. A safety rule is off: nodes compare only the timestamps of two requests. Every send and receive advances the Lamport clock, as in most textbooks. The paper counts only requests.',
  card: {
    minutes: 5,
    needs: ['central-server-mutual-exclusion'],
    terms: ['mutual exclusion', 'Lamport clock', 'critical section'],
  },
  protocol: 'mutex',
  knobs: { algorithm: 'ricart-agrawala' },
  rulesOff: ['tie-break'],
  nodes: 4,
  clients: 0,
  stage: { figure: 'cards', namesRules: true },
  seed: 1,
  endMs: 105,
  pace: 8,
  workload: [
    { atMs: 5, node: 'n1', op: 'request' },
    { atMs: 5, node: 'n2', op: 'request' },
  ],
  script: [],
  stops: [
    {
      when: 9,
      say: 'S1 and S2 have both sent REQUEST with timestamp 1. A node enters when all other nodes have sent REPLY. In this run, a node defers its reply only if it is in the critical section or its own request has a lower timestamp.',
      ask: 'S1 and S2 have equal timestamps, and nodes compare only timestamps. Which node enters first?',
      options: [
        { say: 'S1' },
        { say: 'Both enter at the same time', right: true },
        { say: 'Neither, because each waits for the other' },
      ],
      because:
        'Neither timestamp is lower than the other, so S1 and S2 reply to each other. Lamport timestamps need a tie-break, such as the node id, to order all requests.',
    },
    { when: 26, say: 'S1 and S2 each have three replies, so both are in the critical section.' },
  ],
  beats: [
    { atMs: 5, say: 'S1 and S2 both send REQUEST(1) to all other nodes.' },
    { atMs: 15, say: 'Every node replies at once, including S1 and S2.' },
    { atMs: 25, say: 'S1 and S2 both enter.', isBroken: true },
    { atMs: 55, say: 'Both nodes exit. Neither has a deferred reply to send.' },
  ],
  lesson: {
    textbook: 'Ricart–Agrawala algorithm',
    principle:
      'All nodes must order any two requests in the same way. Timestamps can be equal, so requests are ordered by the pair (timestamp, node id).',
    goal: 'Do not change the safety rules. Delay one message so that S1 and S2 both enter, but one after the other.',
    reached: {
      expect: [
        { check: 'mutual-exclusion', holds: true, missed: 'S1 and S2 were in the critical section together.' },
        { measure: 'entries', min: 2, missed: 'Both nodes must enter before the run ends.' },
      ],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      may: { break: ['timestamp-order'] },
    },
    hint: 'A node that is already in the critical section defers every reply.',
    because:
      'With your delay, one node gets its last reply only after the other has left. Only the timing prevents a violation: equal timestamps still need a tie-break.',
    solution: [{ atMs: 4, do: 'hold', from: 'n2', to: 'n1', type: 'request', nth: 1, forMs: 15 }],
    notes:
      'Ask what happens if a node defers its reply on equal timestamps instead: S1 and S2 deadlock. An entry costs 2(n − 1) messages with or without contention, because a deferred reply is only sent later. There is no RELEASE message.',
  },
  expect: [{ check: 'mutual-exclusion', holds: false }],
  variants: [
    {
      id: 'fixed',
      title: 'The lower node id wins a tie',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 16,
            say: 'The request (1, S1) is ahead of (1, S2). So S2 replies to S1, but S1 defers its reply to S2.',
          },
          {
            when: 66,
            say: 'S1 entered first and sent the deferred REPLY when it exited. Now S2 enters. The two entries took 12 messages, which is 2(n − 1) each.',
          },
        ],
      },
      expect: [
        { check: 'mutual-exclusion', holds: true },
        { check: 'timestamp-order', holds: true },
        { measure: 'messagesSent', min: 12, max: 12 },
      ],
      price: { words: 'Every node needs a unique id, and the node with the higher id loses every tie.' },
    },
  ],
}
