import type { Scenario } from '#kit'

/** Each client sells tickets for one town, whose data is on server `to`. `at` and `from` are stage positions. */
const sellers = [
  { client: 'c1', name: 'Ana', town: 'Rome', to: 'n1', at: [0.24, 0.52], from: [0.03, 0.56] },
  { client: 'c2', name: 'Ben', town: 'Paris', to: 'n2', at: [0.36, 0.1], from: [0.1, 0.1] },
  { client: 'c3', name: 'Chi', town: 'Oslo', to: 'n3', at: [0.64, 0.1], from: [0.9, 0.1] },
  { client: 'c4', name: 'Dana', town: 'Bern', to: 'n4', at: [0.76, 0.52], from: [0.97, 0.56] },
] as const

const END_MS = 2105

export const scenario: Scenario = {
  v: 1,
  id: 'J2',
  title: 'Multi-partition transactions',
  question: 'Four servers share the work. One call in ten needs all four servers. What happens to throughput?',
  sources: [
    {
      title: 'Low Overhead Concurrency Control for Partitioned Main Memory Databases, SIGMOD',
      author: 'Evan Jones, Daniel Abadi and Samuel Madden',
      year: 2010,
      url: 'https://doi.org/10.1145/1807167.1807233',
    },
    {
      title: 'The VoltDB Main Memory DBMS, IEEE Data Engineering Bulletin 36(2)',
      author: 'Michael Stonebraker and Ariel Weisberg',
      year: 2013,
    },
  ],
  model:
    'A message between servers takes 100 ms, five times as long as a call (20 ms). In a real data center, both times are about a thousand times shorter. Each shard is stored on only one server, and calls that need all shards run one at a time. Many other databases lock only the rows that such a call uses, or read older versions of them, and keep processing other calls.',
  card: {
    minutes: 7,
    needs: ['serial-execution'],
    terms: ['shard', 'stored procedure', 'VoltDB'],
  },
  protocol: 'partitioned-store',
  knobs: {
    partitions: 4,
    kSafety: 0,
    stock: 200,
    callMs: 20,
    heartbeatMs: 5000,
    timeoutMs: 20_000,
    clientTimeoutMs: 10_000,
  },
  nodes: sellers.map(({ to, at }) => ({ id: to, at, upright: [at[0] < 0.5 ? 0.32 : 0.68, at[1]] })),
  clients: sellers.map(({ client, name, from }) => ({
    id: client,
    name,
    at: from,
    upright: [from[0] < 0.5 ? 0.03 : 0.97, from[1]],
  })),
  network: { delayMs: [100, 100], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: END_MS,
  pace: 100,
  workload: sellers.flatMap(({ client, name, town, to }, i) => [
    { atMs: 105, every: 24, untilMs: END_MS, client, op: 'order', key: town, value: name, to },
    { atMs: 320 + 48 * i, every: 216, untilMs: END_MS, client, op: 'prices', to },
  ]),
  script: [],
  stops: [
    {
      when: 322,
      say: 'Each server stores one shard, with one town’s seats and a quarter of the prices. Together they can run 332 calls in two seconds. Now Ana reads all prices, which needs all four shards. Each server reads for 20 ms and is then blocked for 200 ms, until S1 has collected all the results and released it. One call in ten is like Ana’s.',
      ask: 'How many calls do the four servers complete in these two seconds?',
      options: [{ say: 'About 300' }, { say: 'About 250' }, { say: 'About 170' }, { say: 'About 100', right: true }],
      because:
        'Ana’s call is a multi-partition transaction (VoltDB calls a shard a partition). It occupies each server for more than 200 ms, enough time for eight other calls. When it finishes, the next multi-partition transaction is already waiting.',
      verdictAtMs: 2100,
    },
    {
      when: 550,
      say: 'S4 read its prices in 20 ms and has been blocked since then, so Dana’s order is queued. No server may change any data until S1 has the results from all four shards and releases them.',
    },
  ],
  beats: [
    { atMs: 131, say: 'Each of the four servers sells the seats for one town.' },
    { atMs: 323, say: 'Ana’s query for all prices involves all four servers.' },
    { atMs: 459, say: 'All four servers are blocked until S1 releases them.' },
    { atMs: 561, say: 'Ana receives the prices. Next, Ben’s call blocks all four servers again.' },
    { atMs: 2100, say: 'The four servers have completed 99 calls. One alone could complete 83.' },
  ],
  stakes: {
    measure: 'ok',
    atLeast: 300,
    now: ['no call completes', 'one call completes', '{count} calls complete'],
  },
  lesson: {
    textbook: 'Multi-partition transaction',
    principle:
      'If each shard executes one transaction at a time, a transaction that spans all shards blocks every shard until it finishes.',
    goal: 'Delay one message between two servers so that the four servers complete fewer calls than one server could alone. No order may be lost.',
    reached: {
      expect: [
        { measure: 'ok', max: 82, missed: 'Calls completed: {came}. One server alone can complete 83.' },
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
      ],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      keepsHealthy: sellers.map(({ client }) => client),
      may: {},
    },
    hint: 'A blocked server waits for a message from S1, and S1 waits for a message from every other server.',
    because:
      'A multi-partition transaction blocks all four servers until it ends. A late message makes them wait even longer.',
    solution: [{ atMs: 400, do: 'hold', from: 'n2', to: 'n1', type: 'stands', nth: 1, forMs: 1000 }],
    notes:
      'Ask the class to guess first, and expect “a tenth less”. Then work out what a multi-partition transaction costs. The main cost is not its work but the time that four servers spend waiting for messages. Ask which queries in the students’ own systems need every shard: reports, searches on a column other than the key, uniqueness checks, and constraints that span tables. That is one reason why some sharded databases have no foreign keys. Replicating a table to every server works only if the table is small and rarely changes. Otherwise, you can query each shard separately and accept a result that may not match any single point in time. VoltDB calls this pattern Run Everywhere. An architecture like this one, in which servers share neither memory nor disks, is called shared-nothing.',
  },
  expect: [{ measure: 'ok', min: 99, max: 99 }],
  variants: [
    {
      id: 'fixed',
      title: 'Replicate the price list to every server',
      patch: {
        knobs: { priceList: 'copied' },
        stops: [
          {
            when: 350,
            say: 'The price list is small and rarely changes, so every server now stores a full copy. S1 handled Ana’s call alone while the other servers kept selling tickets.',
          },
        ],
      },
      expect: [{ measure: 'ok', min: 332, max: 332 }],
      price: { words: 'Changing a price now involves all four servers instead of one.' },
    },
  ],
}
