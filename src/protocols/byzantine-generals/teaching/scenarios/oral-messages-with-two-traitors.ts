import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'Q2',
  title: 'Oral messages: two traitors',
  question:
    'Seven generals run OM(1), and two of them are traitors. Seven is more than 3 × 2. Do the loyal lieutenants agree?',
  sources: [
    {
      title: 'The Byzantine Generals Problem, ACM TOPLAS 4(3), §3',
      author: 'Leslie Lamport, Robert Shostak and Marshall Pease',
      year: 1982,
      url: 'https://doi.org/10.1145/357172.357176',
    },
  ],
  model:
    'A round lasts 100 ms, and every message takes 60 ms. The commander, C, and the lieutenant L6 are traitors. Each says “attack” to the first half of the other lieutenants, rounded down, and “retreat” to the rest.',
  card: {
    minutes: 7,
    needs: ['three-generals'],
    terms: ['oral message', 'equivocation', 'interactive consistency'],
  },
  protocol: 'generals',
  knobs: { algorithm: 'oral', m: 1 },
  nodes: Array.from({ length: 7 }, (_, i) => ({ id: `n${i + 1}`, name: i === 0 ? 'C' : `L${i}` })),
  clients: 0,
  network: { delayMs: [60, 60] },
  seed: 1,
  endMs: 400,
  pace: 40,
  workload: [],
  script: [
    { atMs: 0, do: 'byzantine', node: 'n1', strategy: 'split' },
    { atMs: 0, do: 'byzantine', node: 'n7', strategy: 'split' },
  ],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 180,
      say: 'C sent “attack” to L1, L2 and L3, and “retreat” to L4, L5 and L6. This is called equivocation. The loyal lieutenants now relay what they received. L6 relays “attack” to L1 and L2, and “retreat” to the rest.',
      ask: 'C sent “attack” only to L1, L2 and L3, and L6 relays it only to L1 and L2. Each lieutenant follows the majority of six values, and retreats on a tie. Do the five loyal lieutenants agree?',
      options: [
        { say: 'Yes, all five attack' },
        { say: 'Yes, all five retreat' },
        { say: 'No, only two attack', right: true },
        { say: 'No, only three attack' },
      ],
      because:
        'The loyal lieutenants supply three values for “attack” and two for “retreat”, so L6’s value decides. L1 and L2 count 4 to 2 and attack. L3, L4 and L5 count 3 to 3 and retreat.',
    },
    {
      when: 251,
      say: 'The loyal lieutenants disagree, which violates IC1. There are enough generals, but not enough rounds: the lieutenants never compare what L6 told them.',
    },
  ],
  beats: [
    { atMs: 50, say: 'Round 1: C sends “attack” to three lieutenants and “retreat” to the other three.' },
    { atMs: 150, say: 'Round 2: the lieutenants relay the order, and L6 sends different values.' },
    { atMs: 250, say: 'L1 and L2 attack, but L3, L4 and L5 retreat.', isBroken: true },
  ],
  stakes: {
    measure: 'dissenting',
    now: [
      'no two loyal lieutenants disagree',
      'one loyal lieutenant disagrees with another',
      '{count} loyal lieutenants disagree with the others',
    ],
  },
  lesson: {
    textbook: 'The oral messages algorithm OM(m)',
    principle:
      'With oral messages, tolerating m traitors takes more than 3m generals and also m + 1 rounds. In OM(m), each lieutenant distributes the order that it received with OM(m − 1).',
    notes:
      'In the fixed run, select L1 and read its tree. L6 told L1 “attack”, but three of the four other loyal lieutenants report that L6 told them “retreat”. So L1 uses “retreat” for L6, as all loyal lieutenants do. The number of messages grows exponentially with m: ten generals need 3,609 messages for OM(3).',
  },
  expect: [
    { check: 'lieutenants-agree', holds: false },
    { measure: 'attacking', min: 2, max: 2 },
    { measure: 'retreating', min: 3, max: 3 },
    { measure: 'messagesSent', min: 36, max: 36 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'OM(2), with a third round',
      patch: {
        knobs: { m: 2 },
        stops: [
          {
            when: 280,
            say: 'In round 3, the lieutenants relay what the other lieutenants told them, including the values from L6. Each packet holds four messages.',
          },
          {
            when: 351,
            say: 'L6 told three of the five loyal lieutenants “retreat”, so all five use “retreat” for L6. They now have the same six values, count 3 to 3, and retreat together.',
          },
        ],
      },
      expect: [
        { check: 'lieutenants-agree', holds: true },
        { measure: 'retreating', min: 5, max: 5 },
        { measure: 'messagesSent', min: 156, max: 156 },
      ],
      price: { measure: 'messagesSent', says: 'OM(2) takes a third round, and 156 messages instead of 36.' },
    },
  ],
}
