import type { Scenario } from '#kit'

const invalidation = { atMs: 300, from: 'n1', to: 'n3', type: 'invalidate' } as const

export const scenario: Scenario = {
  v: 1,
  id: 'K6',
  title: 'Cache invalidation',
  question: 'The server notifies every cache when a value changes. Is that enough for linearizable reads?',
  sources: [
    {
      title: 'Scale and Performance in a Distributed File System',
      author: 'John H. Howard and others',
      year: 1988,
      url: 'https://doi.org/10.1145/35037.35059',
    },
  ],
  model:
    'The caches are write-through and use callbacks, as in the Andrew File System (AFS). AFS caches whole files and sends changes to the server when a file is closed. Here, every write goes to the server at once, and the server keeps its callbacks on disk.',
  card: {
    minutes: 5,
    needs: ['dns-caching-and-ttl'],
    terms: ['cache', 'callback', 'invalidation', 'write-through', 'stale read'],
  },
  protocol: 'cache',
  knobs: { mode: 'callbacks' },
  rulesOff: ['wait-for-holders'],
  nodes: [
    { id: 'n1', name: 'Server' },
    { id: 'n2', name: 'C1' },
    { id: 'n3', name: 'C2' },
  ],
  clients: [
    { id: 'c1', name: 'Ana', disk: ['n2'] },
    { id: 'c2', name: 'Ben', disk: ['n3'] },
  ],
  network: { delayMs: [20, 20], clientDelayMs: [10, 10] },
  stage: { figure: 'flow' },
  seed: 1,
  endMs: 750,
  quietMs: 100,
  pace: 25,
  workload: [
    { atMs: 0, client: 'c1', op: 'write', key: 'x', value: 1 },
    ...[100, 200, 400, 600].map((atMs) => ({ atMs, client: 'c2', op: 'read', key: 'x' })),
    { atMs: 300, client: 'c1', op: 'write', key: 'x', value: 2 },
  ],
  script: [{ ...invalidation, do: 'hold', forMs: 150 }],
  stops: [
    {
      when: 395,
      say: 'The server has stored x = 2, and Ana has her OK. The server also sent an INVALIDATE to C2, but that message is delayed. Ben is about to read x from C2.',
      ask: 'What will Ben’s next read from C2 return?',
      options: [
        { say: '2, because the write has been acknowledged' },
        { say: '1, from the cache', right: true },
        { say: 'Nothing until the INVALIDATE arrives' },
      ],
      because:
        'C2 cannot know that an INVALIDATE is in flight, so it still uses its copy. The server acknowledged the write without waiting for C2’s ACK, because the safety rule “A write waits until no other cache may use the old value” is off in this run.',
    },
    {
      when: 425,
      say: 'Ben’s read began after Ana’s write had finished, yet it returned the old value. This stale read violates linearizability.',
    },
  ],
  beats: [
    { atMs: 0, say: 'Ana writes x = 1 through her cache, C1.' },
    { atMs: 110, say: 'Ben reads x. His cache, C2, has no copy.' },
    { atMs: 130, say: 'The server records a callback: it will notify C2 when x changes.' },
    { atMs: 210, say: 'C2 serves Ben’s second read from its copy.' },
    { atMs: 300, say: 'Ana writes x = 2.' },
    { atMs: 330, say: 'The server sends an INVALIDATE to C2 and acknowledges the write.' },
    { atMs: 420, say: 'Ben reads x = 1 from C2.', isBroken: true },
    { atMs: 500, say: 'The INVALIDATE arrives, and C2 discards its copy.' },
    { atMs: 660, say: 'Ben’s next read goes to the server and returns 2.' },
  ],
  stakes: {
    measure: 'staleHits',
    now: [
      'no read returns an outdated value',
      'one read returns an outdated value',
      '{count} reads return an outdated value',
    ],
  },
  lesson: {
    textbook: 'Cache invalidation with callbacks',
    principle:
      'For linearizable reads from caches, the server must not complete a write until every other cache that holds the value has acknowledged the invalidation.',
    goal: 'Use one fault to make both of Ben’s last two reads return the old value.',
    reached: {
      expect: [{ measure: 'staleHits', min: 2, missed: 'Cache hits that returned an outdated value: {came}.' }],
      faultsMax: 1,
      may: { change: ['hold'] },
    },
    hint: 'A callback does not expire. What if the INVALIDATE never arrives?',
    solution: [{ ...invalidation, do: 'drop' }],
    notes:
      'Compare this with a TTL, where the server keeps no state and a write never waits, but reads can be stale for a whole TTL. Callbacks reverse that trade-off. A write with h other holders costs 2h extra messages and waits for the slowest holder. Then ask what the server should do if a holder never responds, which leads to leases.',
  },
  expect: [
    { check: 'linearizable', holds: false },
    { measure: 'staleHits', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The write waits for the ACK',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 425,
            say: 'Ben again reads 1. This time, the server has not stored x = 2 yet, and Ana is still waiting. Her write is concurrent with his read, so the old value is correct.',
          },
          { when: 555, say: 'The server stored the write after C2’s ACK arrived. No cache has the old value anymore.' },
        ],
      },
      expect: [
        { check: 'linearizable', holds: true },
        { measure: 'writeWaitMs', min: 190, max: 190 },
      ],
      price: { measure: 'writeWaitMs', says: 'Ana’s write waits 190 ms for the slowest cache.' },
    },
    {
      id: 'ttl',
      title: 'A TTL of one second instead of callbacks',
      patch: {
        knobs: { mode: 'ttl', termMs: 1000 },
        rulesOff: [],
        script: [],
        stops: [
          {
            when: 625,
            say: 'The server does not know which caches have x, so it sends no INVALIDATE. C2 has returned the old value twice, and it will keep doing so until the TTL ends.',
          },
        ],
      },
      expect: [
        { check: 'bounded-staleness', holds: true },
        { measure: 'staleHits', min: 2, max: 2 },
      ],
    },
  ],
}
