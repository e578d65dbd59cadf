import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const crash: Scenario['script'][number] = { atMs: 3000, do: 'crash', node: 'n1' }

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E15',
  title: 'Replication without persistence',
  question: 'Three servers keep the same data in memory. What happens if the primary crashes and restarts at once?',
  sources: [
    {
      title: 'Redis replication',
      author: 'Redis',
      year: 2024,
      url: 'https://github.com/redis/redis-doc/blob/master/docs/management/replication.md',
    },
  ],
  model:
    'The servers and monitors follow the rules and periods of Redis 7.0. The down-after timeout is 2 seconds instead of 30, and messages are slow enough to watch. Our persistence is appendfsync always: every write is on disk before its OK, which takes no time here. By default, Redis syncs its append-only file only once per second. Snapshots, TCP connections and reads from replicas are left out.',
  outage: {
    system: 'Redis',
    kind: 'documented behavior',
    result: 'lost write',
    summary: 'A primary that keeps its data only in memory crashes, and is restarted automatically.',
    report:
      'Redis’s documentation warns against restarting a primary automatically if it has no persistence. The primary returns with no data, and its replicas erase their own data when they copy it. The restart can be so fast that Sentinel detects no failure.',
    versions: 'The documentation names no affected versions. It describes a dangerous configuration, not a bug.',
    remedy:
      'Turn on persistence on the primary and the replicas, which can add disk latency. Otherwise, disable automatic restarts, and wait for the failover. A failover can still lose writes that were not replicated.',
    settings: [
      { id: 'appendOnly', name: 'appendonly yes, appendfsync always' },
      { id: 'monitorDownAfterMs', name: 'down-after-milliseconds' },
      { id: 'resyncDelayMs', name: 'repl-diskless-sync-delay' },
    ],
  },
  card: { minutes: 5, needs: ['failover-by-monitors'], terms: ['Sentinel', 'full resynchronization'] },
  protocol: 'primary-backup',
  knobs: { manager: 'monitors', monitorQuorum: 2, monitorDownAfterMs: 2000, appendOnly: 'off' },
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
  endMs: 12_000,
  pace: 500,
  workload: ['x', 'y', 'z'].map((key, i) => ({ atMs: 300 + 800 * i, op: 'write', key, value: i + 1 })),
  script: [crash, { atMs: 3600, do: 'restart', node: 'n1' }],
  stops: [
    {
      when: 3590,
      say: 'S1 crashed 0.6 seconds ago, and is about to restart with no data. S2 and S3 have all three writes. A Sentinel suspects a primary after 2 seconds without a response.',
      ask: 'Which server is the primary a few seconds later?',
      options: [{ say: 'S1', right: true }, { say: 'S2 or S3' }, { say: 'Both S1 and a promoted replica' }],
      because:
        'S1 responds again before any Sentinel suspects it, so there is no failover. The replicas copy their primary, even if it has less data than they do.',
    },
    {
      when: { note: 'resyncDiscarded', nth: 2 },
      say: 'In a full resynchronization, S2 and S3 have replaced their data with an empty copy. One crash has erased three writes that were on all three servers.',
    },
  ],
  beats: [
    { atMs: 300, say: 'Ana writes x, y and z. The servers keep them only in memory.' },
    { atMs: 3000, say: 'S1 crashes and loses its memory.' },
    { atMs: 3600, say: 'S1 restarts as the primary before any monitor suspects it.' },
    { atMs: 4700, say: 'The replicas still have the data, but wait for a full copy from S1.' },
    { atMs: 9269, say: 'The copy is empty, so all three writes are lost.', isBroken: true },
  ],
  lesson: {
    textbook: 'Crash recovery with amnesia',
    principle:
      'A server that has lost its data must not resume as the primary, because its replicas would copy the loss.',
    goal: 'Keep the crash and leave persistence off. Make the monitors promote a replica, so that all three writes survive.',
    reached: {
      expect: [
        { measure: 'takeovers', min: 1, missed: 'The monitors promoted no replica.' },
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
        { measure: 'ok', min: 3, missed: 'Only {came} of the 3 writes succeeded.' },
      ],
      faultsMax: 1,
      may: { change: ['restart'], break: ['one-writer-at-once', 'replicas-converge'] },
    },
    hint: 'The monitors need about 3 seconds without a response from S1. Remove the restart, or kill S1 again.',
    because:
      'The monitors promote a replica that still has all three writes, before it can copy an empty data set from S1.',
    solution: [crash],
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 3, max: 3 },
    { measure: 'takeovers', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Turn on persistence',
      patch: {
        knobs: { appendOnly: 'on' },
        stops: [
          {
            when: { note: 'resynced', nth: 2 },
            say: 'S1 loaded its data from disk, so the full copy has all three writes.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { words: 'Every write must reach the disk before its OK. The simulation does not show that latency.' },
    },
  ],
}
