import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'Q6',
  title: 'PBFT without the commit phase',
  question: 'Replicas execute a request as soon as it is prepared. Is that safe if no replica lies?',
  sources: [
    {
      title: 'Practical Byzantine Fault Tolerance, OSDI, §4.2 and §4.5.1',
      author: 'Miguel Castro and Barbara Liskov',
      year: 1999,
    },
  ],
  model:
    'Every message takes 10 ms, and all four replicas are correct. The replicas’ retransmission timeout is longer than the run, so the three lost messages are not resent.',
  card: {
    minutes: 7,
    needs: ['pbft-equivocating-primary'],
    terms: ['prepared certificate', 'view change', 'commit'],
  },
  protocol: 'pbft',
  knobs: { clientTimeoutMs: 70, viewTimeoutMs: 100, statusMs: 1000 },
  rulesOff: ['commit-phase'],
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
  endMs: 178,
  pace: 8,
  workload: [
    { atMs: 0, client: 'c1', op: 'submit', value: 'A' },
    { atMs: 40, client: 'c2', op: 'submit', value: 'B' },
  ],
  script: [
    { atMs: 5, do: 'drop', from: 'n1', to: 'n2', type: 'prePrepare', nth: 1 },
    { atMs: 15, do: 'drop', from: 'n3', to: 'n4', type: 'prepare', nth: 1 },
    { atMs: 15, do: 'drop', from: 'n4', to: 'n3', type: 'prepare', nth: 1 },
    {
      atMs: 32,
      do: 'partition',
      sides: [
        ['n1', 'c1'],
        ['n2', 'n3', 'n4', 'c2'],
      ],
    },
  ],
  stops: [
    {
      when: 45,
      say: 'Three messages were lost, so A is prepared only at S1. S1 has executed A as number 1 and is now cut off. S3 and S4 have accepted A’s PRE-PREPARE, and Ben is sending request B.',
      ask: 'S2, S3 and S4 will change to view 1. Which request gets number 1 there?',
      options: [
        { say: 'A, because S1 has executed it' },
        { say: 'A, because S3 and S4 have accepted it' },
        { say: 'B', right: true },
      ],
      because:
        'A VIEW-CHANGE message reports only prepared certificates, and only S1 has one for A. So number 1 is free in view 1, and the new primary, S2, gives it to the only request that it is waiting for.',
    },
    {
      when: 155,
      say: 'S1 has executed A as number 1, and the others have executed B. A prepared certificate rules out other requests only in its own view. S1 did not know whether any other replica had one.',
    },
  ],
  beats: [
    { atMs: 10, say: 'S1 proposes A as number 1. The PRE-PREPARE to S2 is lost.' },
    { atMs: 20, say: 'S3 and S4 send PREPARE. The two PREPAREs between them are lost.' },
    { atMs: 30, say: 'A is prepared only at S1, which executes it at once.' },
    { atMs: 40, say: 'A partition separates S1 and Ana from the others. Ben sends B to S1.' },
    { atMs: 110, say: 'Ben times out and resends B to all replicas.' },
    { atMs: 120, say: 'S3 and S4 time out and send VIEW-CHANGE without any certificate.' },
    { atMs: 130, say: 'S2 starts view 1 and proposes B as number 1.' },
    { atMs: 150, say: 'S2, S3 and S4 execute B as number 1, but S1 has executed A.', isBroken: true },
  ],
  stakes: {
    measure: 'disputedNumbers',
    now: [
      'the replicas agree on every sequence number',
      'two requests are executed with the same sequence number',
      'the replicas disagree on {count} sequence numbers',
    ],
  },
  lesson: {
    textbook: 'The commit phase of PBFT',
    principle:
      'A replica may execute a request only once it knows that a quorum has prepared it. Only then is the request certain to survive a view change.',
    notes:
      'For four replicas, the commit phase adds 12 messages to the other 17, and the latency grows from four message delays to five. No replica lies in this run: lost messages and a partition are enough.',
  },
  expect: [
    { check: 'agreement', holds: false },
    { measure: 'disputedNumbers', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'With the commit phase',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 45,
            say: 'A is prepared at S1, but S1 has only its own COMMIT. It needs three, so it does not execute A.',
          },
          {
            when: 172,
            say: 'View 1 has again given number 1 to B. That is safe, because no replica has executed A. Ana keeps resending A, which can get a later number once the partition heals.',
          },
        ],
      },
      expect: [
        { check: 'agreement', holds: true },
        { measure: 'disputedNumbers', max: 0 },
      ],
      price: { words: 'Each request takes N(N − 1) more messages and one more message delay.' },
    },
  ],
}
