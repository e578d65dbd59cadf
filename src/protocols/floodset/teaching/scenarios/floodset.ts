import type { Intervention, Scenario } from '#kit'

const firstCrash: Intervention = { atMs: 15, do: 'crash', node: 'n1', reaching: ['n2'] }
const bothCrashes: readonly Intervention[] = [firstCrash, { atMs: 35, do: 'crash', node: 'n2', reaching: ['n3'] }]
const withThreeRounds = { rulesOff: [], endMs: 75 }

export const scenario: Scenario = {
  v: 1,
  id: 'P1',
  title: 'FloodSet: agreement in synchronous rounds',
  question:
    'Four nodes exchange all their values for two rounds, and two of them may crash. Can the survivors disagree?',
  sources: [
    { title: 'Distributed Algorithms, chapter 6', author: 'Nancy Lynch', year: 1996 },
    {
      title: 'A Lower Bound for the Time to Assure Interactive Consistency',
      author: 'Michael Fischer and Nancy Lynch',
      year: 1982,
    },
  ],
  model:
    'A round takes 20 ms and a message 15 ms. A node that crashes while sending may reach any subset of the others. Nodes decide the minimum of W. Lynch decides a default value if W has several elements, and some texts send only new values.',
  card: {
    minutes: 6,
    needs: ['two-generals'],
    terms: ['FloodSet', 'consensus', 'synchronous system'],
  },
  protocol: 'floodset',
  knobs: { f: 2, inputs: '0 1 1 1' },
  rulesOff: ['f-plus-one-rounds'],
  nodes: 4,
  clients: 0,
  network: { delayMs: [15, 15] },
  seed: 1,
  endMs: 55,
  pace: 5,
  script: [firstCrash],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 27,
      say: 'Each node keeps the set W of the values that it knows, and sends W to all others in every round. After round 2, it decides the minimum of W. S1 crashed in round 1, and its 0 reached only S2.',
      ask: 'One round is left, and one more node may crash. Can the surviving nodes decide different values?',
      options: [
        { say: 'No, all of them will decide 0' },
        { say: 'No, but the crash determines which value they decide' },
        { say: 'Yes', right: true },
      ],
      because:
        'Only S2 knows the value 0. If S2 also crashes while sending, some survivors can receive 0 and others can miss it. No round is left in which to pass it on.',
      verdictAtMs: 0,
    },
    {
      when: 52,
      say: 'This time the nodes agree, because round 2 had no crash: all of them received the same messages. But two crashes can spoil both rounds. To be sure of one round without a crash, FloodSet needs f + 1 rounds for f crashes.',
    },
  ],
  beats: [
    { atMs: 0, say: 'S1 has the input 0. The other nodes have 1.' },
    { atMs: 10, say: 'Round 1: every node sends its set W to all others.' },
    { atMs: 15, say: 'S1 crashes while sending. Only its message to S2 is still in flight.' },
    { atMs: 25, say: 'S2 now knows 0 and 1. S3 and S4 know only 1.' },
    { atMs: 30, say: 'Round 2: S2 sends {0, 1} to all others.' },
    { atMs: 45, say: 'S3 and S4 learn the value 0.' },
    { atMs: 50, say: 'S2, S3 and S4 decide 0.' },
  ],
  stakes: {
    measure: 'decidingRound',
    atLeast: 3,
    atMost: 12,
    now: ['no node decides', 'the nodes decide after 1 round', 'the nodes decide after {count} rounds'],
  },
  lesson: {
    textbook: 'The f + 1 round lower bound',
    principle:
      'In a synchronous system with n ≥ f + 2 nodes, deterministic consensus despite f crashes needs f + 1 rounds in the worst case. With f + 1 rounds, at least one round has no crash, and after it all running nodes know the same values.',
    goal: 'Place the second crash, so that the two surviving nodes decide different values.',
    reached: {
      expect: [{ check: 'agreement', holds: false, missed: 'No two nodes decided different values.' }],
      faultsMax: 1,
      faultKinds: ['crash'],
      may: {},
    },
    hint: 'Pause in round 2, while the messages of S2 are in flight. Click S2, choose “Kill while sending”, and select one receiver.',
    solution: bothCrashes,
    notes:
      'The variant “Two crashes, three rounds” repeats the attack with f + 1 rounds. Ask why a crash between two rounds never causes disagreement: all nodes then receive the same messages. With n = f + 1, only one node survives f crashes, so the bound does not show. Fischer and Lynch proved the bound for Byzantine faults, and Lynch’s book proves it for crashes. The variant “A slow node” breaks agreement without a crash, and leads to the FLP impossibility.',
  },
  expect: [
    { check: 'agreement', holds: true },
    { measure: 'decidingRound', min: 2, max: 2 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Run f + 1 = 3 rounds',
      patch: {
        ...withThreeRounds,
        stops: [
          {
            when: 72,
            say: 'The nodes decide after round 3. Wherever you place the second crash now, one of the three rounds has none, so the survivors agree.',
          },
        ],
      },
      expect: [
        { check: 'agreement', holds: true },
        { measure: 'decidingRound', min: 3, max: 3 },
      ],
      price: { measure: 'decidingRound', says: 'Every run takes three rounds, even if no node crashes.' },
    },
    {
      id: 'two-crashes',
      title: 'Two crashes, two rounds',
      patch: {
        script: bothCrashes,
        stops: [
          {
            when: 52,
            say: 'The value 0 went from S1 to S2 to S3 and never reached S4. S3 decides 0, and S4 decides 1.',
          },
        ],
      },
      expect: [{ check: 'agreement', holds: false }],
    },
    {
      id: 'two-crashes-three-rounds',
      title: 'Two crashes, three rounds',
      patch: {
        ...withThreeRounds,
        script: bothCrashes,
        stops: [{ when: 72, say: 'Round 3 had no crash, so S3 passed the value 0 on to S4. Both decide 0.' }],
      },
      expect: [{ check: 'agreement', holds: true }],
    },
    {
      id: 'slow-node',
      title: 'A slow node',
      patch: {
        rulesOff: ['synchronous-rounds'],
        endMs: 80,
        script: [],
        stops: [
          {
            when: 77,
            say: 'No node crashed, but every message from S1 missed its round. S1 decides 0, and the others decide 1. FloodSet is correct only in a synchronous system.',
          },
        ],
      },
      expect: [{ check: 'agreement', holds: false }],
    },
  ],
}
