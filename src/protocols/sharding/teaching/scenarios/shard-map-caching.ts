import type { Scenario, WorkloadOpSpec } from '#kit'

/** The keys that are on S1 until S3 joins. */
const movedKeys = ['k9', 'k10', 'k11', 'k12']

const joinsAt = (atMs: number) => ({ atMs, do: 'op', node: 'n1', op: 'join', key: 'n4' }) as const

const requests = (
  client: string,
  atMs: number,
  call: Pick<WorkloadOpSpec, 'op' | 'value' | 'to'>,
): readonly WorkloadOpSpec[] => movedKeys.map((key, i) => ({ atMs: atMs + 100 * i, client, key, ...call }))

export const scenario: Scenario = {
  v: 1,
  id: 'K5',
  title: 'Shard map caching',
  question: 'A key has moved to a new shard. You write it to the old shard and get an OK. Who will see your write?',
  sources: [
    {
      title: 'Bigtable: A Distributed Storage System for Structured Data, §5.1, OSDI 2006',
      author: 'Fay Chang and others',
      year: 2006,
      url: 'https://research.google/pubs/bigtable-a-distributed-storage-system-for-structured-data/',
    },
    {
      title: 'Redis cluster specification: MOVED redirection',
      author: 'Redis',
      year: 2024,
      url: 'https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/',
    },
  ],
  model:
    'Clients cache a map of which shard owns each key, and that map can become stale. In both cited systems, a server that no longer owns a key says so, and the client retries elsewhere. That safety rule is off in the original run.',
  card: {
    minutes: 6,
    needs: ['consistent-hashing'],
    terms: ['shard', 'rebalancing', 'consistent hashing', 'stale'],
  },
  protocol: 'sharding',
  knobs: { placement: 'ring', keys: 12, shards: 2, tokens: 20 },
  rulesOff: ['owner-answers'],
  nodes: [
    { id: 'n1', name: 'Controller', at: [0.5, 0.14] },
    { id: 'n2', name: 'S1', at: [0.24, 0.42] },
    { id: 'n3', name: 'S2', at: [0.5, 0.66] },
    { id: 'n4', name: 'S3', at: [0.76, 0.42] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.12, 0.78] },
    { id: 'c2', name: 'Ben', at: [0.88, 0.78] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 6000,
  pace: 200,
  workload: [
    ...requests('c1', 2005, { op: 'write', value: 'new', to: 'n2' }),
    ...requests('c2', 4005, { op: 'read', to: 'n4' }),
  ],
  script: [joinsAt(1005)],
  stops: [
    {
      when: 2008,
      say: 'S3 has joined, and four of S1’s keys have moved to it. Ana’s cached shard map is stale, so she writes k9 to its old owner, S1. S1 stores the write, and its OK is in flight.',
      ask: 'Which clients will see Ana’s write?',
      options: [
        { say: 'All clients, immediately' },
        { say: 'Only clients with the old shard map', right: true },
        { say: 'All clients, once S3 has fetched the write' },
      ],
      because:
        'Clients with the new map read from S3. S3 has its own copy of k9, which is empty, and it has no reason to contact S1. S1 accepted Ana’s write because the safety rule “A shard serves only the keys that it owns” is off in this run.',
    },
    {
      when: 4009,
      say: 'Ben reads k9 from S3 and finds no value. Ana’s write is safely on disk, but on a shard that no longer owns the key.',
    },
  ],
  beats: [
    { atMs: 500, say: 'S1 and S2 store twelve keys between them.' },
    {
      atMs: 1025,
      say: 'S3 joins and takes over five keys, four of them from S1.',
      eye: { nodes: ['n2', 'n4'] },
    },
    {
      atMs: 2009,
      say: 'Ana still has the old map. She writes to S1 and gets an OK.',
      eye: { nodes: ['n2', 'c1'] },
    },
    { atMs: 2309, say: 'All four of Ana’s writes are acknowledged.' },
    {
      atMs: 4009,
      say: 'Ben has the new map. He reads from S3 and finds no value.',
      isBroken: true,
      eye: { nodes: ['n4', 'c2'] },
    },
    { atMs: 4309, say: 'All four writes are stored on the wrong shard.' },
  ],
  stakes: {
    measure: 'staleReads',
    now: [
      'Ben sees all of Ana’s writes',
      'Ben does not see one of Ana’s writes',
      'Ben does not see {count} of Ana’s writes',
    ],
  },
  lesson: {
    textbook: 'Stale routing (a cached shard map)',
    principle:
      'A client’s cached shard map can be stale, so a shard must reject or redirect requests for keys that it no longer owns.',
    goal: 'Change the time at which S3 joins so that Ben sees all of Ana’s writes.',
    reached: {
      expect: [
        { check: 'linearizable', holds: true, missed: 'Ben did not see all of Ana’s writes.' },
        { measure: 'ok', min: 8, missed: 'Requests that got an OK: {came} of 8.' },
        { measure: 'movedShare', min: 1, missed: 'No keys moved to S3.' },
      ],
      faultsMax: 0,
      may: { move: ['join'] },
    },
    hint: 'Ben’s read misses Ana’s write only if she sends the write after the keys have been migrated and before he reads.',
    because:
      'With an outdated shard map, a write and a later read of the same key can go to different shards. With this timing, no read misses a write.',
    solution: [joinsAt(3005)],
    notes:
      'Ask for other examples of a stale map, such as a cached DNS entry, a bookmark, a phone number or a list of servers in a configuration file. It is impossible to update every copy of a map at once. Instead, the old owner must know that the key has moved and redirect the client. A stale map then costs only one extra round trip.',
  },
  expect: [
    { check: 'one-home', holds: false },
    { check: 'linearizable', holds: false },
    { measure: 'ok', min: 8, max: 8 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The old owner redirects the client',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 2011,
            say: 'Ana again sends her write to S1. This time, S1 checks its map and redirects her to S3, the new owner of k9. Her stale map costs her one extra round trip.',
          },
        ],
      },
      expect: [
        { check: 'one-home', holds: true },
        { check: 'linearizable', holds: true },
        { measure: 'ok', min: 8, max: 8 },
      ],
      price: { measure: 'ackLatencyMs', says: 'A write with a stale map now takes 8 ms instead of 4 ms.' },
    },
  ],
}
