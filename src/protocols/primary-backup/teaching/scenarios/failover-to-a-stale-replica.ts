import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

/** Stops replication to S3, which still receives heartbeats from S1. */
const stopReplication = { atMs: 1500, do: 'cut', from: 'n1', to: 'n3', oneWay: true, type: 'ship' } as const

const primaryIsolated: Scenario['script'] = [
  stopReplication,
  { atMs: 4205, do: 'cut', from: 'n1', to: 'n2' },
  { atMs: 4205, do: 'cut', from: 'n1', to: 'n3' },
  { atMs: 5505, do: 'op', op: 'promote', node: 'n3' },
  { atMs: 13_505, do: 'heal', all: true },
]

const primaryDown: Scenario['script'] = [
  stopReplication,
  { atMs: 4205, do: 'crash', node: 'n2' },
  { atMs: 4505, do: 'crash', node: 'n1' },
  { atMs: 13_505, do: 'heal', all: true },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E5',
  title: 'Failover to a stale replica',
  question: 'A replica that is missing the last three rows becomes the primary. Which id does the next row get?',
  sources: [
    {
      title: 'GitHub availability this week, The GitHub Blog',
      author: 'Jesse Newland',
      year: 2012,
      url: 'https://github.blog/2012-09-14-github-availability-this-week/',
    },
    {
      title: 'The network is reliable, “MySQL overload and a Pacemaker segfault”',
      author: 'Kyle Kingsbury and Peter Bailis',
      year: 2013,
      url: 'https://github.com/aphyr/partitions-post',
    },
  ],
  model:
    'At GitHub, a crash of the cluster manager split the cluster, and a single server was elected despite a majority rule. Here, the other two servers crash, and two safety rules are off. GitHub reported that ids in MySQL and Redis no longer matched, and the reuse of ids is our interpretation. We leave out Redis. The rows, the users, the timing and the final rollback are invented.',
  outage: {
    system: 'GitHub',
    kind: 'incident',
    year: 2012,
    result: 'lost write',
    summary: 'A MySQL server that has stopped replicating becomes the primary, and users keep creating rows.',
    report:
      'On September 11, 2012, a crash of the cluster manager, Pacemaker, split GitHub’s three MySQL servers into two groups. A server that was known to be out of date became the primary, and operators powered it off seven minutes later. Data in Redis was looked up by MySQL’s ids, so some events appeared on the wrong dashboards, and 16 private repositories were accessible to outsiders. We follow GitHub’s report as Kingsbury and Bailis quote it.',
    versions: 'The quoted passages name no versions, and do not say whether the crash in Pacemaker was fixed.',
    remedy:
      'Our fix, a majority vote that compares logs, is the textbook’s remedy and not GitHub’s, whose cluster was already configured to require a majority. It leaves a minority without a primary, and it cannot prevent a bug in the election itself. GitHub stopped the damage by powering off the stale server, which took the whole site down.',
  },
  card: {
    minutes: 10,
    needs: ['asynchronous-replication'],
    terms: ['primary', 'replica', 'replication lag', 'failover', 'stale leader', 'majority', 'auto-increment id'],
  },
  protocol: 'primary-backup',
  knobs: {
    ack: 'async',
    failover: 'automatic',
    detectMs: 1500,
    heartbeatMs: 500,
    stepDownMs: 20_000,
    clientTimeoutMs: 1000,
    firstId: 100,
  },
  rulesOff: ['majority-to-promote', 'up-to-date-log-wins'],
  nodes: [
    { id: 'n1', at: [0.24, 0.24], upright: [0.24, 0.24] },
    { id: 'n2', at: [0.69, 0.24], upright: [0.72, 0.24] },
    { id: 'n3', at: [0.53, 0.76], upright: [0.5, 0.76] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.1, 0.74], upright: [0.1, 0.74] },
    { id: 'c2', name: 'Ben', at: [0.85, 0.74], upright: [0.92, 0.74] },
  ],
  network: { delayMs: [200, 200], clientDelayMs: [200, 200] },
  seed: 5,
  endMs: 19_000,
  pace: 1000,
  workload: [
    { atMs: 500, client: 'c2', op: 'insert', value: 'Ben' },
    { atMs: 2000, every: 600, untilMs: 3700, client: 'c1', op: 'insert', value: 'Ana' },
    { atMs: 7500, client: 'c2', op: 'insert', value: 'Ben', to: 'n3' },
    { atMs: 8500, client: 'c1', op: 'read', key: '101', to: 'n3' },
    { atMs: 9500, every: 500, untilMs: 11_500, client: 'c2', op: 'insert', value: 'Ben', to: 'n3' },
    { atMs: 12_000, client: 'c1', op: 'read', key: '102', to: 'n3' },
    { atMs: 17_000, client: 'c1', op: 'read', key: '103', to: 'n3' },
  ],
  script: primaryDown,
  stops: [
    {
      when: { note: 'tookOver' },
      say: 'S1 and S2 have crashed, so S3 promotes itself. It can do so because two safety rules are turned off: it needs neither a majority nor an up-to-date log. S3 never received Ana’s rows 101, 102 and 103. Its last row is 100.',
      ask: 'Now Ben inserts a row. Which id does it get?',
      options: [
        { say: '104, the next unused id' },
        { say: '101, the id of one of Ana’s rows', right: true },
        { say: 'None, because S3 rejects the insert' },
        { say: 'A random id' },
      ],
      because:
        'A primary assigns ids by incrementing the highest id that it has stored. S3 is a stale replica: its highest id is 100, and it cannot know about rows that never reached it.',
    },
    {
      when: 7950,
      say: 'Ben’s row gets id 101. On the disks of S1 and S2, id 101 belongs to Ana’s row. There is no error and no warning.',
    },
    {
      when: 8900,
      say: 'Ana opens her row 101 and sees Ben’s data.',
    },
    {
      when: { note: 'rolledBack' },
      say: 'S1 and S2 have restarted and must follow S3, so they roll back Ana’s three rows. Ana still has their ids, which now point to Ben’s rows.',
    },
  ],
  beats: [
    { atMs: 900, say: 'Ben inserts a row, and S1 assigns it id 100.' },
    { atMs: 1500, say: 'Replication to S3 stops.' },
    { atMs: 3600, say: 'Ana inserts three rows: 101, 102 and 103.' },
    { atMs: 4505, say: 'S2 has crashed, and now S1 crashes too.' },
    { atMs: 6661, say: 'S3 gets no heartbeats from S1, so it promotes itself.', eye: { nodes: ['n3'] } },
    { atMs: 7700, say: 'S3’s highest id is 100, so Ben’s row is assigned id 101.' },
    { atMs: 8900, say: 'Ana opens her row 101 and sees Ben’s data.', isBroken: true },
    { atMs: 14300, say: 'S1 and S2 are back. They follow S3 and roll back Ana’s rows.', isBroken: true },
  ],
  stakes: {
    measure: 'crossUserViews',
    now: [
      'no user saw another user’s row',
      'another user’s row was shown to a user once',
      'users saw another user’s row twice',
      'users saw another user’s row {count} times',
    ],
  },
  lesson: {
    textbook: 'Failover to a stale replica',
    principle:
      'If a stale replica becomes the primary, the rows that it never received are lost, and their auto-increment ids can be reused.',
    goal: 'S3 is missing three rows, as before. Add one fault so that exactly one ID is reused and Ana sees exactly one of Ben’s rows.',
    reached: {
      expect: [
        {
          measure: 'idsOwnedTwice',
          nothing: 'No id was reused.',
          min: 1,
          max: 1,
          missed: 'Ids reused: {came}.',
        },
        { measure: 'crossUserViews', min: 1, max: 1, missed: 'Number of Ben’s rows that Ana saw: {came}.' },
      ],
      faultsMax: 1,
      may: { break: ['linearizable', 'sequential', 'read-your-writes'] },
    },
    hint: 'An ID is reused when S3 is missing a row and then creates a new one. The number of missing rows is fixed, but you can change how many rows S3 creates.',
    because:
      'A stale primary gives its new rows the IDs of the rows that it never received. In this run, only one ID is reused.',
    solution: [...primaryDown, { atMs: 9005, do: 'cut', from: 'c2', to: 'n3' }],
    notes:
      'The number of reused ids is the smaller of two numbers: the rows that S3 is missing (three) and the rows that it creates as primary (five). Ask the class where else ids are kept outside the database: caches, links in emails, other services, search indexes. In the real incident, two elections were attempted at the same time even though a majority rule was configured. After seven minutes, operators powered off the stale server, which also cut off all access to the database.',
  },
  expect: [
    { check: 'ids-name-one-row', holds: false },
    { measure: 'idsOwnedTwice', min: 3, max: 3 },
    { measure: 'crossUserViews', min: 3, max: 3 },
    { measure: 'ackedLost', min: 3, max: 3 },
    { measure: 'ok', min: 12, max: 12 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'S3 needs a majority and an up-to-date log',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'soundsOut' },
            say: 'S3 cannot promote itself. It needs a vote from S1 or S2, and both have crashed.',
          },
          {
            when: 7900,
            say: 'Ben’s request is rejected. That is the cost of the fix: no read or write succeeds until S1 or S2 restarts.',
          },
          {
            when: { note: 'refusesBehind' },
            say: 'S1 and S2 have restarted. They have rows that S3 is missing, so neither votes for it.',
          },
          {
            when: 17_800,
            say: 'S1 is the primary again. Ana opens row 103 and sees her own data.',
          },
        ],
      },
      expect: [
        { check: 'ids-name-one-row', holds: true },
        { check: 'acked-writes-survive', holds: true },
        { measure: 'idsOwnedTwice', max: 0 },
        { measure: 'crossUserViews', max: 0 },
        { measure: 'failed', min: 7, max: 7 },
      ],
      price: {
        measure: 'leaderlessMs',
        says: 'There is no primary for 11.8 s instead of 2.2 s, and 7 of the 12 requests fail, compared with none before.',
      },
    },
    {
      id: 'majority-only',
      title: 'Majority vote without comparing logs',
      patch: {
        rulesOff: ['up-to-date-log-wins'],
        knobs: { stepDownMs: 1000 },
        script: primaryIsolated,
        stops: [
          {
            when: { note: 'elected' },
            say: 'This time only S1 is cut off, and an operator has picked S3 to take over. Log comparison is turned off, so S2 voted for S3. S3 has a majority, but it is still missing Ana’s rows.',
          },
          {
            when: 8900,
            say: 'Ana opens row 101 and sees Ben’s data, as before. A majority vote alone is not enough.',
          },
        ],
      },
      expect: [
        { measure: 'idsOwnedTwice', min: 3, max: 3 },
        { measure: 'crossUserViews', min: 3, max: 3 },
      ],
    },
    {
      id: 'logs-compared',
      title: 'Majority vote with log comparison',
      patch: {
        rulesOff: [],
        knobs: { stepDownMs: 1000 },
        script: primaryIsolated,
        stops: [
          {
            when: { note: 'refusesBehind' },
            say: 'An operator has picked S3 to take over, so S3 requests S2’s vote. S2 has rows that S3 is missing, so it denies the vote.',
          },
          {
            when: { note: 'elected' },
            say: 'S2 becomes the primary with S3’s vote. It has all of Ana’s rows, so Ben’s next row will get id 104.',
          },
        ],
      },
      expect: [
        { check: 'ids-name-one-row', holds: true },
        { measure: 'idsOwnedTwice', max: 0 },
        { measure: 'crossUserViews', max: 0 },
        { measure: 'ok', min: 12, max: 12 },
      ],
    },
  ],
}
