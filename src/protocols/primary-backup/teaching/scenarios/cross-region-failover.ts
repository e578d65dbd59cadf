import type { Scenario, WorkloadOpSpec } from '#kit'
import type { NoteName } from '../../spec.ts'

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

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E6',
  title: 'Cross-region failover',
  question:
    'GitHub’s East Coast data center lost the link to its network hub for 43 seconds. How long did the incident last?',
  sources: [
    {
      title: 'October 21 post-incident analysis',
      author: 'Jason Warner, GitHub',
      year: 2018,
      url: 'https://github.blog/2018-10-30-oct21-post-incident-analysis/',
    },
    {
      title: 'Configuration: recovery, Orchestrator documentation',
      author: 'Shlomi Noach and others',
      year: 2021,
      url: 'https://github.com/openark/orchestrator/blob/master/docs/configuration-recovery.md',
    },
  ],
  model:
    'Our partition lasts 4.3 s instead of 43 s, and the network hub is not drawn. Here, the replicas elect the primary. At GitHub, a separate service, Orchestrator, chose it. Here, both primaries accept writes at the same time. GitHub did not report that: its applications wrote to the West once the link was back. Our old primary rolls back its unreplicated writes. GitHub saved them, was still reconciling them when it published the report, and said that no user data was lost.',
  outage: {
    system: 'GitHub',
    kind: 'incident',
    year: 2018,
    result: 'lost write',
    summary: 'Maintenance work cuts off the data center with the MySQL primaries for 43 seconds.',
    report:
      'On October 21, 2018, GitHub’s East Coast data center lost its link to the East Coast network hub for 43 seconds. Orchestrator promoted MySQL primaries on the West Coast, and the applications wrote to them when the link returned. The East still had unreplicated writes, 954 in one busy cluster, so GitHub could not safely fail back, and its applications could not cope with the latency to the West. Service was degraded for 24 hours and 11 minutes.',
    versions: 'The report names no versions. It says that Orchestrator behaved as configured.',
    remedy:
      'GitHub announced that it would configure Orchestrator not to promote a primary across regions. Orchestrator added a setting for this in May 2019, after the incident. Our fix lists the excluded servers instead. There is then no automatic failover without a candidate in the primary’s region, and a failover within the region can still lose unreplicated writes.',
    settings: [{ id: 'neverPromote', name: 'PreventCrossRegionMasterFailover' }],
  },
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
      say: 'The old primary, S1, is in the East. While the East was cut off, S2 became the primary in the West. In this run, each now has writes that the other lacks, and the partition is about to heal.',
      ask: 'At GitHub, the partition lasted 43 seconds. How long did the incident last?',
      options: [{ say: 'A minute' }, { say: 'Ten minutes' }, { say: 'A day', right: true }],
      because:
        'GitHub’s databases diverged too. The East had a few seconds of unreplicated writes, and the West received the new writes after the link returned. GitHub restored the East from backups and then processed a backlog. Service was degraded for 24 hours and 11 minutes.',
      verdictAtMs: 0,
    },
    {
      when: { note: 'rolledBack' },
      say: 'In this simulation, the West region’s log is kept, and 18 of Ana’s acknowledged writes are rolled back.',
    },
  ],
  beats: [
    { atMs: 102, say: 'Ana writes in the East and Ben in the West. S1 is the primary.' },
    { atMs: 5105, say: 'The East data center is cut off (for 4.3 s in this run).' },
    { atMs: 5517, say: 'The West gets no heartbeats from S1 and elects S2.', isBroken: true },
    { atMs: 5800, say: 'In this run, both regions now acknowledge writes.' },
    { atMs: 9405, say: 'The partition heals, but the two logs have diverged.' },
    { atMs: 9542, say: 'S2’s log wins, so 18 of Ana’s writes are rolled back.', isBroken: true },
  ],
  lesson: {
    textbook: 'Cross-region failover (diverged replicas)',
    principle:
      'If the old and the new primary each have writes that the other lacks, reconciling them can take far longer than the partition itself.',
    goal: 'Keep the partition between the regions for at least 0.1 s, but heal it early enough that no acknowledged write is lost.',
    reached: {
      expect: [
        {
          check: 'replicas-converge',
          holds: true,
          missed: 'The two regions must be connected and have the same data at the end.',
        },
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
      ],
      faultsMax: 0,
      keepsFaults: true,
      may: { move: ['heal'] },
    },
    hint: 'The servers in the West declare S1 dead after half a second without a heartbeat, and the next heartbeat needs time to arrive. Heal within 0.25 s of the partition.',
    because: 'A partition alone loses no write. Writes are lost only if a failover promotes a server that lacks them.',
    solution: [cut, { atMs: 5400, do: 'heal' }],
    notes:
      'The link failed during work to replace optical equipment, and was restored 43 seconds later. Let the class guess the rest before you tell them. Orchestrator did what it was configured to do: its nodes on the West Coast and in an East Coast cloud had a quorum, so they moved the primaries. But the applications could not support primaries on the other coast. Ask which the class would choose: one region waiting for a minute, or a day of repairs. With a majority write concern, no acknowledged write is lost, but each of Ana’s writes takes 62 ms instead of 2 ms.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'one-writer-at-once', holds: false },
    { measure: 'ackedLost', min: 18, max: 18 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'No promotion across regions',
      patch: {
        knobs: { neverPromote: 'S2 S3' },
        stops: [
          {
            when: 9000,
            say: 'The same partition occurs, but no server in the West may be promoted, so the logs do not diverge. Ben’s writes do not succeed. If S1 had crashed, no server would take over.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: {
        measure: 'unknown',
        says: '6 of Ben’s requests time out, up from 1, and another 12 fail with an error. If the East stays down, there is no failover.',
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
