import type { Scenario } from '#kit'

const customers = [
  { name: 'Ana', at: [0.05, 0.3] },
  { name: 'Ben', at: [0.05, 0.45] },
  { name: 'Chi', at: [0.05, 0.6] },
  { name: 'Dana', at: [0.95, 0.3] },
  { name: 'Eli', at: [0.95, 0.45] },
] as const

const arrivalsMs = [105, 505, 905, 1305, 1705, 2105, 2505, 2905, 4505, 4905, 5305]

export const scenario: Scenario = {
  v: 1,
  id: 'K9',
  title: 'OLTP and OLAP',
  question: 'A bank runs a read-only report on its live database. What happens to customers who want cash?',
  sources: [
    {
      title: '“One Size Fits All”: An Idea Whose Time Has Come and Gone, ICDE',
      author: 'Michael Stonebraker and Uğur Çetintemel',
      year: 2005,
      url: 'https://doi.org/10.1109/ICDE.2005.1',
    },
    {
      title: 'An Overview of Data Warehousing and OLAP Technology, SIGMOD Record 26(1)',
      author: 'Surajit Chaudhuri and Umeshwar Dayal',
      year: 1997,
      url: 'https://doi.org/10.1145/248603.248616',
    },
  ],
  model:
    'The database runs one call at a time, as VoltDB does on each shard. Other databases run reports concurrently with short transactions, which can slow down both. To make the run easy to follow, S1 takes 100 ms to process a withdrawal, and the report takes as long as twenty withdrawals.',
  card: {
    minutes: 6,
    needs: ['queueing-and-pooled-capacity'],
    terms: ['OLTP', 'OLAP', 'tail latency'],
  },
  protocol: 'partitioned-store',
  knobs: { partitions: 1, kSafety: 0, callMs: 100, clientTimeoutMs: 10_000 },
  nodes: [{ id: 'n1', at: [0.5, 0.2] }],
  clients: customers.map(({ name, at }, i) => ({ id: `c${i + 1}`, name, at })),
  network: { delayMs: [50, 50], clientDelayMs: [50, 50] },
  seed: 1,
  endMs: 6600,
  pace: 250,
  workload: arrivalsMs.map((atMs, i) => ({
    atMs,
    client: `c${(i % customers.length) + 1}`,
    op: 'order',
    key: 'banknote',
    value: customers[i % customers.length]?.name ?? '',
  })),
  script: [{ atMs: 1205, do: 'op', node: 'n1', op: 'report' }],
  stops: [
    {
      when: 1210,
      say: 'Five customers are at five ATMs. Each ATM checks with S1 before it pays out, which takes 200 ms. S1 runs one call at a time. Now the bank starts a report that reads every row and takes two seconds. The report changes no data.',
      ask: 'What do the customers at the ATMs notice?',
      options: [
        { say: 'Nothing: the report is read-only' },
        { say: 'Every withdrawal takes twice as long' },
        { say: 'Some customers get the wrong amount' },
        { say: 'Withdrawals stall for up to two seconds', right: true },
      ],
      because:
        'The report runs as an ordinary call, so every later call waits until it finishes. A long analytical query (OLAP) is blocking short transactions (OLTP).',
    },
    {
      when: 3360,
      say: 'The report has finished, and Dana has her cash. She waited two seconds for a withdrawal that normally takes 200 ms. Four other customers are still waiting.',
    },
  ],
  beats: [
    { atMs: 305, say: 'Ana makes a withdrawal and gets her cash right away.' },
    { atMs: 1205, say: 'The bank starts a report that reads every row.' },
    { atMs: 1355, say: 'S1 is busy with the report, so Dana has to wait.' },
    { atMs: 2955, say: 'All five customers are now queued behind the report.' },
    { atMs: 3355, say: 'The report finishes, and Dana is the first to get her cash.' },
  ],
  stakes: {
    measure: 'longestWaitMs',
    atMost: 1000,
    now: ['no customer waits', 'the longest wait is {count} ms'],
  },
  lesson: {
    textbook: 'OLTP and OLAP',
    principle:
      'Short, latency-sensitive transactions (OLTP) should not have to queue behind long analytical queries (OLAP).',
    goal: 'Reschedule the report without splitting it into chunks. It must delay at least one customer, but no customer may wait one second or longer.',
    reached: {
      expect: [
        { measure: 'ok', min: 11, missed: 'Successful withdrawals: {came} of 11.' },
        {
          measure: 'longestWaitMs',
          min: 200.001,
          max: 999.999,
          missed:
            'The longest wait was {came} ms. It must be longer than the usual 200 ms, but shorter than one second.',
        },
      ],
      faultsMax: 0,
      may: { move: ['report'] },
    },
    hint: 'Look for a period when no withdrawals are being made.',
    because:
      'A withdrawal waits until the report has finished. Most of the report now runs while no customer is waiting.',
    solution: [{ atMs: 3105, do: 'op', node: 'n1', op: 'report' }],
    notes:
      'Ask the class for more differences between OLTP and OLAP, each with an example. Many short transactions or one long query: a checkout versus a year’s sales figures. Updating rows or only appending them: a balance versus a list of all payments. Immediate or overnight: a card payment versus the monthly bill. Structured tables or raw text: accounts versus web server logs. Clean or noisy data: payments versus sensor readings. Then ask who is waiting for the result, and how long they are willing to wait. This scenario does not show the usual solution, which is to ship the database’s log to a replica and run reports there. The reports are then slightly stale, but they delay no transactions.',
  },
  expect: [
    { measure: 'ok', min: 11, max: 11 },
    { measure: 'ackLatencyP99Ms', min: 2050, max: 2050 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Split the report into twenty pieces',
      patch: {
        knobs: { reports: 'pieces' },
        stops: [
          {
            when: 1360,
            say: 'S1 now runs the report in batches, each covering a twentieth of the rows, and serves queued calls between batches. Dana’s withdrawal arrived during a batch, so it runs next.',
          },
          {
            when: 3760,
            say: 'The report has finished, and no customer waited more than 250 ms.',
          },
        ],
      },
      expect: [
        { measure: 'ok', min: 11, max: 11 },
        { measure: 'ackLatencyP99Ms', max: 250 },
      ],
      price: {
        words:
          'The report takes a quarter longer, and it reads the rows at twenty different points in time instead of one.',
      },
    },
  ],
}
