import type { Scenario } from '#kit'

const partition: Scenario['script'] = [
  {
    atMs: 1005,
    do: 'partition',
    sides: [
      ['n1', 'c1', 'c3'],
      ['n2', 'n3', 'c2'],
    ],
  },
]

export const scenario: Scenario = {
  v: 1,
  id: 'J8',
  title: 'Reads during a partition',
  question:
    'Chi’s read shows that Ana has booked seat 2. Can the seat be available a moment later, even though Ana never canceled?',
  sources: [
    {
      title: 'Jepsen: VoltDB 6.3',
      author: 'Kyle Kingsbury',
      year: 2016,
      url: 'https://jepsen.io/analyses/voltdb-6-3',
    },
    {
      title: 'VoltDB, pull request 3618: Add a way to choose between fast and safe reads',
      author: 'John Hugg',
      year: 2016,
      url: 'https://github.com/VoltDB/voltdb/pull/3618',
    },
  ],
  model:
    'Jepsen’s test of VoltDB 6.3 found stale reads and dirty reads. That version served a read from a single replica, as in the original run. Version 6.4 added safe reads, which went to all replicas, as in our fix. The old ones are called fast reads and were deprecated in 2017. The seats and the timing are invented.',
  card: {
    minutes: 6,
    needs: ['k-safety'],
    terms: ['dirty read', 'replica', 'VoltDB'],
  },
  protocol: 'partitioned-store',
  knobs: { partitions: 1, kSafety: 2, stock: 20 },
  nodes: [
    { id: 'n1', at: [0.5, 0.22] },
    { id: 'n2', at: [0.34, 0.66] },
    { id: 'n3', at: [0.74, 0.66] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.12, 0.2] },
    { id: 'c2', name: 'Ben', at: [0.1, 0.6] },
    { id: 'c3', name: 'Chi', at: [0.88, 0.2] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 4700,
  pace: 130,
  workload: [
    { atMs: 505, client: 'c2', op: 'order', key: 'seat', value: 'Ben' },
    { atMs: 1105, client: 'c1', op: 'order', key: 'seat', value: 'Ana', to: 'n1' },
    { atMs: 1205, client: 'c3', op: 'read', key: 'seat', to: 'n1' },
    { atMs: 3005, client: 'c2', op: 'read', key: 'seat', to: 'n2' },
    { atMs: 3505, client: 'c2', op: 'order', key: 'seat', value: 'Ben', to: 'n2' },
  ],
  script: [...partition],
  stops: [
    {
      when: 1215,
      say: 'S1 has assigned seat 2 to Ana but has not acknowledged her order. It is waiting for S2 and S3 and has not detected the partition yet. Chi has read the seats from S1 and got an immediate response: seat 1 is Ben’s, and seat 2 is Ana’s.',
      ask: 'Can seat 2 be free a moment later, even if Ana never cancels?',
      options: [
        { say: 'No: the order is in the database' },
        { say: 'Yes', right: true },
        { say: 'Only if S1 crashes' },
        { say: 'Only if Chi read from a stale replica' },
      ],
      because:
        'Chi read the newest data, but it was not committed. This is a dirty read. Only S1 has Ana’s order, so if S2 and S3 continue without S1, the order is lost.',
    },
    {
      when: 3540,
      say: 'S1 received no heartbeats and shut down. S2 and S3 kept running. They had no record that seat 2 was taken, so they sold it to Ben. Ana’s order was never acknowledged, but Chi saw it in a dirty read.',
    },
  ],
  beats: [
    { atMs: 529, say: 'Ben orders seat 1, and all three servers store the order.' },
    { atMs: 1005, say: 'A partition isolates S1, Ana and Chi from the rest.' },
    { atMs: 1112, say: 'Ana orders seat 2, but only S1 receives the order.' },
    { atMs: 1209, say: 'Chi reads from S1 and sees that Ana has seat 2.' },
    { atMs: 1620, say: 'S2 and S3 continue without S1 and without Ana’s order.', isBroken: true },
    { atMs: 3009, say: 'Ben reads from S2 and sees that only seat 1 is taken.' },
    { atMs: 3529, say: 'Ben orders a seat and gets seat 2.' },
  ],
  stakes: {
    measure: 'dirtyReads',
    now: ['there is no dirty read', 'there is a dirty read'],
  },
  lesson: {
    textbook: 'Dirty read',
    principle:
      'A read should return only committed data, because an uncommitted write can still be lost after a client has acted on it.',
    goal: 'Let the partition delay Ana’s order. Then heal it early enough for the order that Chi reads to be committed.',
    reached: {
      expect: [
        { measure: 'dirtyReads', max: 0, missed: 'Chi’s read returned an order that was later lost.' },
        { measure: 'ok', min: 5, missed: 'Successful requests: {came} of 5.' },
        {
          measure: 'ackLatencyP99Ms',
          min: 200,
          missed: 'Ana’s order must be delayed by the partition and then acknowledged.',
        },
      ],
      faultsMax: 0,
      may: { change: ['heal'] },
    },
    hint: 'After 0.7 s without heartbeats, the two sides declare each other dead. Part of that time has already passed when the partition starts, so heal within 0.1 s of Chi’s read.',
    because:
      'The partition heals before the two sides declare each other dead. Ana’s order is only delayed, so Chi reads nothing that is rolled back.',
    solution: [...partition, { atMs: 1300, do: 'heal', all: true }],
    notes:
      'Ask who was harmed. Ana’s order was never acknowledged, so no guarantee to her was violated, and the number of acknowledged writes lost is 0. But Chi read an order that was never committed, and she may have printed it, paid for it or passed it on. Then compare this with the exercise, in which Chi reads the same data at the same time and it turns out to be correct. Whether a fast read was correct may be decided only after it has returned. Ask where else a read is treated as “only a read”, and what is done with its result.',
  },
  expect: [
    { check: 'no-dirty-reads', holds: false },
    { measure: 'dirtyReads', min: 1, max: 1 },
    { measure: 'ackedLost', max: 0 },
    { measure: 'ok', min: 4, max: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Safe reads: a read waits for all replicas',
      patch: {
        knobs: { reads: 'safe' },
        stops: [
          {
            when: 1215,
            say: 'Chi’s read is now sequenced with the other calls, after Ana’s order. It returns only when all replicas have executed it. S1 cannot reach the other replicas, so Chi gets no response.',
          },
          {
            when: 3040,
            say: 'Chi got no response, so there was no dirty read. Ben read from S2, which responded only after S3 had also executed the read.',
          },
        ],
      },
      expect: [
        { check: 'no-dirty-reads', holds: true },
        { measure: 'dirtyReads', max: 0 },
        { measure: 'ok', min: 3, max: 3 },
      ],
      price: {
        measure: 'readWaitMs',
        says: 'The time that a read waits for the other replicas rises from 0 ms to 20 ms. If they are unreachable, the read gets no response.',
      },
    },
  ],
}
