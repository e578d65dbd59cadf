import type { Scenario } from '#kit'
import type { NoteName } from '../../general.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'F11',
  title: 'Byzantine generals',
  question:
    'The commander orders Ana to attack. Ben tells her that the order was to retreat. Can she tell who is lying?',
  sources: [
    {
      title: 'The Byzantine Generals Problem, ACM TOPLAS 4(3)',
      author: 'Leslie Lamport, Robert Shostak and Marshall Pease',
      year: 1982,
      url: 'https://doi.org/10.1145/357172.357176',
    },
  ],
  model:
    'Eli is the commander, and the others are his lieutenants. They run the oral messages algorithm OM(1): Eli sends his order in round 1, and the lieutenants relay it to each other in round 2. A round lasts 1 s, and a message takes 0.9 s. You can see who the traitor is, but the generals cannot. The guarantees do not cover a traitor’s decision.',
  card: {
    minutes: 7,
    needs: ['raft-leader-election'],
    terms: ['Byzantine fault', 'majority'],
  },
  protocol: 'generals',
  knobs: { algorithm: 'oral', m: 1, roundMs: 1000 },
  nodes: [
    { id: 'n1', name: 'Eli', at: [0.5, 0.22] },
    { id: 'n2', name: 'Ana', at: [0.28, 0.64] },
    { id: 'n3', name: 'Ben', at: [0.72, 0.64] },
  ],
  clients: 0,
  network: { delayMs: [900, 900] },
  seed: 1,
  endMs: 2500,
  pace: 300,
  workload: [{ atMs: 10, node: 'n1', op: 'orderAttack' }],
  script: [{ atMs: 0, do: 'byzantine', node: 'n3', strategy: 'retreat' }],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 1855,
      say: 'The commander, Eli, has ordered Ana to attack. Ben’s message is about to reach her. It says that Eli ordered him to retreat.',
      ask: 'Ana has only these two messages. Can she tell who is lying?',
      options: [
        { say: 'Yes, Ben is lying' },
        { say: 'Yes, Eli is lying' },
        { say: 'No', right: true },
        { say: 'Yes, both are lying' },
      ],
      because:
        'If Ben is lying, Ana gets these two messages. If Eli gave Ben a different order, she gets exactly the same two, so she cannot distinguish the cases. A node that sends false or conflicting messages has a Byzantine fault.',
      verdictAtMs: 0,
    },
    {
      when: { note: 'findsNoMajority' },
      say: 'Ana has one “attack” and one “retreat”. The agreed default for a tie is to retreat. So Ana retreats although Eli is loyal, and he attacks without her.',
    },
  ],
  beats: [
    { atMs: 50, say: 'Eli orders Ana and Ben to attack.' },
    { atMs: 1050, say: 'Both receive “attack”, but Ben relays “retreat” to Ana.' },
    { atMs: 2050, say: 'Ana’s two messages conflict, so she retreats. Eli attacks without her.', isBroken: true },
  ],
  stakes: {
    measure: 'retreating',
    now: ['no loyal lieutenant retreats', 'one loyal lieutenant retreats', '{count} loyal lieutenants retreat'],
  },
  lesson: {
    textbook: 'The Byzantine generals problem',
    principle:
      'Without signed messages, three nodes cannot tolerate one Byzantine node. Tolerating f Byzantine nodes requires at least 3f + 1 nodes.',
    goal: 'Remove Ben’s fault, so that he is loyal. Then make another general the traitor, so that both lieutenants retreat.',
    reached: {
      expect: [{ measure: 'retreating', min: 2, missed: 'Loyal lieutenants that retreat: {came}.' }],
      faultsMax: 1,
      faultKinds: ['byzantine'],
      may: { change: ['byzantine', 'send'] },
    },
    hint: 'Each lieutenant relays the order that they received. Whose lie would a loyal lieutenant pass on?',
    solution: [{ atMs: 0, do: 'byzantine', node: 'n1', strategy: 'split' }],
    notes:
      'Act out Ana’s situation with three people and two slips of paper, and let the class accuse someone. Then solve the exercise with the strategy “Split the lieutenants”: now Eli lies and Ben is loyal, but Ana holds the same two slips as before. That is the idea of the impossibility proof, although the paper warns against trusting such informal arguments. Trusting the commander does not help: if the lieutenants simply obey him, as in OM(0), he can split them. One variant shows this. One more lieutenant does help: with four generals, one traitor cannot make the loyal ones disagree. In general, tolerating f traitors requires 3f + 1 generals or unforgeable signatures.',
  },
  expect: [
    { check: 'commander-obeyed', holds: false },
    { measure: 'retreating', min: 1, max: 1 },
    { measure: 'messagesSent', min: 4, max: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'One more lieutenant',
      patch: {
        nodes: [
          { id: 'n1', name: 'Eli', at: [0.5, 0.18] },
          { id: 'n2', name: 'Ana', at: [0.24, 0.5] },
          { id: 'n3', name: 'Ben', at: [0.76, 0.5] },
          { id: 'n4', name: 'Chi', at: [0.5, 0.8] },
        ],
        stops: [
          {
            when: { note: 'followsMajority', nth: 2 },
            say: 'Ben tells Ana the same lie, but Chi correctly relays “attack”. The majority is two to one, so Ana attacks.',
          },
        ],
      },
      expect: [
        { check: 'commander-obeyed', holds: true },
        { check: 'lieutenants-agree', holds: true },
        { measure: 'retreating', max: 0 },
        { measure: 'messagesSent', min: 9, max: 9 },
      ],
      price: { measure: 'messagesSent', says: 'The fix needs one more lieutenant and 9 messages instead of 4.' },
    },
    {
      id: 'two-tongues',
      title: 'Lieutenants simply obey Eli, but Eli lies',
      patch: {
        model:
          'Eli is the commander, and the others are his lieutenants. They run OM(0), which has only one round: each lieutenant obeys the order that it receives from Eli.',
        knobs: { m: 0 },
        endMs: 1500,
        script: [{ atMs: 0, do: 'byzantine', node: 'n1', strategy: 'split' }],
        stops: [
          {
            when: { note: 'usesOnlyValue', nth: 2 },
            say: 'Eli ordered Ana to attack and Ben to retreat. Each of them obeys Eli without asking the other, so two loyal lieutenants make different decisions.',
          },
        ],
      },
      expect: [
        { check: 'lieutenants-agree', holds: false },
        { measure: 'attacking', min: 1, max: 1 },
        { measure: 'retreating', min: 1, max: 1 },
      ],
    },
  ],
}
