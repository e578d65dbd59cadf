import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const script: Scenario['script'] = [
  { atMs: 150, do: 'cut', from: 'n1', to: 'n2' },
  { atMs: 150, do: 'cut', from: 'n1', to: 'n3' },
  { atMs: 750, do: 'crash', node: 'n1' },
  { atMs: 1300, do: 'heal' },
  { atMs: 1300, do: 'restart', node: 'n1' },
]

const remedy = { knobs: { minIsr: 2 }, rulesOff: null }

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E13',
  title: 'In-sync replicas and unclean election',
  question: 'Three servers replicate a log, and Ana writes with acks=all. How many copies does an OK guarantee?',
  sources: [
    {
      title: 'Apache Kafka documentation: Design, Replication',
      author: 'Apache Software Foundation',
      year: 2026,
      url: 'https://github.com/apache/kafka/blob/trunk/docs/design/design.md#replication',
    },
    {
      title: 'Apache Kafka documentation: Eligible Leader Replicas',
      author: 'Apache Software Foundation',
      year: 2026,
      url: 'https://github.com/apache/kafka/blob/trunk/docs/operations/eligible-leader-replicas.md',
    },
    {
      title: 'KIP-966: Eligible Leader Replicas',
      author: 'Apache Kafka project',
      year: 2023,
      url: 'https://cwiki.apache.org/confluence/display/KAFKA/KIP-966%3A+Eligible+Leader+Replicas',
    },
  ],
  model:
    'Kafka calls the primary the leader, a backup a follower, and a term a leader epoch. We simulate one log and one controller, which no other controller replaces. The timeouts are much shorter: Kafka’s default maximum lag is 30 s. Our primary pushes its log and opens each new term with a no-op, while Kafka’s followers fetch. Our servers also learn of a new term from each other, and flush every write unless a fault prevents it. The rollback file only shows what Kafka would truncate. Our client follows redirects, and does not retry a rejected write. We leave out acks=0, elections of the preferred leader, controlled shutdown, and eligible leader replicas. With those replicas and a minimum of 2, Kafka can also safely elect a backup that left the ISR as it fell below the minimum.',
  outage: {
    system: 'Kafka',
    kind: 'documented behavior',
    result: 'lost write',
    summary: 'A client writes with acks=all while the primary cannot reach its two backups. Then the primary crashes.',
    report:
      'Kafka’s documentation warns that acks=all waits only for the replicas that are currently in sync. If one is left, writes still succeed, and can be lost if that replica fails too. Kafka must then either wait for it, or elect a replica that may lack committed writes.',
    versions:
      'This is a design choice, not a bug. The default of min.insync.replicas is 1. Unclean election has been off by default since 0.11.0.0, and this run turns it on. Eligible leader replicas (KIP-966) are available since 4.0, and on by default in new clusters since 4.1.',
    remedy:
      'Use acks=all with min.insync.replicas=2, and keep unclean election off. Writes are then rejected while only one replica is in sync, and there may be no leader until that replica returns. These settings do not help if it returns without its unflushed data, which is the problem that KIP-966 addresses.',
    settings: [
      { id: 'acks', name: 'acks' },
      { id: 'minIsr', name: 'min.insync.replicas' },
      { id: 'no-unclean-election', name: 'unclean.leader.election.enable=false' },
      { id: 'isrLagMs', name: 'replica.lag.time.max.ms' },
      { id: 'brokerSessionMs', name: 'broker.session.timeout.ms' },
    ],
  },
  card: { minutes: 8, needs: ['asynchronous-replication'], terms: ['ISR', 'unclean election'] },
  protocol: 'primary-backup',
  knobs: {
    manager: 'controller',
    acks: 'all',
    minIsr: 1,
    heartbeatMs: 100,
    isrLagMs: 200,
    brokerSessionMs: 250,
    clientTimeoutMs: 350,
  },
  rulesOff: ['no-unclean-election'],
  nodes: [
    { id: 'n1', at: [0.15, 0.4] },
    { id: 'n2', at: [0.85, 0.4] },
    { id: 'n3', at: [0.65, 0.9] },
    { id: 'ctl', name: 'Controller', at: [0.5, 0.05] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.15, 0.9] }],
  network: { delayMs: [20, 20], clientDelayMs: [20, 20] },
  seed: 1,
  endMs: 2000,
  quietMs: 300,
  pace: 50,
  stage: { roles: { controller: '' }, namesRules: true },
  workload: [
    { atMs: 10, op: 'write', key: 'x', value: 1, to: 'n1' },
    { atMs: 200, op: 'write', key: 'y', value: 2, to: 'n1' },
    { atMs: 600, op: 'write', key: 'z', value: 3, to: 'n1' },
    { atMs: 1100, op: 'write', key: 'w', value: 4, to: 'n2' },
  ],
  script,
  stops: [
    {
      when: 220,
      say: 'S1 has stored y = 2. With acks=all, it waits for the in-sync replicas. It reaches the controller, but neither backup.',
      ask: 'When does Ana get an OK?',
      options: [
        { say: 'When all three servers have the write' },
        { say: 'When a majority has the write' },
        { say: 'After a delay, although only S1 has the write', right: true },
        { say: 'At once' },
      ],
      because:
        'A backup that lags for too long is removed from the in-sync replicas (ISR). The ISR shrinks to S1, so “all” now means one server.',
      verdictAtMs: 360,
    },
    {
      when: { note: 'rolledBack' },
      say: 'S1 adopts the log of S2, and discards y = 2 and z = 3. Both writes were acknowledged with acks=all.',
    },
  ],
  beats: [
    { atMs: 10, say: 'Ana writes x = 1. S1 waits for all in-sync replicas, the ISR.' },
    { atMs: 150, say: 'The links from S1 to both backups fail.' },
    { atMs: 220, say: 'S1 stores y = 2 and waits.' },
    { atMs: 320, say: 'S2 and S3 lag, so the controller removes them from the ISR.' },
    { atMs: 360, say: 'Ana gets an OK. Only S1 has y = 2.' },
    { atMs: 640, say: 'S1 acknowledges z = 3 without waiting.' },
    { atMs: 750, say: 'S1, the last in-sync replica, crashes.' },
    { atMs: 970, say: 'The controller elects S2 from outside the ISR: an unclean election.' },
    { atMs: 1300, say: 'The links heal, and S1 restarts as a backup.' },
    { atMs: 1380, say: 'S1 discards two acknowledged writes.', isBroken: true },
  ],
  lesson: {
    textbook: 'In-sync replicas (ISR)',
    principle:
      'A write that all in-sync replicas have acknowledged may have only as many copies as the minimum size of the ISR. Electing a replica from outside the ISR can lose it.',
    goal: 'Keep the settings and the faults, and keep Ana connected to S1. Add one fault, but not to Ana, so that no acknowledged write is lost. At least one write must succeed.',
    reached: {
      expect: [
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
        { measure: 'ok', min: 1, missed: 'At least one write must succeed.' },
      ],
      faultsMax: 1,
      keepsFaults: true,
      keepsHealthy: ['c1'],
      keepsConnected: ['c1', 'n1'],
      may: { break: ['one-writer-at-once'] },
    },
    hint: 'S1 cannot change the ISR alone. Which node must store the change first?',
    because:
      'An acknowledged write is lost only if S1 shrinks the ISR, acknowledges the write alone, and is then replaced. Your fault prevents one of these steps.',
    solution: [{ atMs: 150, do: 'cut', from: 'n1', to: 'ctl' }, ...script],
    notes:
      'Compare the ISR with a majority quorum, which never shrinks. Then show the two settings separately. The last variant is an unclean shutdown, not an unclean election: the controller elects a member of the ISR that has lost data.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ok', min: 4, max: 4 },
    { measure: 'ackedLost', min: 2, max: 2 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Minimum ISR of 2, and no unclean election',
      patch: {
        ...remedy,
        stops: [
          {
            when: { note: 'isrTooSmall' },
            say: 'The ISR is below the minimum, so S1 rejects z = 3. It had already stored y = 2 but cannot commit it, so that outcome is unknown to Ana.',
          },
          {
            when: { note: 'isrOffline' },
            say: 'S2 and S3 are running, but they are not in the ISR. There is no primary until S1 returns.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'failed', min: 2, max: 2 },
        { measure: 'unknown', min: 1, max: 1 },
      ],
      price: {
        measure: 'failed',
        says: 'Two writes are rejected, one times out, and there is no primary until S1 returns.',
      },
    },
    {
      id: 'minimum-only',
      title: 'Only a minimum ISR of 2',
      patch: {
        knobs: { minIsr: 2 },
        stops: [
          {
            when: { note: 'isrBypassed' },
            say: 'S1 acknowledged no write alone, so S2 has every acknowledged write. That is luck: a backup that had left the ISR earlier than the other could lack some.',
          },
        ],
      },
      expect: [
        { measure: 'ackedLost', max: 0 },
        { measure: 'failed', min: 1, max: 1 },
      ],
    },
    {
      id: 'clean-only',
      title: 'Only no unclean election',
      patch: {
        rulesOff: null,
        stops: [
          {
            when: { note: 'isrOffline' },
            say: 'There is no primary until S1 returns. Its disk has the only copy of two acknowledged writes.',
          },
        ],
      },
      expect: [
        { measure: 'ackedLost', max: 0 },
        { measure: 'leaderlessMs', min: 550 },
      ],
    },
    {
      id: 'acks-one',
      title: 'Both remedies, but acks=1 and an earlier crash',
      patch: {
        ...remedy,
        knobs: { minIsr: 2, acks: '1' },
        script: script.with(2, { atMs: 260, do: 'crash', node: 'n1' }),
        stops: [
          {
            when: { note: 'isrElected' },
            say: 'S2 is still in the ISR, so this election is clean. But S1 acknowledged y = 2 without waiting, and S2 does not have it.',
          },
        ],
      },
      expect: [{ measure: 'ackedLost', min: 1, max: 1 }],
    },
    {
      id: 'unclean-shutdown',
      title: 'Both remedies, but the last replica loses unflushed data',
      patch: {
        ...remedy,
        script: [{ atMs: 5, do: 'noFsync', node: 'n1', on: true }, ...script],
        stops: [
          {
            when: { note: 'rolledBack' },
            say: 'S1 lost its unflushed log in the crash, but it was elected as the last member of the ISR. The backups now discard x = 1, which all three servers had stored. This run models Kafka without eligible leader replicas (KIP-966).',
          },
        ],
      },
      expect: [{ measure: 'ackedLost', min: 1, max: 1 }],
    },
  ],
}
