import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E3',
  title: 'Write concern',
  question:
    'The primary is cut off but keeps acknowledging writes. What happens to those writes when the partition heals?',
  sources: [
    {
      title: 'Rollbacks During Replica Set Failover, MongoDB Manual',
      author: 'MongoDB, Inc.',
      year: 2024,
      url: 'https://www.mongodb.com/docs/manual/core/replica-set-rollbacks/',
    },
    {
      title: 'Replica Set Elections, MongoDB Manual',
      author: 'MongoDB, Inc.',
      year: 2024,
      url: 'https://www.mongodb.com/docs/manual/core/replica-set-elections/',
    },
    {
      title: 'The network is reliable, “An isolated MongoDB primary on EC2”',
      author: 'Kyle Kingsbury and Peter Bailis',
      year: 2013,
      url: 'https://github.com/aphyr/partitions-post',
    },
  ],
  model:
    'This models MongoDB with w: 1. Our replicas start an election after about 0.5 s, and our primary steps down after 1 s without a majority. MongoDB uses one timeout for both, 10 s by default, so the run exaggerates the share of time with two primaries. We leave out member priorities and the new primary’s catch-up phase.',
  outage: {
    system: 'MongoDB',
    kind: 'documented behavior',
    result: 'lost write',
    summary: 'A partition separates the primary from both replicas while a client keeps writing.',
    report:
      'With the write concern w: 1, the primary acknowledges a write without waiting for a replica. According to the manual, a former primary rolls back its unreplicated writes when it rejoins after a failover, and the cause is often a partition. By default, it saves the rolled-back data in files for an administrator to inspect.',
    versions:
      'w: 1 was the default before MongoDB 5.0. Since then, the default is a majority, except in some replica sets with an arbiter. Writes with w: 1 can still be rolled back.',
    remedy:
      'The manual recommends the majority write concern, with journaling on all voting members. Each write then waits for replication, and an isolated primary acknowledges none. A write that was not acknowledged can still be rolled back.',
    settings: [
      { id: 'ack', name: 'writeConcern.w' },
      { id: 'detectMs', name: 'settings.electionTimeoutMillis' },
      { id: 'stepDownMs', name: 'settings.electionTimeoutMillis' },
    ],
  },
  card: {
    minutes: 10,
    needs: ['asynchronous-replication'],
    terms: ['partition', 'acknowledgement', 'majority', 'write concern', 'stale leader', 'rollback'],
  },
  protocol: 'primary-backup',
  knobs: {
    ack: 'async',
    failover: 'automatic',
    detectMs: 500,
    heartbeatMs: 250,
    stepDownMs: 1000,
    clientTimeoutMs: 300,
  },
  nodes: [
    { id: 'n1', at: [0.27, 0.32] },
    { id: 'n2', at: [0.67, 0.26] },
    { id: 'n3', at: [0.7, 0.78] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.11, 0.74] }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 67,
  endMs: 11_000,
  pace: 500,
  workload: [{ atMs: 0, every: 100, untilMs: 9000, client: 'c1', op: 'write', key: 'x', to: 'n1' }],
  script: [
    {
      atMs: 5050,
      do: 'partition',
      sides: [
        ['n1', 'c1'],
        ['n2', 'n3'],
      ],
    },
    { atMs: 8050, do: 'heal' },
  ],
  stops: [
    {
      when: 5104,
      say: 'S1 is cut off from S2 and S3, but it has just acknowledged a write from Ana. She waits for only one server to store each write. MongoDB’s Java driver once called this write concern SAFE.',
      ask: 'Where is Ana’s write after the partition heals?',
      options: [
        { say: 'In the database, because it was acknowledged' },
        { say: 'In a separate file, outside the database', right: true },
        { say: 'Only on S1, which continues to serve it' },
        { say: 'Merged with the writes on the other servers' },
      ],
      because:
        'S2 and S3 are a majority, so they elect a new primary, which does not have this write. When the partition heals, S1 must adopt the new primary’s log and move its own conflicting entries to a file. This is called a rollback.',
    },
    {
      when: { note: 'rolledBack' },
      say: 'S1 learns that S2 is the new primary. S1 moves its unreplicated writes into a rollback file, which the database never reads.',
    },
  ],
  beats: [
    { atMs: 4, say: 'Ana writes to the primary, S1. S2 and S3 are its replicas.' },
    { atMs: 5050, say: 'A partition separates S1 and Ana from S2 and S3.' },
    { atMs: 5104, say: 'Ana writes again, and S1 still replies OK.', eye: { nodes: ['n1', 'c1'] } },
    { atMs: 5572, say: 'S2 and S3 get no heartbeats from S1, so they elect S2.', isBroken: true },
    {
      atMs: 6022,
      say: 'After a second without contact with a majority, S1 steps down.',
      eye: { nodes: ['n1', 'c1'] },
    },
    { atMs: 6104, say: 'Ana’s side has no primary, so S1 rejects her write.', eye: { nodes: ['n1', 'c1'] } },
    { atMs: 8050, say: 'The partition heals, so S2 can reach S1 again.' },
    { atMs: 8102, say: 'S2’s log is missing ten of Ana’s writes, so S1 rolls them back.', isBroken: true },
  ],
  lesson: {
    textbook: 'Write concern (rollback after failover)',
    principle:
      'A write that only the primary has stored can be rolled back after a failover, even if it was acknowledged.',
    goal: 'Without changing any settings, add one fault so that exactly one acknowledged write is lost.',
    reached: {
      expect: [{ measure: 'ackedLost', min: 1, max: 1, missed: 'Acknowledged writes lost: {came}.' }],
      faultsMax: 1,
      may: {},
    },
    hint: 'Every write that S1 acknowledges after the partition starts is lost, until S1 steps down. You can make it step down earlier. Or kill it after it has acknowledged one of those writes. Ana’s writes are 100 ms apart.',
    because:
      'S1 acknowledges writes without waiting for a backup. Such a write is lost if the next primary lacks it, and that now happens only once.',
    solution: [
      {
        atMs: 5050,
        do: 'partition',
        sides: [
          ['n1', 'c1'],
          ['n2', 'n3'],
        ],
      },
      { atMs: 5150, do: 'timeout', node: 'n1', timer: 'stepDown' },
      { atMs: 8050, do: 'heal' },
    ],
    notes:
      'The number of lost writes is the write rate times the time from the start of the partition until S1 steps down. Here that is ten writes per second for one second. With MongoDB’s default ten-second timeout, it would be a hundred writes. A majority write concern loses none, because every majority that elects a primary includes a server that has the write. Kingsbury and Bailis quote a user, Scott Bessler, who describes the reverse case, in which an old primary came back after two hours and the new primary’s writes were rolled back.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'one-writer-at-once', holds: false },
    { measure: 'ackedLost', min: 10, max: 10 },
    { measure: 'rolledBack', min: 10, max: 10 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Majority write concern',
      patch: {
        knobs: { ack: 'majority' },
        stops: [
          {
            when: 5104,
            say: 'S1 is cut off. It has stored Ana’s write but cannot acknowledge it, because one server is not a majority.',
          },
          {
            when: { note: 'clientGaveUp' },
            say: 'Ana’s request has timed out. She cannot tell whether her write will survive, so its outcome is unknown.',
          },
          {
            when: { note: 'rolledBack' },
            say: 'With the majority write concern, S1 rolls back its unreplicated writes too. But none of them was acknowledged.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'unknown', min: 1 },
        { measure: 'failed', min: 1 },
      ],
      price: { measure: 'ackLatencyMs', says: 'A typical write now takes 24 ms instead of 4 ms.' },
    },
    {
      id: 'opening',
      title: 'One write at a time, in slow motion',
      patch: {
        title: 'The primary is cut off',
        question:
          'The primary is cut off but keeps acknowledging writes. What happens to those writes when the partition heals?',
        lesson: {
          notes:
            'This run has three writes and is slow enough to follow each message. Let the class vote on x = 2 before you explain anything. Many will say that the write waits. Then go back to the partition and ask how S1 could have known that it was isolated. “See the fix” shows the same partition with a majority write concern: Ana waits and never gets an OK, so no acknowledged write is lost. The cost is one more round trip per write, which is 400 ms here.',
        },
        network: { delayMs: [200, 200], clientDelayMs: [200, 200] },
        pace: 1000,
        stage: { table: 'closed' },
        endMs: 12_000,
        knobs: {
          detectMs: 1500,
          heartbeatMs: 500,
          stepDownMs: 20_000,
          clientTimeoutMs: 5000,
        },
        clients: [
          { id: 'c1', name: 'Ana', at: [0.11, 0.74] },
          { id: 'c2', name: 'Ben', at: [0.89, 0.52] },
        ],
        workload: [
          { atMs: 700, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n1' },
          { atMs: 3900, client: 'c1', op: 'write', key: 'x', value: 2, to: 'n1' },
          { atMs: 6500, client: 'c2', op: 'write', key: 'x', value: 7, to: 'n2' },
        ],
        script: [
          {
            atMs: 3050,
            do: 'partition',
            sides: [
              ['n1', 'c1'],
              ['n2', 'n3', 'c2'],
            ],
          },
          { atMs: 8550, do: 'heal' },
        ],
        beats: [
          { atMs: 1100, say: 'Ana writes x = 1 to S1 and gets an OK.' },
          { atMs: 3050, say: 'A partition separates S1 and Ana from S2, S3 and Ben.' },
          { atMs: 3900, say: 'Ana sends her next write, x = 2, to S1.' },
          { atMs: 4300, say: 'S1 stores the write and replies OK.' },
          { atMs: 4959, say: 'S2 and S3 get no heartbeats from S1, so they elect S2.', isBroken: true },
          { atMs: 6900, say: 'Ben writes x = 7 to S2 and gets an OK.' },
          { atMs: 8900, say: 'The partition has healed. S1 sees S2’s higher term and steps down.' },
          { atMs: 9300, say: 'S2’s log does not have x = 2, so S1 rolls back Ana’s write.', isBroken: true },
        ],
        stops: [
          {
            when: 4000,
            say: 'The primary, S1, is cut off from S2 and S3. Ana’s write x = 2 is in flight to S1.',
            ask: 'A client writes x = 2 to the isolated primary. What happens to the write?',
            options: [
              { say: 'It is committed' },
              { say: 'It waits for the other servers' },
              { say: 'It is acknowledged but lost', right: true },
            ],
            because:
              'S1 acknowledges the write as soon as it has stored it locally. S2 and S3 are a majority without S1, so they elect a new primary, whose log does not contain x = 2.',
          },
          {
            when: { note: 'rolledBack' },
            say: 'S1 is reconnected and follows S2, whose log does not contain x = 2. Ana got an OK, but her write is now in S1’s rollback file, which the database never reads.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: false },
        { measure: 'ok', min: 3, max: 3 },
        { measure: 'ackedLost', min: 1, max: 1 },
        { measure: 'rolledBack', min: 1, max: 1 },
      ],
    },
    {
      id: 'welcome',
      title: 'Introduction: no scheduled faults',
      patch: {
        title: 'Three servers, one primary',
        question: 'Three servers store Ana’s data. Can you make them lose an acknowledged write?',
        network: { delayMs: [200, 200], clientDelayMs: [200, 200] },
        pace: 1000,
        endMs: 30_000,
        knobs: { detectMs: 2200, heartbeatMs: 500, stepDownMs: 20_000, clientTimeoutMs: 1200 },
        nodes: [
          { id: 'n1', at: [0.36, 0.36], upright: [0.27, 0.3] },
          { id: 'n2', at: [0.76, 0.26], upright: [0.8, 0.18] },
          { id: 'n3', at: [0.8, 0.77], upright: [0.8, 0.76] },
        ],
        clients: [{ id: 'c1', name: 'Ana', at: [0.12, 0.74], upright: [0.14, 0.84] }],
        workload: [{ atMs: 300, every: 1300, client: 'c1', op: 'write', key: 'x', to: 'n1' }],
        script: [],
      },
      expect: [{ measure: 'ackedLost', max: 0 }],
    },
  ],
}
