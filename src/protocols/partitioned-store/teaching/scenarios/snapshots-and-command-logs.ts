import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const servers = [
  { id: 'n1', at: [0.5, 0.3] },
  { id: 'n2', at: [0.3, 0.62] },
  { id: 'n3', at: [0.7, 0.62] },
] as const

const power = (atMs: number, kind: 'crash' | 'restart') =>
  servers.map(({ id }) => ({ atMs, do: kind, node: id }) as const)
const powerRestored = power(6005, 'restart')

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'J5',
  title: 'Snapshots and command logs',
  question: 'Three servers keep all their data in memory. All three lose power. How much data survives?',
  sources: [
    {
      title: 'Using VoltDB: Command Logging and Recovery',
      author: 'Volt Active Data',
      year: 2023,
      url: 'https://docs.voltdb.com/v12docs/UsingVoltDB/ChapCmdLog.php',
    },
    {
      title: 'Using VoltDB: Configuring Command Logging for Optimal Performance',
      author: 'Volt Active Data',
      year: 2024,
      url: 'https://docs.voltactivedata.com/UsingVoltDB/CmdLogConfig.php',
    },
  ],
  model:
    'VoltDB runs in memory and can write two things to disk: periodic snapshots of all data, and a command log of all calls. The original run uses only snapshots, one every 3 s. All servers restart at the same time, and VoltDB also waits for all of them before it recovers. By default, databases such as PostgreSQL and MySQL log every commit on disk before they acknowledge it.',
  card: {
    minutes: 6,
    needs: ['asynchronous-replication'],
    terms: ['replica', 'snapshot', 'durability', 'VoltDB'],
  },
  protocol: 'partitioned-store',
  knobs: { partitions: 1, kSafety: 2, stock: 60, snapshotEveryMs: 3000 },
  nodes: [...servers],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.12, 0.3] },
    { id: 'c2', name: 'Ben', at: [0.88, 0.3] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 8500,
  pace: 300,
  workload: [
    { atMs: 305, every: 200, untilMs: 4950, client: 'c1', op: 'order', key: 'seat', value: 'Ana' },
    { atMs: 7005, client: 'c2', op: 'order', key: 'seat', value: 'Ben' },
  ],
  script: [...power(4950, 'crash'), ...powerRestored],
  stops: [
    {
      when: 4940,
      say: 'Ana has sold 24 seats, and all three servers have every sale in memory. Two seconds ago, they wrote a snapshot to disk. Now the whole server room loses power.',
      ask: 'When the power returns, how many of the 24 sales are still there?',
      options: [
        { say: 'All 24: there are three replicas' },
        { say: '14: only the earlier sales', right: true },
        { say: 'None: memory is volatile' },
        { say: '23: all but the last sale' },
      ],
      because:
        'All three replicas are in memory, so they are lost at the same time. Only data on disk is durable. Here that is the snapshot, which was written after 14 sales.',
    },
    {
      when: 7040,
      say: 'All three servers are running, and none reports an error. The recovered data showed seat 15 as free, so Ben has sold it. But Ana sold the same seat four seconds ago, and her customer has the ticket.',
    },
  ],
  beats: [
    { atMs: 329, say: 'Ana sells seats, and all three servers store each sale.' },
    { atMs: 3000, say: 'The servers write a snapshot with 14 sales to disk.' },
    { atMs: 3129, say: 'Ana’s later sales are stored only in memory.' },
    { atMs: 4950, say: 'All three servers lose power, and ten sales are lost.', isBroken: true },
    { atMs: 6005, say: 'The power returns, and each server loads its snapshot.' },
    { atMs: 7027, say: 'Seat 15 looks free, so Ben sells it again.', isBroken: true },
  ],
  lesson: {
    textbook: 'Durability (snapshots and a command log)',
    principle:
      'In-memory replicas protect against the crash of one server. If all servers lose power, only data on disk survives.',
    goal: 'Change only the time of the three crashes so that exactly one of Ana’s sales is lost.',
    reached: {
      expect: [{ measure: 'ackedLost', by: 'c1', min: 1, max: 1, missed: 'Sales lost: {came}.' }],
      faultsMax: 0,
      may: { move: ['crash'] },
    },
    hint: 'Sales that are in a snapshot survive. When do the servers write a snapshot? Let exactly one more sale complete after that.',
    solution: [...power(3150, 'crash'), ...powerRestored],
    notes:
      'Ask what the three servers have in common: a power supply, a room, a software version, an administrator. Replication does not help against a failure that affects all replicas at once. Then ask what the log must contain. A command log stores the calls instead of their results. That is compact, and it is enough because the calls are deterministic. The asynchronous variant writes the log shortly after the response, so it loses the most recent calls. Ask the class where that would be acceptable: in a game, a shop or a bank?',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { check: 'one-database', holds: false },
    { measure: 'ackedLost', min: 10, max: 10 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Synchronous command log',
      patch: {
        knobs: { commandLog: 'sync' },
        stops: [
          {
            when: 4940,
            say: 'Each server now also writes every call to a command log on its disk. A sale is acknowledged only after all three servers have logged it.',
          },
          {
            when: { note: 'replays', nth: 3 },
            say: 'The snapshot contains 14 sales, and the command log contains the ten calls after it. Each server replays these calls in order, up to Ana’s last acknowledged sale.',
          },
          { when: 7050, say: 'All 24 sales are recovered, and Ben sells seat 25.' },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'one-database', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'ackLatencyMs', min: 29, max: 29 },
      ],
      price: { measure: 'ackLatencyMs', says: 'Each sale waits for the disks, so it takes 29 ms instead of 24 ms.' },
    },
    {
      id: 'async',
      title: 'Asynchronous command log',
      patch: {
        knobs: { commandLog: 'async', flushEveryMs: 300 },
        stops: [
          {
            when: 4940,
            say: 'Ana’s sales are acknowledged as quickly as they were with logging off. Her calls are buffered for up to 0.3 s and then written to the command log in one batch. Two calls are in the buffer now.',
          },
          {
            when: 7040,
            say: '22 of the 24 sales are recovered. The two buffered calls are lost, and Ben has sold seat 23 again.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: false },
        { measure: 'ackedLost', min: 2, max: 2 },
        { measure: 'ackLatencyMs', min: 24, max: 24 },
      ],
    },
  ],
}
