import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const storeOutage: Scenario['script'] = [
  { atMs: 2200, do: 'crash', node: 'dcs' },
  { atMs: 8700, do: 'restart', node: 'dcs' },
]

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E16',
  title: 'Leader lease: a store outage',
  question: 'The store that holds the primary’s lease crashes. What does the healthy primary do?',
  sources: [
    {
      title: 'DCS Failsafe Mode',
      author: 'Patroni documentation',
      year: 2026,
      url: 'https://github.com/patroni/patroni/blob/master/docs/dcs_failsafe_mode.rst',
    },
    {
      title: 'Dynamic Configuration Settings',
      author: 'Patroni documentation',
      year: 2026,
      url: 'https://github.com/patroni/patroni/blob/master/docs/dynamic_configuration.rst',
    },
    {
      title: 'Release notes, version 3.0.0',
      author: 'Patroni documentation',
      year: 2023,
      url: 'https://github.com/patroni/patroni/blob/master/docs/releases.rst',
    },
  ],
  model:
    'The three timeouts are a tenth of Patroni’s defaults. One node stands for the whole store, and it restarts a held lease after a crash. A renewal is one request with one retry, and the retry timeout also sets how long a server waits for other members. Only the primary serves reads here, but a demoted PostgreSQL server still does. Terms replace timelines, and a diverged backup always rolls back. In failsafe mode, our restarted backups also stay out of the leader race for one lease duration. We left out the watchdog, synchronous mode, failover priorities, maximum_lag_on_failover and changes of membership.',
  outage: {
    system: 'Patroni',
    kind: 'documented behavior',
    result: 'blocked',
    summary: 'Three Postgres servers are healthy, but the store that holds the lease for failover is down.',
    report:
      'Patroni runs PostgreSQL as the primary only while it can update a leader lock in a store, such as etcd or the Kubernetes API. One node cannot tell whether the store is down or the network is partitioned, so Patroni assumes a partition. If the update fails, it makes the primary read-only before the lock expires.',
    versions:
      'This behavior is intended, and prevents split brain. Patroni 3.0.0 (2023) added failsafe mode, which is off by default.',
    remedy:
      'With failsafe_mode, the primary keeps its role while all other members respond to it. A majority is not enough: if one member does not respond, the primary is demoted until the store is back.',
    settings: [
      { id: 'failsafe', name: 'failsafe_mode' },
      { id: 'leaseTtlMs', name: 'ttl' },
      { id: 'leaseLoopMs', name: 'loop_wait' },
      { id: 'leaseRetryMs', name: 'retry_timeout' },
    ],
  },
  card: {
    minutes: 6,
    needs: ['split-brain-and-majorities'],
    terms: ['lease', 'failover', 'split brain', 'failsafe mode'],
  },
  protocol: 'primary-backup',
  knobs: {
    manager: 'lease',
    leaseTtlMs: 3000,
    leaseLoopMs: 1000,
    leaseRetryMs: 1000,
    heartbeatMs: 1000,
    clientTimeoutMs: 800,
  },
  nodes: [
    { id: 'n1', at: [0.34, 0.55], upright: [0.22, 0.45] },
    { id: 'n2', at: [0.88, 0.45], upright: [0.82, 0.45] },
    { id: 'n3', at: [0.66, 0.88], upright: [0.72, 0.86] },
    { id: 'dcs', name: 'Lease store', at: [0.58, 0.1], upright: [0.52, 0.08] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.06, 0.55], upright: [0.14, 0.86], disk: ['n1', 'n2', 'n3'] }],
  network: { delayMs: [50, 50], clientDelayMs: [50, 50] },
  stage: { roles: { replica: 'backup' } },
  seed: 1,
  endMs: 12_000,
  pace: 400,
  workload: [{ atMs: 400, every: 1000, untilMs: 11_000, client: 'c1', op: 'write', key: 'x' }],
  script: storeOutage,
  stops: [
    {
      when: 2250,
      say: 'S1 is the primary because it holds a lease in the store. The lease lasts 3 s, and S1 renews it every second. The store has just crashed, but S1 still reaches Ana and both backups.',
      ask: 'How long does S1 keep accepting writes?',
      options: [
        { say: 'It rejects the very next write' },
        { say: 'Until one renewal times out', right: true },
        { say: 'Until its lease ends' },
      ],
      because:
        'S1 cannot tell a crashed store from a partition. In a partition, a backup could acquire the lease as soon as it expires. To prevent split brain, S1 must stop before then, so it demotes itself when a renewal times out.',
      verdictAtMs: 4000,
    },
    {
      when: 6700,
      say: 'All three servers are running and connected, but Ana’s writes fail. No server can become primary without the lease, and only the store can grant it.',
    },
  ],
  beats: [
    { atMs: 450, say: 'S1 holds the lease in the store, so it accepts Ana’s writes.' },
    { atMs: 2200, say: 'The store crashes. S1 still accepts writes.' },
    { atMs: 3000, say: 'S1 tries to renew its lease.' },
    { atMs: 4000, say: 'The renewal times out, so S1 demotes itself.' },
    { atMs: 8700, say: 'The store restarts.' },
    { atMs: 9200, say: 'S1 gets the lease and becomes primary again.' },
  ],
  stakes: { measure: 'failed', now: ['no write failed', 'one write failed', '{count} writes failed'] },
  lesson: {
    textbook: 'Leader lease in a coordination service',
    principle:
      'A primary that relies only on a lease must stop before the lease expires, so an outage of the store can stop a healthy database.',
    goal: 'Set “Failsafe mode” to on. Then add one fault, so that the cluster still loses its primary and rejects a write. No backup may take over.',
    reached: {
      expect: [
        { measure: 'leaderlessMs', min: 1, missed: 'The cluster always had a primary.' },
        { measure: 'failed', min: 1, missed: 'No write is rejected.' },
        {
          measure: 'takeovers',
          max: 0,
          missed: 'A backup took over from S1.',
        },
      ],
      faultsMax: 1,
      settings: { failsafe: 'on' },
      may: {},
    },
    hint: 'While the store is down, S1 needs a response from every backup.',
    because:
      'In failsafe mode, a primary continues without the store only while every backup responds to it. No server can get the lease while the store is down.',
    solution: [
      { atMs: 0, do: 'set', knob: 'failsafe', value: 'on' },
      ...storeOutage,
      { atMs: 3000, do: 'crash', node: 'n3' },
    ],
    notes:
      'Ask why failsafe mode needs all backups, and not a majority. The store grants the lease to any one server that reaches it. If S3 and the store are on the other side of a partition, S1 and S2 are a majority of the servers, but S3 becomes primary.',
  },
  expect: [
    { check: 'one-writer-at-once', holds: true },
    { measure: 'failed', min: 5, max: 5 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Failsafe mode',
      patch: {
        knobs: { failsafe: 'on' },
        stops: [
          {
            when: { note: 'failsafeHolds' },
            say: 'The renewal timed out, so S1 contacted both backups. They responded, and will not request the lease for 3 s, so S1 stays primary. If even one backup does not respond, S1 still demotes itself.',
          },
        ],
      },
      expect: [
        { check: 'one-writer-at-once', holds: true },
        { measure: 'failed', max: 0 },
        { measure: 'leaderlessMs', max: 0 },
      ],
      price: {
        words:
          'While the store is down, S1 must keep checking every backup. The failure of any one server still stops all writes.',
      },
    },
  ],
}
