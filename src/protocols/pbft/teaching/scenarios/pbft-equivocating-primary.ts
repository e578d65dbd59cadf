import type { Scenario } from '#kit'

const slot = { view: 0, seq: 1 }

const commitTo = (recipient: string, request: string) =>
  ({
    atMs: 35,
    do: 'send',
    node: 'n1',
    type: 'commit',
    parts: { ...slot, request, replica: 'n1' },
    recipients: [recipient],
  }) as const

const proposeTo = (recipients: readonly string[], request: string) =>
  ({ atMs: 12, do: 'send', node: 'n1', type: 'prePrepare', parts: { ...slot, request }, recipients }) as const

const script: Scenario['script'] = [
  { atMs: 0, do: 'byzantine', node: 'n1', strategy: 'manual' },
  proposeTo(['n2', 'n3'], 'A'),
  proposeTo(['n4'], 'B'),
  commitTo('n2', 'A'),
]

const withSecondTraitor: Scenario['script'] = [
  { atMs: 0, do: 'byzantine', node: 'n3', strategy: 'equivocate' },
  ...script,
  commitTo('n4', 'B'),
]

export const scenario: Scenario = {
  v: 1,
  id: 'Q5',
  title: 'PBFT: an equivocating primary',
  question:
    'A Byzantine primary gives the same sequence number to two requests. Can it make correct replicas disagree?',
  sources: [
    {
      title: 'Practical Byzantine Fault Tolerance, OSDI, §4.2 and §4.4',
      author: 'Miguel Castro and Barbara Liskov',
      year: 1999,
    },
  ],
  model:
    'Every message takes 10 ms. S1 sends only the messages in the script, and cannot forge a signature. The replicas’ retransmission timeout is longer than the run. Unlike in the paper, the primary also has a view-change timer.',
  card: {
    minutes: 10,
    needs: ['pbft-normal-operation'],
    terms: ['equivocation', 'view change', 'prepared certificate'],
  },
  protocol: 'pbft',
  knobs: { clientTimeoutMs: 90, viewTimeoutMs: 100, statusMs: 1000 },
  nodes: [
    { id: 'n1', name: 'S1', at: [0.34, 0.2], upright: [0.22, 0.32] },
    { id: 'n2', name: 'S2', at: [0.66, 0.2], upright: [0.78, 0.32] },
    { id: 'n3', name: 'S3', at: [0.66, 0.72], upright: [0.78, 0.72] },
    { id: 'n4', name: 'S4', at: [0.34, 0.72], upright: [0.22, 0.72] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.1, 0.46], upright: [0.3, 0.08] },
    { id: 'c2', name: 'Ben', at: [0.9, 0.46], upright: [0.7, 0.08] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
  seed: 1,
  endMs: 190,
  pace: 8,
  workload: [
    { atMs: 0, client: 'c1', op: 'submit', value: 'A' },
    { atMs: 0, client: 'c2', op: 'submit', value: 'B' },
  ],
  script,
  stops: [
    {
      when: 50,
      say: 'S1 proposed A as number 1 to S2 and S3, but B as number 1 to S4. This is called equivocation. S1 sent its COMMIT only to S2, so only S2 has executed A.',
      ask: 'S4 has accepted B as number 1, and S1 may send anything from now on. Can S4 ever execute B as number 1?',
      options: [
        { say: 'Yes, if S1 sends it a COMMIT for B' },
        { say: 'Yes, in a later view' },
        { say: 'No', right: true },
      ],
      because:
        'In view 0, B needs a PREPARE from S2 or S3, and both have voted for A. A later view needs VIEW-CHANGE messages from three replicas. They include S2 or S3, and both have a prepared certificate for A.',
    },
    {
      when: 137,
      say: 'S2 is the primary of view 1. Its NEW-VIEW contains three VIEW-CHANGE messages, and two of them prove that A prepared as number 1. So A keeps number 1, and B gets number 2.',
    },
    {
      when: 177,
      say: 'All correct replicas have executed A and then B. S2 voted for A again in view 1, but did not execute it twice. S1 could only delay the requests.',
    },
  ],
  beats: [
    { atMs: 0, say: 'Ana sends request A and Ben sends request B to the Byzantine primary, S1.' },
    { atMs: 12, say: 'S1 proposes A as number 1 to S2 and S3, but B to S4.' },
    { atMs: 32, say: 'A is prepared at S2 and S3. B has only S4’s PREPARE.' },
    { atMs: 45, say: 'Only S2 gets a third COMMIT, from S1, and executes A.' },
    { atMs: 90, say: 'Ana and Ben time out and resend their requests to all replicas.' },
    { atMs: 122, say: 'S3 and S4 time out and send VIEW-CHANGE.' },
    { atMs: 132, say: 'S2 joins them and starts view 1, with A as number 1 and B as number 2.' },
    { atMs: 162, say: 'S3 and S4 execute A, and all three correct replicas execute B.' },
  ],
  stakes: {
    measure: 'requestLatencyMs',
    atMost: 150,
    now: ['no request has completed', 'the slowest request takes {count} ms'],
  },
  lesson: {
    textbook: 'PBFT view change',
    principle:
      'If a correct replica has executed a request, f + 1 correct replicas have prepared it. Every quorum of VIEW-CHANGE messages includes one of them, so the request keeps its sequence number.',
    goal: 'Break agreement: make two correct replicas execute different requests as number 1. Keep all safety rules on.',
    reached: {
      expect: [{ check: 'agreement', holds: false }],
      faultKinds: ['byzantine', 'drop', 'hold', 'cut', 'partition', 'slowLink', 'timeout'],
      settings: {},
      may: { change: ['send', 'byzantine'], break: ['correct-results'] },
    },
    hint: 'One traitor is not enough. Make S3 Byzantine too. S4 then needs a second PREPARE and two more COMMITs for B.',
    because:
      'Two quorums of three among four replicas may share only two replicas. If both are Byzantine, they can support a different request in each quorum.',
    solution: withSecondTraitor,
    notes:
      'Let the class try with S1 alone first. The quorums {S1, S2, S3} and {S1, S3, S4} share only S1 and S3, so agreement depends on one of these two being correct. Tolerating two traitors takes seven replicas.',
  },
  expect: [
    { check: 'agreement', holds: true },
    { check: 'requests-complete', holds: true },
    { measure: 'highestView', min: 1, max: 1 },
    { measure: 'requestLatencyMs', min: 172, max: 172 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Shorter timeouts',
      patch: {
        knobs: { clientTimeoutMs: 70, viewTimeoutMs: 60 },
        stops: [
          {
            when: 137,
            say: 'S3 and S4 suspected S1 after 60 ms instead of 100 ms, so both clients already have their results. The order is the same: timeouts affect only liveness, never agreement.',
          },
        ],
      },
      expect: [
        { check: 'agreement', holds: true },
        { measure: 'requestLatencyMs', min: 132, max: 132 },
      ],
      price: { words: 'With shorter timeouts, a slow network is more likely to cause a needless view change.' },
    },
    {
      id: 'two-traitors',
      title: 'A second traitor',
      patch: {
        script: withSecondTraitor,
        stops: [
          {
            when: 50,
            say: 'S3 has voted for both requests, and S1 has sent a COMMIT for each. S2 has executed A as number 1, and S4 has executed B. Four replicas tolerate only one traitor.',
          },
        ],
      },
      expect: [{ check: 'agreement', holds: false }],
    },
    {
      id: 'unchecked-new-view',
      title: 'The new primary lies, and backups do not check NEW-VIEW',
      patch: {
        knobs: { clientTimeoutMs: 55, viewTimeoutMs: 50 },
        rulesOff: ['check-new-view'],
        workload: [
          { atMs: 0, client: 'c1', op: 'submit', value: 'A' },
          { atMs: 30, client: 'c2', op: 'submit', value: 'B' },
        ],
        script: [
          { atMs: 0, do: 'byzantine', node: 'n2', strategy: 'lieInViewChange' },
          { atMs: 25, do: 'partition', sides: [['n1'], ['n2', 'n3', 'n4', 'c1', 'c2']] },
          { atMs: 150, do: 'heal' },
        ],
        stops: [
          {
            when: 160,
            say: 'Here S1 is correct and S2 is the traitor. S3 and S4 executed A as number 1 while S1 was cut off. Their VIEW-CHANGE messages report A, but S2’s NEW-VIEW proposes B as number 1.',
          },
          {
            when: 187,
            say: 'The backups accepted NEW-VIEW without recomputing it, so S1 has executed B as number 1.',
          },
        ],
      },
      expect: [{ check: 'agreement', holds: false }],
    },
    {
      id: 'five-replicas',
      title: 'Five replicas with quorums of 2f + 1',
      patch: {
        rulesOff: ['quorums-grow-with-n'],
        nodes: [
          { id: 'n1', name: 'S1', at: [0.5, 0.14], upright: [0.5, 0.26] },
          { id: 'n2', name: 'S2', at: [0.72, 0.38], upright: [0.82, 0.46] },
          { id: 'n3', name: 'S3', at: [0.64, 0.76], upright: [0.74, 0.76] },
          { id: 'n4', name: 'S4', at: [0.36, 0.76], upright: [0.26, 0.76] },
          { id: 'n5', name: 'S5', at: [0.28, 0.38], upright: [0.18, 0.46] },
        ],
        script: [
          { atMs: 0, do: 'byzantine', node: 'n1', strategy: 'manual' },
          proposeTo(['n2', 'n3'], 'A'),
          proposeTo(['n4', 'n5'], 'B'),
          commitTo('n2', 'A'),
          commitTo('n4', 'B'),
        ],
        stops: [
          {
            when: 50,
            say: 'Five replicas still tolerate only f = 1. The quorums {S1, S2, S3} and {S1, S4, S5} have 2f + 1 replicas each, but they share only the traitor. S2 has executed A and S4 has executed B. With five replicas, a quorum needs four.',
          },
        ],
      },
      expect: [{ check: 'agreement', holds: false }],
    },
  ],
}
