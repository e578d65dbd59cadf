import type { Scenario } from '#kit'

const cableCut: Scenario['script'][number] = {
  atMs: 4005,
  do: 'partition',
  sides: [
    ['london', 'newyork', 'c1'],
    ['sydney', 'c2'],
  ],
}

export const scenario: Scenario = {
  v: 1,
  id: 'A13',
  title: 'PACELC: latency and consistency',
  question:
    'Ben lives in Sydney, close to a replica. Can his reads be instant and still reflect every completed write?',
  sources: [
    {
      title: 'Consistency Tradeoffs in Modern Distributed Database System Design (PACELC), IEEE Computer 45(2)',
      author: 'Daniel Abadi',
      year: 2012,
      url: 'https://www.cs.umd.edu/~abadi/papers/abadi-pacelc.pdf',
    },
  ],
  model:
    'Light in optical fiber takes 28 ms to travel from London to New York, so no message sent by cable can be faster. The delays from both cities to Sydney are also close to the physical limit. Real links are slower because cables do not run in straight lines.',
  card: {
    minutes: 7,
    needs: ['single-point-of-failure'],
    terms: ['replica', 'quorum', 'majority', 'partition', 'stale'],
  },
  protocol: 'quorum',
  knobs: {
    coordination: 'client',
    versionsFrom: 'own-count',
    readQuorum: 1,
    writeQuorum: 2,
    quorumTimeoutMs: 400,
  },
  nodes: [
    { id: 'london', name: 'London', region: 'London', at: [0.44, 0.3], upright: [0.5, 0.24] },
    { id: 'newyork', name: 'New York', region: 'New York', at: [0.16, 0.42], upright: [0.17, 0.52] },
    { id: 'sydney', name: 'Sydney', region: 'Sydney', at: [0.82, 0.66], upright: [0.82, 0.68] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', region: 'London', at: [0.7, 0.1], upright: [0.84, 0.08] },
    { id: 'c2', name: 'Ben', region: 'Sydney', at: [0.56, 0.84], upright: [0.5, 0.88] },
  ],
  network: {
    delayMs: [0.5, 0.5],
    regions: [
      { a: 'London', b: 'New York', delayMs: [28, 28] },
      { a: 'London', b: 'Sydney', delayMs: [85, 85] },
      { a: 'New York', b: 'Sydney', delayMs: [80, 80] },
    ],
  },
  seed: 1,
  endMs: 8000,
  pace: 100,
  workload: [
    { atMs: 100, every: 500, client: 'c1', op: 'write', key: 'x' },
    { atMs: 350, every: 500, client: 'c2', op: 'read', key: 'x' },
  ],
  script: [cableCut],
  stops: [
    {
      when: 860,
      say: 'Ben uses the first response, which comes from the Sydney replica after 1 ms. But that replica may lag behind the other two.',
      ask: 'How long would Ben wait if he needed responses from two of the three replicas?',
      options: [
        { say: '1 ms: his replica is nearby' },
        { say: '56 ms: a round trip between London and New York' },
        { say: '160 ms: a round trip to New York', right: true },
      ],
      because:
        'A majority quorum needs a second response, and the next closest replica is in New York: 80 ms there and 80 ms back. A faster computer cannot reduce that latency.',
      verdictAtMs: 0,
    },
    {
      when: 5400,
      say: 'The cable is cut, so Sydney is partitioned from the other replicas. Ben still gets responses in 1 ms, but they are stale: they show the value from before the partition.',
    },
  ],
  beats: [
    { atMs: 156.5, say: 'Ana writes in London, and New York acknowledges the write.' },
    { atMs: 352, say: 'Ben reads in Sydney, and the local replica responds immediately.' },
    { atMs: 4005, say: 'The cable to Sydney is cut.' },
    { atMs: 4157, say: 'Ana keeps writing, because London and New York form a quorum.' },
    { atMs: 4352, say: 'The Sydney replica does not receive the write, so Ben reads a stale value.', isBroken: true },
  ],
  stakes: {
    measure: 'staleReads',
    now: ['no read was stale', 'one read was stale', '{count} reads were stale'],
  },
  lesson: {
    textbook: 'Latency versus consistency (PACELC)',
    principle:
      'With distant replicas, either reads or writes must wait for a long round trip, or reads can be stale. Faster hardware cannot remove the delay caused by distance.',
    goal: 'Keep Ana connected to London. Partition the network so that all of Ben’s requests succeed and at least two of Ana’s time out.',
    reached: {
      expect: [
        {
          measure: 'unknown',
          by: 'c1',
          min: 2,
          missed: 'Requests from Ana that timed out: {came}. At least two must time out.',
        },
        { measure: 'unknown', by: 'c2', max: 0, missed: 'Requests from Ben that got no response: {came}.' },
        { measure: 'failed', by: 'c2', max: 0, missed: 'Requests from Ben that failed: {came}.' },
      ],
      faultsMax: 1,
      faultKinds: ['partition', 'cut'],
      keepsConnected: ['c1', 'london'],
      may: { change: ['partition'] },
    },
    hint: 'Ana’s writes need two of the three replicas. Which side of the partition is New York on?',
    because:
      'A request succeeds only if it reaches enough replicas. Ben’s requests still do, but Ana’s writes need two of the three.',
    solution: [
      {
        atMs: 4005,
        do: 'partition',
        sides: [
          ['london', 'c1'],
          ['newyork', 'sydney', 'c2'],
        ],
      },
    ],
    notes:
      'A telephone company needs machines everywhere because its customers are everywhere. So does any service that promises low latency worldwide. Have the class guess the latency before you show the fix. Then ask which design they would choose for a bank and which for a weather report. A student may ask for fast and fresh reads. If Ana waits for all three replicas (see the variant), Ben reads instantly and never misses a completed write. That does not guarantee linearizability: during a write, one reader can see the new value and a later reader the old one (see the scenario “Linearizability”). The trade-off is called PACELC: during a partition, a system chooses between availability and consistency, and otherwise between latency and consistency.',
  },
  expect: [
    { measure: 'readLatencyMs', max: 1 },
    { measure: 'ackLatencyMs', min: 56, max: 56 },
    { measure: 'staleReads', min: 8, max: 8 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Reads wait for two of three replicas',
      patch: {
        knobs: { readQuorum: 2 },
        stops: [
          {
            when: 5400,
            say: 'The Sydney replica is up, but one replica out of three is not a quorum. During the partition, Ben’s reads fail instead of returning stale values.',
          },
        ],
      },
      expect: [
        { measure: 'readLatencyMs', min: 160, max: 160 },
        { measure: 'staleReads', max: 0 },
        { measure: 'failed', min: 8 },
      ],
      price: {
        measure: 'readLatencyMs',
        says: 'Each of Ben’s reads takes 160 ms instead of 1 ms, and he cannot read during a partition.',
      },
    },
    {
      id: 'ana-waits',
      title: 'Writes wait for all three replicas',
      patch: {
        knobs: { writeQuorum: 3 },
        stops: [
          {
            when: 5400,
            say: 'Ben reads instantly and never misses a completed write, because a write is acknowledged only after Sydney has stored it. Ana waits longer, and none of her writes is acknowledged during the partition.',
          },
        ],
      },
      expect: [
        { measure: 'readLatencyMs', max: 1 },
        { measure: 'ackLatencyMs', min: 170, max: 170 },
        { measure: 'staleReads', max: 0 },
        { measure: 'unknown', min: 8 },
      ],
      price: {
        measure: 'ackLatencyMs',
        says: 'Each of Ana’s writes takes 170 ms instead of 56 ms, and none is acknowledged during a partition.',
      },
    },
  ],
}
