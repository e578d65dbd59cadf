import type { Scenario } from '#kit'

const slowSet = { atMs: 200, do: 'hold', from: 'n4', to: 'n2', type: 'set', forMs: 180 } as const

export const scenario: Scenario = {
  v: 1,
  id: 'K16',
  title: 'Look-aside caching',
  question:
    'Every write updates the database and then deletes the key from the cache. Can the cache stay wrong anyway?',
  sources: [
    {
      title: 'Scaling Memcache at Facebook, §3.2.1, NSDI 2013',
      author: 'Rajesh Nishtala and others',
      year: 2013,
      url: 'https://www.usenix.org/conference/nsdi13/technical-sessions/presentation/nishtala',
    },
  ],
  model:
    'The cache and the database never communicate, and the web servers use both. The cache has no TTL and never evicts a value. The paper calls a fill token a lease, but it is not the kind of lease that delays a write.',
  card: {
    minutes: 6,
    needs: ['cache-invalidation'],
    terms: ['look-aside cache', 'fill token', 'stale read'],
  },
  protocol: 'cache',
  knobs: { mode: 'look-aside', fillMs: 20 },
  rulesOff: ['fill-tokens'],
  nodes: [
    { id: 'n1', name: 'DB', at: [0.25, 0.12] },
    { id: 'n2', name: 'Cache', at: [0.75, 0.12] },
    { id: 'n3', name: 'W1', at: [0.25, 0.58] },
    { id: 'n4', name: 'W2', at: [0.75, 0.58] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.1, 0.92], disk: ['n3'] },
    { id: 'c2', name: 'Ben', at: [0.9, 0.92], disk: ['n4'] },
  ],
  network: { delayMs: [20, 20], clientDelayMs: [10, 10] },
  seed: 1,
  endMs: 720,
  quietMs: 100,
  pace: 25,
  workload: [
    { atMs: 0, client: 'c1', op: 'write', key: 'x', value: 1 },
    ...[120, 480, 620].map((atMs) => ({ atMs, client: 'c2', op: 'read', key: 'x' })),
    { atMs: 260, client: 'c1', op: 'write', key: 'x', value: 2 },
  ],
  script: [slowSet],
  stage: { diagram: true, clientLanes: false, outerLanes: ['n2', 'n1'] },
  stops: [
    {
      when: 380,
      say: 'W2 read x = 1 from the database, and its SET is still in flight to the cache. Meanwhile, W1 has written x = 2 to the database and deleted x from the cache. This cache accepts every SET.',
      ask: 'For how long will the cache return the old value?',
      options: [
        { say: 'Not at all, because x has been deleted' },
        { say: 'Until the next read of x' },
        { say: 'Until the next write of x, or until x is evicted', right: true },
      ],
      because:
        'The DELETE arrived before the SET, so it had nothing to delete. The SET then stores the old value. Every later read is a hit, so no web server asks the database again. This race is called a stale set.',
    },
    {
      when: 690,
      say: 'Ben has read x = 1 twice since Ana’s write was acknowledged. No message is in flight, and nothing will correct the cache until x is written again.',
    },
  ],
  beats: [
    { atMs: 0, say: 'Ana writes x = 1. Web server W1 updates the database and then deletes x from the cache.' },
    { atMs: 120, say: 'Ben reads x. W2 asks the cache first.' },
    { atMs: 170, say: 'After a miss, W2 itself queries the database. This makes the cache a look-aside cache.' },
    { atMs: 230, say: 'W2 sends x = 1 to the cache with a SET, which is delayed.' },
    { atMs: 260, say: 'Ana writes x = 2.' },
    { atMs: 330, say: 'W1’s DELETE reaches the cache.' },
    { atMs: 430, say: 'The SET arrives, and the cache stores the old value.', isBroken: true },
    { atMs: 540, say: 'Ben reads x = 1 from the cache, although the database has x = 2.', isBroken: true },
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
    textbook: 'Stale sets in a look-aside cache',
    principle:
      'A look-aside cache must reject a SET if the key was deleted after the miss that caused the SET. A fill token lets the cache detect this.',
    goal: 'Kill and restart one node so that all of Ben’s reads succeed and none is stale.',
    reached: {
      expect: [
        { measure: 'staleHits', max: 0, missed: 'Cache hits that returned an outdated value: {came}.' },
        { measure: 'ok', min: 5, missed: 'Requests that got an OK: {came} of 5.' },
      ],
      faultsMax: 1,
      faultKinds: ['crash'],
      keepsFaults: true,
      may: {},
    },
    hint: 'Which node keeps the old value only in memory?',
    because:
      'A stale value is served only while it is in the cache. After a cache miss, Ben reads the current value from the database.',
    solution: [slowSet, { atMs: 440, do: 'crash', node: 'n2' }, { atMs: 460, do: 'restart', node: 'n2' }],
    notes:
      'Fill tokens also prevent a thundering herd. If a popular key is read every 10 ms and a fill takes 195 ms, one miss causes 20 database queries. With tokens, only the first reader queries the database, and the others wait for its SET. To show this in the sandbox, click Write and then Read all, with the rule on and off.',
  },
  expect: [
    { check: 'no-stale-value', holds: false },
    { measure: 'staleHits', min: 2, max: 2 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The cache checks a fill token',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 435,
            say: 'On the miss, the cache gave W2 a fill token, and W1’s DELETE invalidated it. So the cache rejects the late SET. Ben’s next read will miss and fetch x = 2.',
          },
        ],
      },
      expect: [
        { check: 'no-stale-value', holds: true },
        { measure: 'staleHits', max: 0 },
      ],
      price: { measure: 'serverReads', says: 'The rejected SET costs a second database query.' },
    },
  ],
}
