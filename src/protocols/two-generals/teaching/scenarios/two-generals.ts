import type { Intervention, Scenario } from '#kit'

const captureMessenger: Intervention = { atMs: 25, do: 'drop', from: 'n2', to: 'n1', nth: 1 }

export const scenario: Scenario = {
  v: 1,
  id: 'B5',
  title: 'The Two Generals problem',
  question: 'Two generals confirm their plan with four messages. Which lost message makes one of them attack alone?',
  sources: [
    {
      title: 'Some Constraints and Tradeoffs in the Design of Network Communications',
      author: 'E. A. Akkoyunlu, K. Ekanadham and R. V. Huber',
      year: 1975,
    },
    { title: 'Notes on Data Base Operating Systems', author: 'Jim Gray', year: 1978 },
    {
      title: 'Distributed Systems, lecture notes, §2.1 (the two generals problem)',
      author: 'Martin Kleppmann',
      year: 2025,
      url: 'https://github.com/ept/dist-sys',
    },
  ],
  model:
    'Both generals are loyal, but any message can be lost. Each message takes 10 ms, and dawn is at 60 ms. The run shows one protocol. The impossibility holds for every deterministic protocol that must decide by a deadline.',
  card: {
    minutes: 6,
    needs: ['message-loss-and-sequence-numbers'],
    terms: ['two generals', 'message loss', 'acknowledgement', 'common knowledge'],
  },
  protocol: 'two-generals',
  knobs: { messages: 4, nightMs: 60 },
  nodes: [
    { id: 'n1', name: 'Ana', at: [0.22, 0.45], upright: [0.3, 0.2] },
    { id: 'n2', name: 'Ben', at: [0.78, 0.45], upright: [0.7, 0.7] },
  ],
  clients: 0,
  network: { delayMs: [10, 10] },
  seed: 1,
  endMs: 70,
  pace: 6,
  script: [captureMessenger],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 5,
      say: 'Ana and Ben win only if both attack at dawn. They send ATTACK, ACK 1, ACK 2 and ACK 3 in turn, each in response to the one before. A general attacks only if both messages to that general have arrived.',
      ask: 'The generals send ATTACK and three ACKs in turn. Which single loss makes one general attack alone?',
      options: [{ say: 'ATTACK' }, { say: 'ACK 1' }, { say: 'ACK 3', right: true }, { say: 'Any of the four' }],
      because:
        'If an earlier message is lost, the response to it is never sent, so both generals miss a message and neither attacks. Only the last message has no response that its sender could miss.',
    },
    {
      when: 61,
      say: 'Ben attacks alone. He received ATTACK and ACK 2, exactly as in a run without loss, so he cannot tell the two runs apart.',
      ask: 'Could another protocol always keep the generals in agreement, and still attack when nothing is lost?',
      options: [
        { say: 'Yes, with one more acknowledgement' },
        { say: 'Yes, if they resend each message until dawn' },
        { say: 'Only if they would also attack without any message', right: true },
      ],
      because:
        'Take any protocol’s run in which both attack, and drop the last message that arrives. Its sender sees no difference and still attacks, so the receiver must attack too. Repeat this until no message arrives: both still attack, although Ben has never received the plan.',
    },
  ],
  beats: [
    { atMs: 0, say: 'Ana sends ATTACK.' },
    { atMs: 10, say: 'Ben knows the plan and sends ACK 1.' },
    { atMs: 20, say: 'Ana knows that Ben knows the plan. She sends ACK 2.' },
    { atMs: 30, say: 'Ben has both of his messages. He sends ACK 3, but the messenger is captured.' },
    { atMs: 60, say: 'At dawn, Ben attacks and Ana does not.', isBroken: true },
  ],
  stakes: { measure: 'loneAttacks', now: ['the generals do not disagree', 'one general attacks alone'] },
  lesson: {
    textbook: 'The Two Generals problem',
    principle:
      'If any message can be lost, no protocol guarantees that two nodes agree to act by a deadline. The sender of the last message never knows whether it arrived, so the plan never becomes common knowledge.',
    goal: 'Set “Copies per message” to 2. Then capture one more messenger, so that one general still attacks alone.',
    reached: {
      expect: [{ measure: 'loneAttacks', min: 1, missed: 'The generals made the same decision.' }],
      faultsMax: 1,
      faultKinds: ['drop'],
      settings: { copies: 2 },
      may: { change: ['drop'] },
    },
    hint: 'One copy of a message is enough. Which message has no response?',
    solution: [{ atMs: 0, do: 'set', knob: 'copies', value: 2 }, captureMessenger, { ...captureMessenger, nth: 2 }],
    notes:
      'At the end, choose “Compare” to see the run without loss beside this one: Ben receives the same messages in both. Then raise the number of messages, k, in Setup: the last one is always the critical one. With loss rate p, one general attacks alone with probability p(1 − p)ᵏ⁻¹, and both attack with probability (1 − p)ᵏ. For k = 4 and p = 0.1, that is 0.0729 and 0.6561. Real systems avoid the problem. They make the action reversible, as a shop does with a refund, or they drop the deadline and retry an idempotent request (“Retries and idempotency”).',
  },
  expect: [
    { check: 'same-decision', holds: false },
    { measure: 'loneAttacks', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Send every message twice',
      patch: {
        knobs: { copies: 2 },
        stops: [
          {
            when: 61,
            say: 'The second copy of ACK 3 arrived, so both generals attack. That does not solve the problem: the enemy can capture both copies. Real systems make the action reversible, or retry it without a deadline.',
          },
        ],
      },
      expect: [
        { check: 'same-decision', holds: true },
        { measure: 'jointAttacks', min: 1, max: 1 },
      ],
      price: {
        measure: 'messagesSent',
        says: 'The generals send twice as many messages. Disagreement is still possible, and if many messages are lost, it even becomes more likely.',
      },
    },
    {
      id: 'baseline',
      title: 'No messenger is captured',
      patch: {
        script: [],
        stops: [
          {
            when: 61,
            say: 'Both generals attack. Ben received ATTACK and ACK 2, exactly as in the run in which he attacks alone.',
          },
        ],
      },
      expect: [{ measure: 'jointAttacks', min: 1, max: 1 }],
    },
    {
      id: 'five-messages',
      title: 'One more acknowledgement',
      patch: {
        knobs: { messages: 5 },
        script: [{ atMs: 35, do: 'drop', from: 'n1', to: 'n2', nth: 1 }],
        stops: [{ when: 61, say: 'Now ACK 4 is the last message. It was lost, so Ana attacks alone.' }],
      },
      expect: [{ measure: 'loneAttacks', min: 1, max: 1 }],
    },
  ],
}
