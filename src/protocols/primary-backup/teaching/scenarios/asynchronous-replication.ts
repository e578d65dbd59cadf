import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

/** One write every 10 ms, spread over three clients so that no write waits for the previous one. */
const writes = ['c1', 'c2', 'c3'].map((client, i) => ({
  atMs: 10 * i,
  every: 30,
  untilMs: 2400,
  client,
  op: 'write',
  key: ['ana', 'ben', 'chi'][i],
  to: 'n1',
}))

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E1',
  title: 'Asynchronous replication',
  question:
    'The primary acknowledged every write. Then it crashed and its replica took over. Which writes does the replica have?',
  sources: [
    {
      title: 'Semisynchronous Replication, MySQL 8.4 Reference Manual, §19.4.10',
      author: 'Oracle',
      year: 2024,
      url: 'https://dev.mysql.com/doc/refman/8.4/en/replication-semisync.html',
    },
    {
      title: 'Configuring Semisynchronous Replication, MySQL 8.4 Reference Manual, §19.4.10.2',
      author: 'Oracle',
      year: 2024,
      url: 'https://dev.mysql.com/doc/refman/8.4/en/replication-semisync-interface.html',
    },
  ],
  model:
    'Our primary ships its log every 100 ms, so a crash loses the writes that are waiting for the next batch. The batches stand for replication lag and are not a MySQL setting. Messages that were already sent still arrive. Clients keep using the old primary’s address because they are never given the new one.',
  outage: {
    system: 'MySQL',
    kind: 'documented behavior',
    result: 'lost write',
    summary: 'A primary with the default replication settings crashes, and an operator promotes its replica.',
    report:
      'MySQL replicates asynchronously by default. Its manual warns that a primary can crash with committed transactions that no replica has received. After a failover, the new primary lacks those transactions.',
    versions: 'The manuals of MySQL 5.6, 5.7 and 8.4 describe this behavior. It is a design choice, not a bug.',
    remedy:
      'MySQL offers semi-synchronous replication, in which each commit waits for a replica. After a timeout, 10 s by default, the primary falls back to asynchronous replication and can lose writes again, as a variant shows. Our fix has no such timeout, so writes block while the replica is down.',
    settings: [
      { id: 'ack', name: 'rpl_semi_sync_source_enabled' },
      { id: 'semiSyncTimeoutMs', name: 'rpl_semi_sync_source_timeout' },
    ],
  },
  card: {
    minutes: 8,
    needs: [],
    terms: ['primary', 'replica', 'asynchronous replication', 'replication lag', 'failover', 'durability'],
  },
  protocol: 'primary-backup',
  knobs: {
    ack: 'async',
    failover: 'manual',
    shipEveryMs: 100,
    heartbeatMs: 150,
    detectMs: 200,
    clientTimeoutMs: 500,
  },
  nodes: [
    { id: 'n1', at: [0.3, 0.3] },
    { id: 'n2', at: [0.7, 0.3] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.14, 0.78] },
    { id: 'c2', name: 'Ben', at: [0.38, 0.84] },
    { id: 'c3', name: 'Chi', at: [0.62, 0.78] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 5000,
  pace: 200,
  workload: writes,
  script: [
    { atMs: 2345, do: 'crash', node: 'n1' },
    { atMs: 2545, do: 'op', op: 'promote', node: 'n2' },
  ],
  stops: [
    {
      when: 2345,
      say: 'S1 has crashed after acknowledging 235 writes. An operator is about to promote its replica, S2, to primary.',
      ask: 'What will be missing on S2?',
      options: [
        { say: 'Nothing, because S2 is a replica' },
        { say: 'The last few acknowledged writes', right: true },
        { say: 'Only writes that had not yet been acknowledged' },
        { say: 'Everything since the last backup' },
      ],
      because:
        'S1 acknowledged each write as soon as it was on its own disk, but shipped its log only every 100 ms. This is asynchronous replication. The writes since the last batch never reached S2.',
    },
    {
      when: { note: 'promoted' },
      say: 'S2 has only the 230 writes that it received, although S1 acknowledged 235.',
    },
  ],
  beats: [
    { atMs: 4, say: 'Ana, Ben and Chi write to S1, the primary.' },
    { atMs: 110, say: 'Every 0.1 seconds, S1 sends its new writes to S2.', eye: { nodes: ['n1', 'n2'] } },
    { atMs: 2345, say: 'S1 crashes. It has acknowledged 235 writes.', hides: ['n2'] },
    { atMs: 2345, say: 'The last five writes were never sent. Only S1’s disk has them.', eye: { nodes: ['n1'] } },
    { atMs: 2545, say: 'An operator promotes S2, which has only 230 writes.' },
    { atMs: 2850, say: 'The clients sent their last requests to S1, so they get no response.' },
  ],
  lesson: {
    textbook: 'Asynchronous replication (replication lag)',
    principle: 'If the primary acknowledges a write before a replica has stored it, a failover can lose that write.',
    goal: 'Change only the time of S1’s crash so that ten acknowledged writes are lost.',
    reached: {
      expect: [{ measure: 'ackedLost', min: 10, missed: 'Acknowledged writes lost: {came}.' }],
      faultsMax: 0,
      may: { move: ['crash'] },
    },
    hint: 'S1’s batches are 100 ms apart, counted from the start. The most writes are lost if it crashes just before the next batch, within 5 ms of it.',
    solution: [
      { atMs: 2399, do: 'crash', node: 'n1' },
      { atMs: 2545, do: 'op', op: 'promote', node: 'n2' },
    ],
    notes:
      'Ask for a show of hands before the crash. Then step from 2,300 ms to 2,345 ms: S1 sends a batch at 2,300 ms, acknowledges five more writes, and crashes. A crash at 2,399 ms loses ten writes, but a crash at 2,301 ms loses none, which is why such bugs survive testing. Do not restart S1: it would still consider itself the primary.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'one-writer-at-once', holds: true },
    { measure: 'ok', min: 235, max: 235 },
    { measure: 'ackedLost', min: 5, max: 5 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Synchronous replication',
      patch: {
        knobs: { ack: 'sync' },
        stops: [
          {
            when: 2345,
            say: 'S1 has crashed. This time it acknowledged each write only after S2 had stored it too. This is synchronous replication, and each write took 24 ms instead of 4 ms.',
          },
          {
            when: { note: 'promoted' },
            say: 'S2 has all 233 acknowledged writes. It also has two writes that S1 replicated but did not acknowledge before it crashed. For the clients that sent them, the outcome is unknown.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'unknown', min: 1 },
      ],
      price: { measure: 'ackLatencyMs', says: 'A write now takes 24 ms instead of 4 ms.' },
    },
    {
      id: 'late',
      title: 'Crash just before a batch of writes is sent',
      patch: {
        script: [
          { atMs: 2399, do: 'crash', node: 'n1' },
          { atMs: 2545, do: 'op', op: 'promote', node: 'n2' },
        ],
        stops: null,
      },
      expect: [{ measure: 'ackedLost', min: 10, max: 10 }],
    },
    {
      id: 'early',
      title: 'Crash just after a batch is sent',
      patch: {
        script: [
          { atMs: 2301, do: 'crash', node: 'n1' },
          { atMs: 2545, do: 'op', op: 'promote', node: 'n2' },
        ],
        stops: null,
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
    },
    {
      id: 'standby-dead',
      title: 'Synchronous replication when the replica crashes',
      patch: {
        knobs: { ack: 'sync' },
        script: [
          { atMs: 1005, do: 'crash', node: 'n2' },
          { atMs: 2205, do: 'op', op: 'reconfigure', node: 'n1', value: [] },
        ],
        stops: [
          {
            when: 1005,
            say: 'The replica crashes. The primary is healthy, but it must wait for S2 before it acknowledges a write, so all writes now block.',
          },
          {
            when: { note: 'reconfigured' },
            say: 'An operator tells S1 to stop waiting for S2. Writes succeed again, but they are stored on only one server.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'unknown', min: 3 },
      ],
    },
    {
      id: 'semi-sync',
      title: 'Semi-synchronous replication with a fallback',
      patch: {
        knobs: { ack: 'semi-sync', semiSyncTimeoutMs: 300 },
        script: [
          { atMs: 1005, do: 'cut', from: 'n1', to: 'n2' },
          { atMs: 2345, do: 'crash', node: 'n1' },
          { atMs: 2545, do: 'op', op: 'promote', node: 'n2' },
        ],
        stops: [
          {
            when: { note: 'fellBack' },
            say: 'S1 cannot reach S2. After 300 ms (MySQL’s default is 10 s), it falls back to asynchronous replication so that writes can continue. From now on, acknowledged writes can be lost.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: false },
        { measure: 'ackedLost', min: 50 },
      ],
    },
  ],
}
