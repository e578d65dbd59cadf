import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'Q1',
  title: 'Oral messages: three generals',
  question:
    'A loyal commander orders an attack, and one of its two lieutenants is a traitor. What does the loyal lieutenant do?',
  sources: [
    {
      title: 'The Byzantine Generals Problem, ACM TOPLAS 4(3), §2 and §3',
      author: 'Leslie Lamport, Robert Shostak and Marshall Pease',
      year: 1982,
      url: 'https://doi.org/10.1145/357172.357176',
    },
  ],
  model:
    'The generals run OM(1) in two rounds of 100 ms, and every message takes 60 ms. C is the commander, and L1 and L2 are its lieutenants. You can see who the traitor is, but the generals cannot.',
  card: {
    minutes: 6,
    needs: ['byzantine-generals'],
    terms: ['Byzantine fault', 'oral message', 'interactive consistency'],
  },
  protocol: 'generals',
  knobs: { algorithm: 'oral', m: 1 },
  nodes: [
    { id: 'n1', name: 'C', at: [0.5, 0.2] },
    { id: 'n2', name: 'L1', at: [0.22, 0.7] },
    { id: 'n3', name: 'L2', at: [0.78, 0.7] },
  ],
  clients: 0,
  network: { delayMs: [60, 60] },
  seed: 1,
  endMs: 300,
  pace: 40,
  workload: [{ atMs: 2, node: 'n1', op: 'orderAttack' }],
  script: [{ atMs: 0, do: 'byzantine', node: 'n3', strategy: 'retreat' }],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 167,
      say: 'In round 1, C sent “attack” to both lieutenants. In round 2, each lieutenant relays the order to the other. L2 is a traitor and relays “retreat”.',
      ask: 'L1 will have “attack” from C and “retreat” from L2. It does not know who the traitor is. What does it decide in OM(1)?',
      options: [
        { say: 'To attack, because the commander’s own message counts more' },
        { say: 'To retreat, because neither value has a majority', right: true },
        { say: 'Nothing, because it waits for a third value' },
      ],
      because:
        'A lieutenant follows the majority of its values, and retreats if there is none. It cannot simply trust C: a traitorous commander could then order one lieutenant to attack and the other to retreat.',
    },
    {
      when: 251,
      say: 'L1 is loyal, but it disobeys a loyal commander. That violates IC2, one of the two conditions of interactive consistency. With oral messages, no algorithm lets three generals tolerate one traitor.',
    },
  ],
  beats: [
    { atMs: 50, say: 'Round 1: C sends “attack” to both lieutenants.' },
    { atMs: 150, say: 'Round 2: L1 relays “attack”, but L2 relays “retreat”.' },
    { atMs: 250, say: 'L1 has no majority, so it retreats. C attacks alone.', isBroken: true },
  ],
  stakes: {
    measure: 'retreating',
    now: ['no loyal lieutenant retreats', 'one loyal lieutenant retreats', '{count} loyal lieutenants retreat'],
  },
  lesson: {
    textbook: 'The 3m + 1 bound for oral messages',
    principle:
      'With oral messages, tolerating m traitors takes at least 3m + 1 generals. Three generals cannot tolerate one traitor.',
    goal: 'In the Traitor tab, choose “Send by hand”. Then send an ORDER that makes a loyal lieutenant disobey the loyal commander.',
    reached: {
      expect: [
        { measure: 'composedOrders', min: 1, missed: 'You have not sent an ORDER by hand yet.' },
        { check: 'commander-obeyed', holds: false, missed: 'No loyal lieutenant disobeyed a loyal commander.' },
      ],
      faultsMax: 1,
      faultKinds: ['byzantine'],
      may: { change: ['byzantine', 'send'] },
    },
    hint: 'Playback waits when it is your turn. Which value leaves L1 without a majority?',
    because:
      'The loyal lieutenant has no majority for the commander’s order, and cannot tell who lies. With one traitor, oral messages need four generals.',
    solution: [
      { atMs: 0, do: 'byzantine', node: 'n3', strategy: 'manual' },
      {
        atMs: 150,
        do: 'send',
        node: 'n3',
        type: 'order',
        parts: { path: 'n1:n3', value: 'retreat' },
        recipients: ['n2'],
      },
    ],
    notes:
      'After the exercise, let the class try the same with four generals in the sandbox. No choice of messages works, because the traitor supplies only one of each lieutenant’s three values. The variant with a traitorous commander shows why L1 cannot do better: it receives exactly the same two messages there. Silence is also enough for the traitor, because a missing message counts as “retreat”.',
  },
  expect: [
    { check: 'commander-obeyed', holds: false },
    { measure: 'retreating', min: 1, max: 1 },
    { measure: 'messagesSent', min: 4, max: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A fourth general',
      patch: {
        nodes: [
          { id: 'n1', name: 'C', at: [0.5, 0.14] },
          { id: 'n2', name: 'L1', at: [0.2, 0.48] },
          { id: 'n3', name: 'L2', at: [0.8, 0.48] },
          { id: 'n4', name: 'L3', at: [0.5, 0.82] },
        ],
        stops: [
          {
            when: 251,
            say: 'L2 told the same lie, but L3 relayed the true order. L1 and L3 each have two values for “attack” and one for “retreat”, so both attack.',
          },
        ],
      },
      expect: [
        { check: 'commander-obeyed', holds: true },
        { check: 'lieutenants-agree', holds: true },
        { measure: 'attacking', min: 2, max: 2 },
        { measure: 'messagesSent', min: 9, max: 9 },
      ],
      price: { measure: 'messagesSent', says: 'The fix needs a fourth general, and 9 messages instead of 4.' },
    },
    {
      id: 'traitorous-commander',
      title: 'C is the traitor, and L2 is loyal',
      patch: {
        script: [{ atMs: 0, do: 'byzantine', node: 'n1', strategy: 'split' }],
        stops: [
          {
            when: 251,
            say: 'L1 again has “attack” from C and “retreat” from L2, so it cannot distinguish this run from the first. Here it must agree with L2, and retreating achieves that.',
          },
        ],
      },
      expect: [
        { check: 'lieutenants-agree', holds: true },
        { measure: 'retreating', min: 2, max: 2 },
      ],
    },
  ],
}
