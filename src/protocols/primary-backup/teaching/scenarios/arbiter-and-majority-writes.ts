import type { Scenario } from '#kit'

const crash: Scenario['script'][number] = { atMs: 1900, do: 'crash', node: 'n2' }

export const scenario: Scenario = {
  v: 1,
  id: 'E17',
  title: 'Arbiters and majority writes',
  question: 'Two servers store the data, and a third one only votes. What happens when the backup crashes?',
  sources: [
    {
      title: 'Mitigate Performance Issues with PSA Replica Set',
      author: 'MongoDB manual',
      year: 2026,
      url: 'https://www.mongodb.com/docs/manual/tutorial/mitigate-psa-performance-issues/',
    },
    {
      title: 'Write Concern',
      author: 'MongoDB manual',
      year: 2026,
      url: 'https://www.mongodb.com/docs/manual/reference/write-concern/',
    },
    {
      title: 'Replication Internals',
      author: 'MongoDB',
      year: 2026,
      url: 'https://github.com/mongodb/mongo/blob/master/src/mongo/db/repl/README.md',
    },
  ],
  model:
    'Ana requests majority acknowledgement, and her own timeout takes the place of wtimeout. In the fixed run, S2 has no vote from the start, whereas a real operator removes the vote after the failure. Our arbiter votes once per term, and not while it sees another primary. It omits MongoDB’s rule that a voter rejects a candidate with an older log position. We left out priorities above 0, configuration versions, and the load that uncommitted writes put on the storage engine.',
  outage: {
    system: 'MongoDB',
    kind: 'documented behavior',
    result: 'blocked',
    summary: 'A replica set has a primary, a secondary and an arbiter, and the secondary crashes.',
    report:
      'If one data server of a primary-secondary-arbiter set is down, the other one is the primary. Writes with w: 1 succeed, but writes with w: "majority" cannot. Without wtimeout they wait indefinitely, and a timeout does not undo them.',
    versions:
      'The manual describes this as a property of the architecture, and names no version that changes it. MongoDB 5.0 made "majority" the default write concern, but such a replica set keeps w: 1 as its default.',
    remedy:
      'Set votes: 0 and priority: 0 for the failed member, and restore its vote once it has caught up. Until then, a majority write needs only one copy. The manual recommends a voting member with data instead of the arbiter, if possible.',
    settings: [
      { id: 'nonVoting', name: 'votes: 0, priority: 0' },
      { id: 'arbiters', name: 'arbiterOnly' },
      { id: 'ack', name: 'w' },
    ],
  },
  card: { minutes: 6, needs: ['write-concern'], terms: ['arbiter', 'majority', 'write concern'] },
  protocol: 'primary-backup',
  knobs: {
    ack: 'majority',
    failover: 'automatic',
    arbiters: 1,
    heartbeatMs: 250,
    detectMs: 600,
    stepDownMs: 700,
    clientTimeoutMs: 800,
  },
  nodes: [
    { id: 'n1', at: [0.42, 0.45] },
    { id: 'n2', at: [0.78, 0.18] },
    { id: 'n3', at: [0.78, 0.74] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.1, 0.45] }],
  network: { delayMs: [40, 40], clientDelayMs: [40, 40] },
  stage: { roles: { replica: 'backup' } },
  seed: 1,
  endMs: 9000,
  pace: 300,
  workload: [{ atMs: 100, every: 1000, untilMs: 6000, client: 'c1', op: 'write', key: 'x', to: 'n1' }],
  script: [crash],
  stops: [
    {
      when: 2000,
      say: 'S3 is an arbiter: it votes in elections, but stores no data. The only backup, S2, has crashed. Ana is about to send another write that needs majority acknowledgement.',
      ask: 'What is true one second later?',
      options: [
        { say: 'S1 has stepped down' },
        { say: 'S1 is primary, and has undone the write' },
        { say: 'S1 is primary, and stores the write', right: true },
      ],
      because:
        'S1 and the arbiter are 2 of 3 voters, so S1 stays primary and appends the write. But a majority write needs two copies, and the arbiter cannot store one. Ana times out without an OK, and that does not undo her write.',
      verdictAtMs: 2900,
    },
    {
      when: 5950,
      say: 'The cluster has had a primary all the time, but four writes have timed out. They are in S1’s log, and are not committed.',
    },
  ],
  beats: [
    { atMs: 180, say: 'S1 and S2 store Ana’s write. The arbiter, S3, only votes.' },
    { atMs: 1900, say: 'S2 crashes.' },
    { atMs: 2140, say: 'S1 appends the write and waits for a second copy.' },
    { atMs: 2900, say: 'Ana times out. The arbiter responds, so S1 stays primary.' },
  ],
  stakes: { measure: 'unknown', now: ['no write timed out', 'one write timed out', '{count} writes timed out'] },
  lesson: {
    textbook: 'Arbiter (a voter without data)',
    principle:
      'An arbiter counts toward the majority that elects a primary, but it cannot store a copy of a majority write.',
    goal: 'Set “Write acknowledgement” to async, so that Ana’s writes succeed. Then make the cluster roll back an acknowledged write.',
    reached: {
      expect: [
        { measure: 'ackedLost', min: 1, missed: 'No acknowledged write is lost.' },
        { measure: 'rolledBack', min: 1, missed: 'No server has rolled back a write.' },
      ],
      settings: { ack: 'async' },
      may: { change: ['crash', 'restart'], ask: ['write', 'promote'] },
    },
    hint: 'The arbiter also votes for a server that has missed writes. Kill S1, restart S2, and restart S1 after the election.',
    solution: [
      { atMs: 0, do: 'set', knob: 'ack', value: 'async' },
      crash,
      { atMs: 3500, do: 'crash', node: 'n1' },
      { atMs: 3600, do: 'restart', node: 'n2' },
      { atMs: 6000, do: 'restart', node: 'n1' },
    ],
    notes:
      'Ask the class to count twice: first the votes, and then the copies. MongoDB’s write majority is the smaller of two numbers: a majority of all voters, and the number of voters with data. Here both are 2. Without S2’s vote, they are 2 and 1.',
  },
  expect: [
    { measure: 'unknown', min: 4, max: 4 },
    { measure: 'leaderlessMs', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'S2 has no vote',
      patch: {
        knobs: { nonVoting: 'S2' },
        stops: [
          {
            when: 2200,
            say: 'S2 has no vote, so S1 is the only voter with data. A majority write now needs only S1’s copy, and Ana gets her OK.',
          },
        ],
      },
      expect: [{ measure: 'unknown', max: 0 }],
      price: {
        words:
          '“Majority” now means one copy: four acknowledged writes are only on S1’s disk, and no other server can become primary.',
      },
    },
    {
      id: 'three-copies',
      title: 'S3 stores data too',
      patch: { knobs: { arbiters: 0 }, stops: null },
      expect: [{ measure: 'unknown', max: 0 }],
      price: { words: 'A third server must store all the data.' },
    },
  ],
}
