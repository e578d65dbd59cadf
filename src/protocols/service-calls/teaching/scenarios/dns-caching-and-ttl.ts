import type { Scenario, ScenarioNodeSpec, WorkloadOpSpec } from '#kit'

const END_MS = 13_000
const cache: ScenarioNodeSpec['disk'] = { directory: 'names', workMs: 0 }
const visits = (client: string, atMs: number): WorkloadOpSpec => ({
  atMs,
  every: 500,
  untilMs: END_MS - 500,
  client,
  op: 'ask',
  key: 'shop',
})

export const scenario: Scenario = {
  v: 1,
  id: 'K11',
  title: 'DNS caching and TTL',
  question:
    'An online shop has moved to a new server and published its new address. Which visitors still use the old address?',
  sources: [
    {
      title: 'Domain Names: Concepts and Facilities, RFC 1034',
      author: 'Paul Mockapetris',
      year: 1987,
      url: 'https://www.rfc-editor.org/rfc/rfc1034',
    },
  ],
  model:
    'Each cache keeps an address for six seconds. On the Internet, caches keep addresses for minutes to days. Here, the cache also forwards the visitor’s request to the shop. A real DNS cache only returns the address, and the visitor’s computer contacts the shop.',
  card: {
    minutes: 6,
    needs: [],
    terms: ['cache', 'time to live'],
  },
  protocol: 'services',
  knobs: { ttlMs: 6000, callTimeoutMs: 300, callRetries: 0, clientTimeoutMs: 400 },
  nodes: [
    { id: 'cache1', name: 'Cache 1', at: [0.35, 0.2], disk: cache },
    { id: 'cache2', name: 'Cache 2', at: [0.35, 0.5], disk: cache },
    { id: 'cache3', name: 'Cache 3', at: [0.35, 0.8], disk: cache },
    { id: 'names', name: 'Name server', at: [0.65, 0.16], disk: { keeps: { shop: 'old' } } },
    { id: 'old', name: 'Old shop', at: [0.88, 0.42], disk: {} },
    { id: 'new', name: 'New shop', at: [0.88, 0.8], disk: {} },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.1, 0.2], disk: ['cache1'] },
    { id: 'c2', name: 'Ben', at: [0.1, 0.5], disk: ['cache2'] },
    { id: 'c3', name: 'Chi', at: [0.1, 0.8], disk: ['cache3'] },
    { id: 'c4', name: 'Eli', at: [0.9, 0.14], disk: ['names'] },
  ],
  network: {
    delayMs: [5, 5],
    clientDelayMs: [5, 5],
    topology: [
      ['c1', 'cache1'],
      ['c2', 'cache2'],
      ['c3', 'cache3'],
      ['c4', 'names'],
      ...['cache1', 'cache2', 'cache3'].flatMap((id) =>
        ['names', 'old', 'new'].map((other): [string, string] => [id, other]),
      ),
    ],
  },
  seed: 1,
  endMs: END_MS,
  pace: 500,
  workload: [
    visits('c1', 600),
    visits('c2', 2700),
    visits('c3', 4800),
    { atMs: 4950, client: 'c4', op: 'put', key: 'shop', value: 'new' },
  ],
  script: [{ atMs: 5005, do: 'crash', node: 'old' }],
  stops: [
    {
      when: 5900,
      say: 'Eli has moved the shop, published its new address on the name server and shut down the old shop. Ana, Ben and Chi still use the old address. Each has a cache that keeps an address for six seconds before looking it up again. This period is called the time to live (TTL).',
      ask: 'Who will be the last to reach the new shop?',
      options: [
        { say: 'Ana, who has used the old address the longest' },
        { say: 'Chi, who started using the old address most recently', right: true },
        { say: 'All three will reach it at the same time' },
        { say: 'No one will reach it until Eli notifies the caches' },
      ],
      because:
        'Cache 3 looked up the address just before the move, so its stale entry is the last to expire. The name server does not track which caches have an address, so it cannot notify them.',
    },
    {
      when: 11_600,
      say: 'All three visitors have now reached the shop at its new address. Chi’s cache was the last to update, six seconds after the move. In total, 24 visits failed.',
    },
  ],
  beats: [
    { atMs: 605, say: 'Ana’s cache looks up the shop’s address on the name server.' },
    { atMs: 1105, say: 'Ana’s next visit uses the cached address.' },
    {
      atMs: 4816,
      say: 'Chi’s cache also looks up the shop and stores the old address.',
      eye: { nodes: ['c3', 'cache3'] },
    },
    {
      atMs: 4961,
      say: 'The shop moves, and the name server gets the new address.',
      eye: { nodes: ['c4', 'names', 'new'] },
    },
    { atMs: 5005, say: 'The old shop is shut down.' },
    { atMs: 5500, say: 'The caches still have the old address, so Ana’s visit fails.' },
    { atMs: 7132, say: 'Ana’s cache repeats the lookup, and she reaches the new shop.' },
    {
      atMs: 11_305,
      say: 'Chi’s cache is the last to look up the address again.',
      eye: { nodes: ['c3', 'cache3', 'names'] },
    },
  ],
  stakes: {
    measure: 'unknown',
    op: 'ask',
    now: ['no visit fails', 'one visit fails', '{count} visits fail'],
  },
  lesson: {
    textbook: 'Caching with a time to live (DNS)',
    principle: 'A cache that is not notified of changes can return stale data until its TTL expires.',
    goal: 'Halve the number of failed visits by crashing one node and restarting it.',
    reached: {
      expect: [
        { measure: 'unknown', max: 12, missed: 'Visits that timed out: {came}. At most 12 may fail.' },
        { measure: 'ok', min: 49, missed: 'Successful requests: {came}. At least 49 of the 61 must succeed.' },
      ],
      faultsMax: 1,
      faultKinds: ['crash'],
      may: {},
    },
    hint: 'What happens to a cache’s entries when it restarts? Choose the cache whose entry is the newest, and act right after the shop has moved.',
    because:
      'A cache keeps an old address until its TTL expires. A crash empties the cache, so its next lookup gets the new address.',
    solution: [
      { atMs: 5005, do: 'crash', node: 'old' },
      { atMs: 5105, do: 'crash', node: 'cache3' },
      { atMs: 5205, do: 'restart', node: 'cache3' },
    ],
    notes:
      'First ask who could notify the caches. The name server responds to any lookup and keeps no list of caches, which is what lets it serve millions of them. That leaves two ways to move a service. You can keep the old shop running for one TTL, so that no visitor is affected. Or you can shorten the TTL before the move. You must do that early enough, because caches that have already looked up the address keep it for the old, longer TTL. That is why administrators lower the TTL a day in advance. A permanently short TTL puts extra load on the name server every day, for a move that happens only once in several years.',
  },
  expect: [
    { measure: 'unknown', min: 24, max: 24 },
    { measure: 'ok', min: 37, max: 37 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A TTL of one second',
      patch: {
        knobs: { ttlMs: 1000 },
        stops: [
          {
            when: 6900,
            say: 'Each cache now keeps an address for only one second. All three visitors reached the new shop within 1.5 seconds. Only 3 visits failed instead of 24.',
          },
        ],
      },
      expect: [{ measure: 'unknown', min: 3, max: 3 }],
      price: { words: 'The name server handles 21 lookups instead of 6.' },
    },
    {
      id: 'both-open',
      title: 'The old shop keeps running for six more seconds',
      patch: {
        script: [{ atMs: 11_005, do: 'crash', node: 'old' }],
        stops: [
          {
            when: 11_600,
            say: 'The old shop kept serving visitors whose caches had the old address. By the time it shut down, all of those cache entries had expired.',
          },
        ],
      },
      expect: [{ measure: 'unknown', max: 0 }],
      price: { words: 'For six seconds, you pay for two shops and must keep them consistent.' },
    },
  ],
}
