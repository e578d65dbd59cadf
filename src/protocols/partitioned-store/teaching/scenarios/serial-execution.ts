import type { Scenario } from '#kit'

const buyers = [
  { name: 'Ana', at: [0.05, 0.3] },
  { name: 'Ben', at: [0.05, 0.45] },
  { name: 'Chi', at: [0.05, 0.6] },
  { name: 'Dana', at: [0.95, 0.3] },
  { name: 'Eli', at: [0.95, 0.45] },
  { name: 'Fay', at: [0.95, 0.6] },
] as const

export const scenario: Scenario = {
  v: 1,
  id: 'J1',
  title: 'Serial execution',
  question: 'Six people order a seat at the same instant. How can a database without locks avoid selling a seat twice?',
  sources: [
    {
      title: 'The VoltDB Main Memory DBMS, IEEE Data Engineering Bulletin 36(2)',
      author: 'Michael Stonebraker and Ariel Weisberg',
      year: 2013,
    },
    {
      title: 'OLTP Through the Looking Glass, and What We Found There, SIGMOD',
      author: 'Stavros Harizopoulos, Daniel Abadi, Samuel Madden and Michael Stonebraker',
      year: 2008,
      url: 'https://doi.org/10.1145/1376616.1376713',
    },
  ],
  model:
    'VoltDB is an in-memory database that uses no locks. It never runs two calls on the same shard at the same time, and the original run shows why. Most databases run many transactions concurrently and either lock rows or keep old versions of them. To make the run easy to follow, a call takes 100 ms. Most real in-memory calls take less than 1 ms.',
  card: {
    minutes: 6,
    needs: [],
    terms: ['lost update', 'lock', 'stored procedure', 'VoltDB'],
  },
  protocol: 'partitioned-store',
  knobs: { partitions: 1, kSafety: 0, stock: 6, callMs: 100, clientTimeoutMs: 10_000 },
  rulesOff: ['one-at-a-time'],
  nodes: [{ id: 'n1', at: [0.5, 0.2] }],
  clients: buyers.map(({ name, at }, i) => ({ id: `c${i + 1}`, name, at })),
  network: { delayMs: [50, 50], clientDelayMs: [50, 50] },
  seed: 1,
  endMs: 3500,
  pace: 100,
  workload: buyers.map(({ name }, i) => ({
    atMs: 505,
    client: `c${i + 1}`,
    op: 'order',
    key: 'seat',
    value: name,
  })),
  script: [],
  stops: [
    {
      when: 600,
      say: 'Six orders have reached S1, which runs them all concurrently. Each call finds the first free seat and writes the buyer’s name to it a moment later. There are no locks.',
      ask: 'How many of the six buyers get a confirmation for seat 1?',
      options: [
        { say: 'One: the other buyers find that the seat is taken' },
        { say: 'All six', right: true },
        { say: 'None: the database reports an error' },
        { say: 'Two or three, depending on timing' },
      ],
      because:
        'All six calls read before any of them wrote, so they all found seat 1 free, and none checked again. This is possible because the safety rule “Serial execution” is turned off in this run.',
    },
    {
      when: 706,
      say: 'All six buyers got an OK for seat 1. Each call overwrote the previous name, so the seat is Fay’s, and the other five orders are lost updates. Five seats are still free.',
    },
  ],
  beats: [
    { atMs: 505, say: 'Six people order a seat at the same instant.' },
    { atMs: 555, say: 'S1 runs all six orders at once. Each finds seat 1 free.' },
    { atMs: 655, say: 'Each order overwrites the name of the previous buyer of seat 1.', isBroken: true },
    { atMs: 705, say: 'All six buyers get a confirmation for seat 1.' },
  ],
  lesson: {
    textbook: 'Serial execution',
    principle: 'A database that executes one transaction at a time needs no locks.',
    goal: 'Turn on serial execution, so that all six buyers get a seat. Then make all of them wait for more than two seconds.',
    reached: {
      expect: [
        { measure: 'ok', min: 6, missed: 'Buyers who got a seat: {came} of 6.' },
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
        ...buyers.map(({ name }, i) => ({
          measure: 'ackLatencyMs',
          by: `c${i + 1}`,
          min: 2000.001,
          missed: `${name} waited only {came} ms.`,
        })),
      ],
      faultsMax: 0,
      settings: { 'one-at-a-time': true },
      may: { ask: ['report'] },
    },
    hint: 'Calls run in order of arrival, however long each one takes. Which operation on S1 takes longer than an order? Start it just before the orders arrive, within 50 ms.',
    because:
      'Serial execution runs one call at a time. That prevents conflicts, but every order must wait for a long report that is ahead of it.',
    solution: [
      { atMs: 5, do: 'set', rule: 'one-at-a-time', on: true },
      { atMs: 500, do: 'op', node: 'n1', op: 'report' },
    ],
    notes:
      'Before you remove locks, ask what they are for: a lock keeps other transactions out between a read and a write. A call that runs alone needs no lock. Serial execution pays off only if all calls are short and never wait for a disk or a user, because one long report delays every other call. In the second paper’s measurements, locks and latches accounted for almost a third of the work of processing an order. The authors measured Shore, a conventional disk-based engine, with all its data in memory.',
  },
  expect: [
    { check: 'one-database', holds: false },
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ok', min: 6, max: 6 },
    { measure: 'ackedLost', min: 5, max: 5 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Serial execution: one call at a time',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 600,
            say: 'The same six orders arrive, and there are still no locks. But S1 now runs one call at a time while the others wait in a queue. This is serial execution.',
          },
          {
            when: 1206,
            say: 'Six buyers get six different seats. Ana’s call had finished before Ben’s call looked for a free seat. No call can run between another call’s read and write, so no locks are needed.',
          },
        ],
      },
      expect: [
        { check: 'one-database', holds: true },
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ok', min: 6, max: 6 },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { measure: 'ackLatencyP99Ms', says: 'The last buyer waits 700 ms instead of 200 ms.' },
    },
  ],
}
