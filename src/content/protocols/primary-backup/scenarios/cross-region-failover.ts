import type { Scenario, WorkloadOpSpec } from '#kit'

const cut: Scenario['script'][number] = {
  atMs: 5105,
  do: 'partition',
  sides: [
    ['n1', 'c1'],
    ['n2', 'n3', 'c2'],
  ],
}
const writes = (atMs: number, client: string, key: string): WorkloadOpSpec => ({
  atMs,
  every: 250,
  untilMs: 11_000,
  client,
  op: 'write',
  key,
})

export const scenario: Scenario = {
  v: 1,
  id: 'E6',
  title: 'Cross-region failover',
  question:
    'The link between the East and West Coast data centers was down for 43 seconds. How long did the incident last?',
  sources: [
    {
      title: 'October 21 post-incident analysis',
      author: 'Jason Warner, GitHub',
      year: 2018,
      url: 'https://github.blog/2018-10-30-oct21-post-incident-analysis/',
    },
  ],
  model:
    'The run is ten times faster than the real incident. In the simulation, the old primary rolls back its unreplicated writes when it reconnects, whereas GitHub’s kept them. According to GitHub’s report, no user data was lost, and the last writes were still being reconciled by hand when the report was published.',
  card: {
    minutes: 8,
    needs: ['write-concern'],
    terms: ['partition', 'failover', 'asynchronous replication', 'rollback'],
  },
  protocol: 'primary-backup',
  knobs: {
    ack: 'async',
    failover: 'automatic',
    detectMs: 500,
    heartbeatMs: 100,
    stepDownMs: 60_000,
    clientTimeoutMs: 400,
  },
  nodes: [
    { id: 'n1', region: 'East', at: [0.74, 0.36], upright: [0.78, 0.3] },
    { id: 'n2', region: 'West', at: [0.26, 0.22], upright: [0.3, 0.12] },
    { id: 'n3', region: 'West', at: [0.26, 0.62], upright: [0.3, 0.74] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', region: 'East', at: [0.88, 0.76], upright: [0.8, 0.88] },
    { id: 'c2', name: 'Ben', region: 'West', at: [0.08, 0.42], upright: [0.06, 0.46] },
  ],
  network: {
    delayMs: [1, 1],
    clientDelayMs: [1, 1],
    regions: [{ a: 'East', b: 'West', delayMs: [30, 30] }],
  },
  seed: 1,
  endMs: 13_000,
  pace: 400,
  workload: [writes(100, 'c1', 'ana'), writes(200, 'c2', 'ben')],
  script: [cut, { atMs: 9405, do: 'heal' }],
  stops: [
    {
      when: 9390,
      say: 'The primary, S1, is in the East. When the regions were partitioned, the West elected its own primary. Both primaries have been acknowledging writes since then, and the partition is about to heal.',
      ask: 'At GitHub, the partition lasted 43 seconds. How long did the incident last?',
      options: [{ say: 'A minute' }, { say: 'Ten minutes' }, { say: 'A day', right: true }],
      because:
        'This was a split-brain failure: each region had acknowledged writes that the other did not have, so keeping only one region’s database would have lost data. GitHub restored its databases and then processed the backlog, which took 24 hours and 11 minutes in total.',
    },
    {
      when: { note: 'rolledBack' },
      say: 'In this simulation, the West region’s log is kept, and 18 of Ana’s acknowledged writes are rolled back.',
    },
  ],
  beats: [
    { atMs: 102, say: 'Ana writes in the East and Ben in the West. S1 is the primary.' },
    { atMs: 5105, say: 'The link between the regions goes down (for 4.3 s in this run).' },
    { atMs: 5517, say: 'The West gets no heartbeats from S1 and elects S2.', isBroken: true },
    { atMs: 5800, say: 'S1 is still running, so both regions acknowledge writes.' },
    { atMs: 9405, say: 'The partition heals, but the two logs have diverged.' },
    { atMs: 9542, say: 'S2’s log wins, so 18 of Ana’s writes are rolled back.', isBroken: true },
  ],
  lesson: {
    textbook: 'Cross-region failover (split brain)',
    principle:
      'If both sides of a partition accept writes, reconciling their data can take far longer than the partition itself.',
    goal: 'Keep the partition between the regions, but heal it early enough that no acknowledged write is lost.',
    reached: {
      expect: [
        {
          check: 'replicas-converge',
          holds: true,
          missed: 'The two regions end up with different data.',
        },
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
      ],
      faultsMax: 0,
      may: { move: ['heal'] },
    },
    hint: 'The servers in the West wait half a second before they declare S1 dead.',
    solution: [cut, { atMs: 5400, do: 'heal' }],
    notes:
      'A technician replaced part of a fiber link, and the connection was restored 43 seconds later. Let the class guess the rest before you tell them. The cluster did what it was designed to do: one side had a majority, so it elected a primary. No one had decided whether the primary should ever move to the other coast. Ask which the class would choose: one region waiting for a minute, or a day of repairs. With a majority write concern, no acknowledged write is lost, but each of Ana’s writes takes 62 ms instead of 2 ms.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'one-writer-at-once', holds: false },
    { measure: 'ackedLost', min: 18, max: 18 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The primary stays in the East',
      patch: {
        knobs: { failover: 'manual' },
        stops: [
          {
            when: 9000,
            say: 'The same partition occurs, but failover is manual, so the West region cannot elect a primary. Ben’s writes do not succeed, but the logs do not diverge.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: {
        measure: 'unknown',
        says: '6 of Ben’s requests time out, up from 1, and another 12 fail with an error.',
      },
    },
    {
      id: 'majority',
      title: 'Majority write concern',
      patch: { knobs: { ack: 'majority' }, stops: null },
      expect: [{ measure: 'ackedLost', max: 0 }],
      price: { measure: 'ackLatencyMs' },
    },
  ],
}
