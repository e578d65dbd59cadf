import type { Scenario } from '#kit'

const faults: Scenario['script'] = [
  // S1 starts the first election, so that it is the leader with every seed.
  { atMs: 10, do: 'timeout', node: 'n1', timer: 'election' },
  { atMs: 400, do: 'partition', sides: [['n3'], ['n1', 'n2', 'c1']] },
  { atMs: 800, do: 'crash', node: 'n2' },
  { atMs: 1000, do: 'partition', sides: [['n1'], ['n2', 'n3', 'c1']] },
  { atMs: 1200, do: 'restart', node: 'n2' },
  { atMs: 2400, do: 'heal' },
]

export const scenario: Scenario = {
  v: 1,
  id: 'F19',
  title: 'Raft: deferred fsync',
  question:
    'Servers acknowledge entries before they sync them to disk. What does one power failure do to three replicas?',
  sources: [
    {
      title: 'JetStream split-brain due to single-node power failure with pauses/partitions (nats-server issue 7567)',
      author: 'Kyle Kingsbury',
      year: 2025,
      url: 'https://github.com/nats-io/nats-server/issues/7567',
    },
    {
      title: 'JetStream loses acknowledged writes by default due to deferred fsync (nats-server issue 7564)',
      author: 'Kyle Kingsbury',
      year: 2025,
      url: 'https://github.com/nats-io/nats-server/issues/7564',
    },
    {
      title: 'JetStream: Syncing data to disk',
      author: 'The NATS documentation',
      year: 2025,
      url: 'https://docs.nats.io/nats-concepts/jetstream',
    },
  ],
  model:
    'We follow the three-server sequence in the NATS documentation. The test used five servers, and pauses instead of partitions. This is the Raft of the paper, not the variant in NATS, so our logs agree again in the end. A crash here is a power failure: killing only the NATS process leaves its writes with the operating system. No entry is synced during this short run, but terms and votes are. An fsync takes no time in the simulation.',
  outage: {
    system: 'NATS JetStream',
    kind: 'test report',
    year: 2025,
    result: 'lost write',
    summary: 'Replicas acknowledge a write before they sync it to disk, and then one of them loses power.',
    report:
      'By default, NATS JetStream acknowledges a write without waiting for fsync, which it calls every two minutes. Jepsen simulated a power failure on one of five servers, and paused others before and after it. Acknowledged records were then visible on some servers and missing on others. The NATS documentation describes how three replicas can lose acknowledged writes in this way, and calls it extremely rare.',
    versions:
      'The test used NATS 2.12.1. The documentation describes the default as a balance of performance and risk. Both issues were still open in the copies that we read.',
    remedy:
      'With sync_interval: always, a server calls fsync before it acknowledges a message. That can lower the throughput and raise the latency of the whole server. A shorter interval only narrows the window for a loss. Even with always, Jepsen lost writes through other faults, such as corrupted files (issue 7549).',
    settings: [{ id: 'log-is-durable', name: 'sync_interval: always' }],
  },
  card: { minutes: 6, needs: ['raft-log-replication'], terms: ['fsync', 'majority', 'leader completeness'] },
  protocol: 'raft',
  rulesOff: ['log-is-durable'],
  knobs: { clientTimeoutMs: 200, clientRetries: 5 },
  nodes: [
    { id: 'n1', at: [0.15, 0.3] },
    { id: 'n2', at: [0.5, 0.2] },
    { id: 'n3', at: [0.85, 0.3] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.5, 0.8] }],
  network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
  stage: { table: 'open' },
  seed: 1,
  endMs: 3600,
  pace: 120,
  workload: [
    { atMs: 150, client: 'c1', op: 'write', key: 'x', value: 1 },
    { atMs: 500, client: 'c1', op: 'write', key: 'x', value: 2 },
    { atMs: 2000, client: 'c1', op: 'read', key: 'x', to: 'n3' },
  ],
  script: faults,
  stops: [
    {
      when: 1150,
      say: 'All three servers stored x = 1. Only S1 and S2 stored x = 2, and Ana got an OK for both writes. No server has synced its log to disk with fsync. S2 has lost power and is about to restart. It will reach S3, but not S1.',
      ask: 'Ana will read x during this partition. What does she get?',
      options: [
        { say: 'The value 2' },
        { say: 'The value 1', right: true },
        { say: 'No value, because x is empty' },
        { say: 'No response' },
      ],
      because:
        'S2 restarts with an empty log, so it votes for S3, which has x = 1 but not x = 2. The majority that stored x = 2 and the majority that elects S3 overlap only in S2, and S2 has lost the entry.',
      verdictAtMs: 2040,
    },
    {
      when: 2700,
      say: 'S1 had the last copy of x = 2, and replaced it with the new leader’s entry. An acknowledged write is lost, although only one of three servers lost power.',
    },
  ],
  beats: [
    { atMs: 190, say: 'All three servers store x = 1, but none syncs it to disk.' },
    { atMs: 400, say: 'A partition cuts S3 off.' },
    { atMs: 540, say: 'S1 and S2 are a majority, so Ana gets an OK for x = 2.' },
    { atMs: 800, say: 'S2 loses power before it has synced its log.' },
    { atMs: 1000, say: 'Now the partition cuts off S1 instead of S3.' },
    { atMs: 1200, say: 'S2 restarts with an empty log.' },
    { atMs: 1600, say: 'S3 has won S2’s vote, and is the leader without x = 2.', isBroken: true },
    { atMs: 2040, say: 'Ana reads 1, although x = 2 was acknowledged.', isBroken: true },
    { atMs: 2500, say: 'The network has healed, and S1 has deleted the last copy of x = 2.', isBroken: true },
  ],
  lesson: {
    textbook: 'Stable storage (fsync before acknowledging)',
    principle:
      'A Raft server must sync an entry to disk before it acknowledges the entry. Otherwise, two majorities can overlap only in a server that has lost it.',
    goal: 'Add one fault so that both of Ana’s acknowledged writes are lost.',
    reached: {
      expect: [{ measure: 'ackedLost', min: 2, missed: 'Acknowledged writes that are lost: {came}.' }],
      faultsMax: 1,
      may: {},
    },
    hint: 'From which server does S2 get x = 1 back? Make that server lose the entry first, and restart it.',
    solution: [...faults, { atMs: 1050, do: 'crash', node: 'n3' }, { atMs: 1100, do: 'restart', node: 'n3' }],
    notes:
      'Ask why replication does not replace fsync here. Raft tolerates a server that stays down, but not one that returns and votes without the entries that it acknowledged. So the NATS documentation also suggests keeping such a server down until a majority of the remaining servers have the new writes. To lose an unsynced write in the Raft sandbox, turn off the same rule, cut off two followers, and kill the other three servers.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Sync before acknowledging (sync_interval: always)',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 1210,
            say: 'This time, S2 synced each entry before it acknowledged it. It restarts with x = 2 in its log.',
          },
          {
            when: 2700,
            say: 'S3 could not get S2’s vote, because S2’s log was more up to date. S2 became the leader, and Ana read 2.',
          },
        ],
      },
      expect: [{ check: 'acked-writes-survive', holds: true }],
      price: {
        words:
          'Every write waits for an fsync on a majority, which costs latency and throughput. The simulation does not show that time. A disk that loses synced data can still lose a write.',
      },
    },
  ],
}
