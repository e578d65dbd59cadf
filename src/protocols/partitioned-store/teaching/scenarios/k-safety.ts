import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const crash = (node: string) => ({ atMs: 2005, do: 'crash', node }) as const

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'J3',
  title: 'K-safety',
  question:
    'Three servers each store one shard, with no replication. One server crashes. Which requests still succeed?',
  sources: [
    {
      title: 'Using VoltDB: How K-Safety Works',
      author: 'Volt Active Data',
      year: 2024,
      url: 'https://docs.voltactivedata.com/UsingVoltDB/KsafeOverview.php',
    },
  ],
  model:
    'The data is in memory, so a server that crashes loses its data. VoltDB also writes snapshots and a log to disk and recovers from them when the whole cluster restarts. This scenario does not model the snapshots or the log.',
  card: {
    minutes: 6,
    needs: [],
    terms: ['replica', 'K-safety', 'shard', 'availability', 'VoltDB'],
  },
  protocol: 'partitioned-store',
  knobs: { partitions: 3, kSafety: 0, stock: 60 },
  nodes: [
    { id: 'n1', at: [0.24, 0.3] },
    { id: 'n2', at: [0.5, 0.56] },
    { id: 'n3', at: [0.76, 0.3] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.5, 0.84] }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  stage: { figure: 'sets' },
  seed: 1,
  endMs: 7000,
  pace: 400,
  workload: [{ atMs: 100, every: 200, untilMs: 6000, client: 'c1', op: 'order', key: 'seat' }],
  script: [crash('n3')],
  stops: [
    {
      when: 2004,
      say: 'The data is split into three shards, one per server. Ana’s ten orders are in S3’s shard. This database stops serving requests if any shard is missing. S3 is about to crash.',
      ask: 'What still works?',
      options: [
        { say: 'Requests for the shards on S1 and S2' },
        { say: 'Nothing', right: true },
        { say: 'Everything: the other servers take over' },
        { say: 'Reads, but not writes' },
      ],
      because:
        'No other server has a replica of S3’s shard, so the whole database shuts down. Some databases, such as MongoDB, would keep serving two thirds of the data, and only requests for the missing shard would fail.',
    },
    {
      when: { note: 'stopsIncomplete' },
      say: 'S1 and S2 are healthy, but they shut down because a shard is missing. A crash of any of the three servers would have had this effect. K-safety is the number of extra replicas of each shard, and here K = 0.',
    },
  ],
  beats: [
    { atMs: 104, say: 'Each of the three servers stores one shard.' },
    { atMs: 1904, say: 'All ten of Ana’s orders are in S3’s shard.', eye: { nodes: ['n3', 'c1'] } },
    { atMs: 2005, say: 'S3 crashes, and the only copy of Ana’s orders is lost.', isBroken: true },
    { atMs: 2800, say: 'One shard has no replica left, so S1 and S2 shut down.', eye: { nodes: ['n1', 'n2'] } },
  ],
  lesson: {
    textbook: 'K-safety',
    principle:
      'If data is sharded without replication, any single crash makes a shard unavailable. To survive K crashes, each shard needs at least K + 1 replicas.',
    goal: 'Kill a different server, so that no order is lost but the database still shuts down.',
    reached: {
      expect: [
        { measure: 'ackedLost', max: 0, missed: 'Orders lost: {came}.' },
        { measure: 'ordersRefused', min: 1, missed: 'No order was rejected, so the database is still running.' },
      ],
      faultsMax: 0,
      may: { alter: ['crash'] },
    },
    hint: 'All of Ana’s orders are in S3’s shard.',
    because:
      'The killed server had the only replica of a shard, but not of Ana’s. The database shuts down if any shard has no replica left.',
    solution: [crash('n2')],
    notes:
      'Ask how often a cluster of three servers has a failure if each server fails once a year. The answer is three times a year. Without replication, that means three outages instead of one, so sharding has reduced availability. K is the number of servers that can fail without losing a shard. The variant crashes two servers, but the first has restarted and copied its data before the second crashes. K = 1 does not guarantee that the database survives two simultaneous crashes.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 10, max: 10 },
    { measure: 'ordersRefused', min: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Two replicas of each shard (K = 1)',
      patch: {
        knobs: { kSafety: 1 },
        stops: [
          {
            when: { note: 'goesOn' },
            say: 'S3 has crashed as before, but each shard now has a second replica (K = 1). S1 and S2 together have all the data, so they continue.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'ordersRefused', max: 0 },
      ],
      price: { words: 'While both replicas are up, each order is executed on two servers instead of one.' },
    },
    {
      id: 'in-turn',
      title: 'Two crashes, with time to recover in between',
      patch: {
        knobs: { kSafety: 1 },
        endMs: 14_000,
        workload: [{ atMs: 100, every: 200, untilMs: 13_000, client: 'c1', op: 'order', key: 'seat' }],
        script: [crash('n3'), { atMs: 5005, do: 'restart', node: 'n3' }, { atMs: 9005, do: 'crash', node: 'n2' }],
        stops: [
          {
            when: 10_000,
            say: 'S3 crashed, restarted and copied its shards from the other servers. Four seconds later, S2 crashed. No data is lost and Ana can keep ordering, because the lost replicas were restored in time.',
          },
        ],
      },
      expect: [
        { measure: 'ackedLost', max: 0 },
        { measure: 'ordersRefused', max: 0 },
      ],
    },
  ],
}
