import type { Scenario } from '#kit'

const sellers = [
  { name: 'Ana', town: 'Rome', x: 0.14 },
  { name: 'Ben', town: 'Paris', x: 0.38 },
  { name: 'Chi', town: 'Oslo', x: 0.62 },
  { name: 'Dana', town: 'Bern', x: 0.86 },
] as const

const END_MS = 2105

export const scenario: Scenario = {
  v: 1,
  id: 'J6',
  title: 'Partition keys',
  question: 'Orders are sharded by day across four servers. How many of the servers handle today’s orders?',
  sources: [
    {
      title: 'Schism: a Workload-Driven Approach to Database Replication and Partitioning, PVLDB 3(1)',
      author: 'Carlo Curino, Evan Jones, Yang Zhang and Sam Madden',
      year: 2010,
      url: 'https://doi.org/10.14778/1920841.1920853',
    },
    {
      title: 'The VoltDB Main Memory DBMS, IEEE Data Engineering Bulletin 36(2)',
      author: 'Michael Stonebraker and Ariel Weisberg',
      year: 2013,
    },
  ],
  model:
    'To make the run easy to follow, a server takes 20 ms per order. Each shard is stored on only one server. Here the four towns happen to map to four different servers and have equally many orders. In a real shop, some servers get more load than others. Some databases, such as DynamoDB and CockroachDB, automatically split a shard that is too busy.',
  card: {
    minutes: 5,
    needs: ['serial-execution'],
    terms: ['shard', 'hot key', 'VoltDB'],
  },
  protocol: 'partitioned-store',
  knobs: {
    partitions: 4,
    kSafety: 0,
    splitBy: 'day',
    stock: 200,
    callMs: 20,
    heartbeatMs: 5000,
    timeoutMs: 20_000,
    clientTimeoutMs: 10_000,
  },
  nodes: sellers.map(({ x }, i) => ({ id: `n${i + 1}`, at: [x, 0.16] })),
  clients: sellers.map(({ name, x }, i) => ({ id: `c${i + 1}`, name, at: [x, 0.66] })),
  network: { delayMs: [2, 2], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: END_MS,
  pace: 100,
  workload: sellers.map(({ name, town }, i) => ({
    atMs: 105,
    every: 32,
    untilMs: 2000,
    client: `c${i + 1}`,
    op: 'order',
    key: `Monday ${town}`,
    value: name,
  })),
  script: [],
  stops: [
    {
      when: 104,
      say: 'A theater company sells tickets in four towns and has four servers. The orders are sharded by day, so the day is the partition key (VoltDB calls a shard a partition). Monday’s tickets go on sale now. Ana sells them for Rome, Ben for Paris, Chi for Oslo and Dana for Bern.',
      ask: 'How many of the four servers will process orders?',
      options: [{ say: 'All four' }, { say: 'Two' }, { say: 'One', right: true }, { say: 'It varies over time' }],
      because:
        'All of these orders are for Monday, and Monday’s shard is on S3. The data is spread over the servers, but the load is not. S3 is a hot spot.',
    },
    {
      when: 1000,
      say: 'S3 has been busy the whole time, and orders are queuing there. The other three servers have not processed a single order.',
    },
  ],
  beats: [
    { atMs: 105, say: 'Four people sell tickets for Monday, each in a different town.' },
    { atMs: 111, say: 'The shard for Monday’s tickets is on S3, so all orders go to S3.' },
    { atMs: 600, say: 'S3 processes one order at a time while the other orders wait.' },
    { atMs: 1500, say: 'S1, S2 and S4 have not processed a single order.' },
    { atMs: 2100, say: 'The cluster has processed 99 orders, all of them on S3.' },
  ],
  stakes: {
    measure: 'ok',
    atLeast: 240,
    now: ['no request completes', 'one request completes', '{count} requests complete'],
  },
  lesson: {
    textbook: 'Partition key (hot spots)',
    principle: 'Sharding spreads the load only if the partition key spreads the current requests across the shards.',
    goal: 'Use one crash to stop sales in all four towns after the first few orders.',
    reached: {
      expect: [
        { measure: 'ok', min: 1, max: 10, missed: 'Orders accepted: {came}. Sales must stop after 1 to 10 orders.' },
      ],
      faultsMax: 1,
      faultKinds: ['crash'],
      may: { break: ['acked-writes-survive'] },
    },
    hint: 'Which server handles all of today’s orders?',
    because:
      'The partition key sends all of today’s orders to one shard. If that shard cannot serve them, the other servers do not help.',
    solution: [{ atMs: 205, do: 'crash', node: 'n3' }],
    notes:
      'Work that cannot be split does not scale, so a fifth server would not help here. Ask the class to choose a partition key for their own data, and then look for the weakness of each choice. Sharding by day puts all new data on one server. So does sharding by an increasing id, if the shards are ranges of ids and not hashes. With sharding by town, one large town can overload its server. Sharding by customer is nearly even for a thousand similar customers, but uneven if a few are very large. Then ask which query is the most frequent, because it should need only one server. No partition key suits every query.',
  },
  expect: [{ measure: 'ok', min: 99, max: 99 }],
  variants: [
    {
      id: 'fixed',
      title: 'Shard by town',
      patch: {
        knobs: { splitBy: 'town' },
        stops: [
          {
            when: 1000,
            say: 'Now the partition key is the town. The orders are still all for Monday, but each of the four servers handles one town, so no order has to queue.',
          },
        ],
      },
      expect: [{ measure: 'ok', min: 240, max: 240 }],
      price: { words: 'A query for all of one day’s orders now needs four servers instead of one.' },
    },
  ],
}
