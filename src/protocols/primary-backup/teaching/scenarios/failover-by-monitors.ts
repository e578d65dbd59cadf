import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const partition: Scenario['script'][number] = {
  atMs: 2000,
  do: 'partition',
  sides: [
    ['n1', 'm1', 'c1'],
    ['n2', 'n3', 'm2', 'm3'],
  ],
}

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E14',
  title: 'Failover by monitors',
  question: 'Monitors replace a primary that is cut off. When does the old primary stop acknowledging writes?',
  sources: [
    {
      title: 'High availability with Redis Sentinel',
      author: 'Redis',
      year: 2024,
      url: 'https://github.com/redis/redis-doc/blob/master/docs/management/sentinel.md',
    },
    {
      title: 'sentinel.c, version 7.0.15',
      author: 'Redis',
      year: 2024,
      url: 'https://github.com/redis/redis/blob/7.0.15/src/sentinel.c',
    },
  ],
  model:
    'The monitors follow the rules and periods of Redis 7.0. The timeouts are shorter than Redis’s defaults, and messages are slow enough to watch. Ana keeps a fixed address. Sentinel’s epoch is called a term here. TCP connections, replica priorities, reads from replicas and Sentinel’s TILT mode are left out.',
  outage: {
    system: 'Redis Sentinel',
    kind: 'documented behavior',
    result: 'lost write',
    summary: 'A partition leaves a client with the primary, while the Sentinels on the other side promote a replica.',
    report:
      'Redis’s documentation describes three machines, each with a server and a Sentinel. If a partition isolates the primary, a replica is promoted, but clients beside the old primary can keep writing to it. After the partition heals, the old primary becomes a replica and discards its data.',
    versions:
      'The documentation names no affected versions. It describes a consequence of asynchronous replication, not a bug.',
    remedy:
      'With min-replicas-to-write 1, an isolated primary rejects writes after about min-replicas-max-lag seconds. This only limits the loss. The primary also rejects writes while both replicas are down.',
    settings: [
      { id: 'minReplicasToWrite', name: 'min-replicas-to-write' },
      { id: 'minReplicasMaxLagMs', name: 'min-replicas-max-lag' },
      { id: 'monitorDownAfterMs', name: 'down-after-milliseconds' },
      { id: 'monitorQuorum', name: 'quorum' },
    ],
  },
  card: {
    minutes: 7,
    needs: ['write-concern'],
    terms: ['Sentinel', 'failover', 'split brain', 'full resynchronization'],
  },
  protocol: 'primary-backup',
  knobs: {
    manager: 'monitors',
    monitorQuorum: 2,
    monitorDownAfterMs: 2000,
    minReplicasMaxLagMs: 3000,
    appendOnly: 'on',
  },
  nodes: [
    { id: 'n1', at: [0.3, 0.45], upright: [0.5, 0.24] },
    { id: 'n2', at: [0.66, 0.15], upright: [0.2, 0.62] },
    { id: 'n3', at: [0.66, 0.75], upright: [0.8, 0.62] },
    { id: 'm1', name: 'M1', at: [0.1, 0.15], upright: [0.15, 0.04] },
    { id: 'm2', name: 'M2', at: [0.92, 0.25], upright: [0.2, 0.95] },
    { id: 'm3', name: 'M3', at: [0.92, 0.65], upright: [0.8, 0.95] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.1, 0.75], upright: [0.85, 0.04], disk: ['n1'] }],
  network: { delayMs: [100, 100], clientDelayMs: [100, 100] },
  seed: 1,
  endMs: 28_000,
  pace: 700,
  workload: [{ atMs: 500, every: 2000, untilMs: 22_000, op: 'write', key: 'x' }],
  script: [partition, { atMs: 9000, do: 'heal' }],
  stops: [
    {
      when: 8990,
      say: 'The Sentinels M2 and M3 have promoted S2. S1 is still a primary too, and acknowledges Ana’s writes. The partition is about to heal.',
      ask: 'When does S1 stop acknowledging writes?',
      options: [
        { say: 'As soon as the partition heals' },
        { say: 'About ten seconds after it heals', right: true },
        { say: 'Only when an operator steps in' },
      ],
      because:
        'Redis servers do not compare terms, so the split brain lasts until a Sentinel demotes S1. A Sentinel must first see S1 in the wrong role for 8 seconds, and it checks that role every 10 seconds.',
      verdictAtMs: 20_134,
    },
    {
      when: { note: 'resyncDiscarded' },
      say: 'S1 replaces its data with a copy of S2’s. This full resynchronization erases 9 acknowledged writes. Ana sent 5 of them after the partition had healed.',
    },
  ],
  beats: [
    { atMs: 500, say: 'Ana writes to S1. The monitors M1, M2 and M3 check that S1 responds.' },
    { atMs: 2000, say: 'A partition cuts off S1, M1 and Ana.' },
    { atMs: 5000, say: 'M2 and M3 have promoted S2, but S1 still accepts writes.', isBroken: true },
    { atMs: 9000, say: 'The partition heals. S1 remains a primary.' },
    { atMs: 20_134, say: 'A monitor has demoted S1, which now needs a full copy from S2.' },
    { atMs: 25_334, say: 'S1 has loaded the copy, and 9 acknowledged writes are lost.', isBroken: true },
  ],
  lesson: {
    textbook: 'Failover without fencing',
    principle:
      'Electing a new primary does not stop the old one. If a primary acknowledges writes alone, a failover can lose them.',
    goal: 'Keep the partition. Add one fault, so that no failover happens and no write is lost.',
    reached: {
      expect: [
        { measure: 'takeovers', max: 0, missed: 'The monitors still promoted a replica.' },
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
      ],
      faultsMax: 1,
      // A new partition would replace the one that must stay.
      faultKinds: ['crash', 'pause', 'cut', 'lossy', 'slowLink'],
      keepsFaults: true,
      may: {},
    },
    hint: 'A failover needs two monitors that can communicate. Act before they vote.',
    because:
      'A failover needs two monitors that agree, and a replica that they can promote. Without a failover, S1 stays the primary and keeps its writes.',
    solution: [partition, { atMs: 2500, do: 'crash', node: 'm3' }, { atMs: 9000, do: 'heal' }],
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'one-writer-at-once', holds: false },
    { measure: 'ackedLost', min: 9, max: 9 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Require one replica (limits the loss)',
      patch: {
        knobs: { minReplicasToWrite: 1 },
        stops: [
          {
            when: { note: 'resyncDiscarded' },
            say: 'S1 rejected writes once both replicas exceeded the maximum lag. The 2 writes that it acknowledged between the partition and that moment are still lost, and S1 was demoted no sooner.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: false },
        { measure: 'ackedLost', min: 2, max: 2 },
      ],
      price: {
        measure: 'failed',
        says: '8 of Ana’s writes are rejected, up from 1. S1 would also reject writes if both replicas crashed.',
      },
    },
  ],
}
