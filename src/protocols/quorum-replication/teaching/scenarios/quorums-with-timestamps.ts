import type { Scenario } from '#kit'

const skewClock = (node: string, offsetMs: number): Scenario['script'] => [{ atMs: 50, do: 'skew', node, offsetMs }]

export const scenario: Scenario = {
  v: 1,
  id: 'G9',
  title: 'Quorums with timestamps',
  question: 'Reads and writes use majorities, and versions are timestamps. What if one client’s clock is wrong?',
  sources: [
    {
      title: 'Dynamo, “Data Versioning”',
      author: 'Apache Cassandra documentation',
      year: 2026,
      url: 'https://github.com/apache/cassandra/blob/trunk/doc/modules/cassandra/pages/architecture/dynamo.adoc',
    },
    {
      title: 'Guarantees, “Lightweight transactions with linearizable consistency”',
      author: 'Apache Cassandra documentation',
      year: 2026,
      url: 'https://github.com/apache/cassandra/blob/trunk/doc/modules/cassandra/pages/architecture/guarantees.adoc',
    },
    {
      title: 'Query timestamps',
      author: 'Cassandra Java driver manual',
      year: 2026,
      url: 'https://github.com/apache/cassandra-java-driver/blob/4.x/manual/core/query_timestamps/README.md',
    },
    {
      title: 'Use transaction ID to determine write time',
      author: 'AppScale pull request 2330',
      year: 2017,
      url: 'https://github.com/AppScale/gts/pull/2330',
    },
  ],
  model:
    'One key has three replicas, and R = W = 2. As in the Java driver, a node’s timestamps increase even if its clock is set back. Our model breaks ties by the writer’s id, and leaves out columns, deletes and lightweight transactions. The fix reads a counter from a quorum. That stands in for AppScale’s transaction ids, and is not a Cassandra setting. The times are our own example, and the conclusion that larger quorums do not help is ours too.',
  outage: {
    system: 'Cassandra',
    kind: 'documented behavior',
    result: 'lost write',
    summary: 'Two clients write to a majority of the replicas in turn, and one client’s clock is five seconds ahead.',
    report:
      'Cassandra gives each write a timestamp, and the highest one wins. Its documentation says that correctness depends on the clocks. The timestamp comes from the client, which is the default in Java driver 4, or else from the coordinator. In 2017, AppScale changed its code because a later write through a coordinator whose clock is behind could lose to an earlier write.',
    versions:
      'This is Cassandra’s design, and the documentation names no affected versions. The sources name no setting that prevents it.',
    remedy:
      'The documentation advises synchronizing the clocks with NTP, which only reduces the skew. AppScale, which already prevented concurrent writes with a lock, took its timestamps from transaction ids instead of a clock. We infer that every writer must do the same. Cassandra’s lightweight transactions are linearizable, at the cost of running Paxos.',
    settings: [
      { id: 'versionsFrom', name: 'timestamp-generator.class' },
      { id: 'writeQuorum', name: 'consistency level' },
      { id: 'readQuorum', name: 'consistency level' },
    ],
  },
  card: {
    minutes: 6,
    needs: ['read-and-write-quorums', 'last-write-wins-clock-skew'],
    terms: ['quorum', 'clock skew', 'last write wins', 'lost write'],
  },
  protocol: 'quorum',
  knobs: { versionsFrom: 'client-clock', repair: 'before-answer' },
  nodes: 3,
  clients: 2,
  network: { delayMs: [40, 40], clientDelayMs: [40, 40] },
  seed: 1,
  endMs: 2600,
  pace: 80,
  workload: [
    { atMs: 200, client: 'c1', op: 'write', key: 'x', value: 'old', to: 'n1' },
    { atMs: 800, client: 'c2', op: 'write', key: 'x', value: 'new', to: 'n2' },
    { atMs: 1400, client: 'c1', op: 'read', key: 'x', to: 'n1' },
  ],
  script: skewClock('c1', 5000),
  stops: [
    {
      when: 820,
      say: 'Each client takes its timestamps from its own clock, and Ana’s is 5 s ahead. All three replicas store her “old”. Now Ben writes “new”, and then Ana reads x.',
      ask: 'Which quorum sizes would make Ana read “new”?',
      options: [
        { say: 'R = 2 and W = 2, because they overlap' },
        { say: 'Only R = 3 and W = 3' },
        { say: 'No quorum size would', right: true },
      ],
      because:
        '“Old” has the timestamp 5.2 s, and “new” has 0.8 s. Every replica keeps the higher timestamp, so asking more replicas does not help.',
    },
    {
      when: 1560,
      say: 'The replicas acknowledged “new” but discarded it. Ben got an OK, but Ana reads “old”. The quorums overlap, and every server’s clock is correct.',
    },
  ],
  beats: [
    { atMs: 50, say: 'Ana’s clock is five seconds ahead.' },
    { atMs: 280, say: 'The replicas store her “old” with the timestamp 5.2 s.' },
    { atMs: 800, say: 'Later, Ben writes “new” with the timestamp 0.8 s.' },
    { atMs: 960, say: 'Ben gets an OK, but every replica has discarded “new”.', isBroken: true },
    { atMs: 1560, say: 'Ana reads from a majority and gets “old”.' },
  ],
  lesson: {
    textbook: 'Last write wins with quorums',
    principle:
      'Overlapping quorums let a read find the highest acknowledged version. If versions are timestamps from skewed clocks, that may not be the latest write.',
    goal: 'Keep the jump of Ana’s clock, and save Ben’s write by changing a clock.',
    reached: {
      expect: [
        { measure: 'ackedLost', max: 0, missed: 'Ben’s write was lost.' },
        { measure: 'ok', min: 3, missed: 'Only {came} of the 3 requests succeeded.' },
      ],
      faultKinds: ['skew', 'drift'],
      keepsFaults: true,
      may: {},
    },
    hint: 'Ben’s timestamp must be higher than Ana’s. Correcting her clock after her write is too late.',
    because:
      'Ben’s write now wins the comparison of timestamps. Quorums make a read see the highest timestamp, but the clocks decide which write has it.',
    solution: [...skewClock('c1', 5000), { atMs: 600, do: 'skew', node: 'c2', offsetMs: 5000 }],
    notes:
      'Ask whose clock matters: synchronizing only the database servers does not help if the clients assign the timestamps. Correcting Ana’s clock does not change the stored timestamp, so Ben’s writes lose until his clock passes 5.2 s.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'linearizable', holds: false },
    { measure: 'ackedLost', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Versions from a counter instead of a clock',
      patch: {
        knobs: { versionsFrom: 'quorum' },
        stops: [
          {
            when: 1040,
            say: 'S2 first asked a quorum for the highest version, 1, and gave “new” version 2. This is not a Cassandra setting: every writer has to supply such numbers as its timestamps. Of two concurrent writes, still only one remains.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'linearizable', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { measure: 'ackLatencyMs', says: 'A write takes 240 ms instead of 160 ms.' },
    },
    {
      id: 'all',
      title: 'Read and write all three replicas',
      patch: { knobs: { readQuorum: 3, writeQuorum: 3 }, stops: null },
      expect: [{ measure: 'ackedLost', min: 1, max: 1 }],
    },
    {
      id: 'synchronized',
      title: 'Clocks that are synchronized to within 20 ms',
      patch: {
        script: skewClock('c1', 20),
        stops: [
          {
            when: 960,
            say: 'The writes are 600 ms apart, and the clocks differ by only 20 ms, so “new” wins. Writes that are less than 20 ms apart can still get their timestamps in the wrong order.',
          },
        ],
      },
      expect: [{ measure: 'ackedLost', max: 0 }],
    },
    {
      id: 'coordinator-clock',
      title: 'Timestamps from the coordinators, and S1’s clock is ahead',
      patch: {
        knobs: { versionsFrom: 'coordinator-clock' },
        script: skewClock('n1', 5000),
        stops: [
          {
            when: 960,
            say: 'Now the servers’ clocks matter instead of the clients’. S1 gave “old” the timestamp 5.24 s, and S2 gave “new” 0.84 s, so Ben’s write is lost again.',
          },
        ],
      },
      expect: [{ measure: 'ackedLost', min: 1, max: 1 }],
    },
  ],
}
