import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

/** Ana gets the lock at 45 ms and writes at 2,225 ms. The clock jumps at 1,000 ms, and Ben reads the file at 1,160 ms. */
export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'E12',
  title: 'Leases and clock jumps',
  question: 'Ana has a ten-second lease and needs only two seconds. What if the lock service’s clock jumps?',
  sources: [
    {
      title: 'Distributed Locks with Redis, “Disclaimer about consistency”',
      author: 'Redis documentation',
      year: 2026,
      url: 'https://github.com/redis/redis-doc/blob/master/docs/manual/patterns/distributed-locks.md',
    },
    {
      title: 'EXPIRE, “Expires and persistence”',
      author: 'Redis documentation',
      year: 2026,
      url: 'https://redis.io/docs/latest/commands/expire/',
    },
    {
      title: 'EXPIRE is not resistant to system clock changes',
      author: 'Valkey issue 2651',
      year: 2025,
      url: 'https://github.com/valkey-io/valkey/issues/2651',
    },
    {
      title: 'Use monotonic clock when available',
      author: 'Redis issue 416',
      year: 2012,
      url: 'https://github.com/redis/redis/issues/416',
    },
  ],
  model:
    'The lock service is one server, so Redlock’s majority of servers is left out. It queues waiting clients, writes each grant to disk and issues increasing tokens. With the documented Redis lock, clients retry, and the lock holds a random value, which cannot serve as a fencing token. In our fix, the storage records tokens on reads as well as on writes. Our clients time their leases on monotonic clocks and do not renew them. The file and the times are our own example.',
  outage: {
    system: 'Redis',
    kind: 'documented behavior',
    result: 'split brain',
    summary: 'Two clients use a lock to edit a file, and the lock server’s clock jumps forward by a minute.',
    report:
      'Redis stores the expiry of a key as an absolute time, and compares it with the computer’s clock. If that clock is set past this time, the key expires at once. A lock is such a key, and the documentation warns that more than one process may then acquire it. The sources describe no dated incident with a lock.',
    versions:
      'The warning names no versions, and the sources offer no setting for monotonic expiry. In 2012, a maintainer explained that a saved key must keep its expiry date. An issue from 2025 reports the same behavior in Valkey.',
    remedy:
      'The documentation recommends fencing tokens. The storage must check them, and they protect only the data: two clients can still believe that they hold the lock. Setting up NTP properly and never setting the time by hand only make a jump less likely.',
    settings: [{ id: 'leaseMs', name: 'SET … NX PX' }],
  },
  card: {
    minutes: 6,
    needs: ['locks-and-fencing-tokens'],
    terms: ['lease', 'wall clock', 'monotonic clock', 'fencing token', 'lost update'],
  },
  protocol: 'lock-service',
  knobs: {
    leaseClock: 'wall',
    leaseMs: 10_000,
    workMs: 2000,
    prepareMs: 20,
    askAgainMs: 20_000,
    clientTimeoutMs: 30_000,
  },
  rulesOff: ['fencing'],
  nodes: [
    { id: 'n1', name: 'Locks', at: [0.5, 0.2] },
    { id: 'n2', name: 'Storage', at: [0.5, 0.76] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.2, 0.48] },
    { id: 'c2', name: 'Ben', at: [0.8, 0.48] },
  ],
  network: { delayMs: [40, 40], clientDelayMs: [40, 40] },
  seed: 1,
  endMs: 5500,
  pace: 200,
  workload: [
    { atMs: 5, client: 'c1', op: 'edit', key: 'file', value: 'Ana' },
    { atMs: 505, client: 'c2', op: 'edit', key: 'file', value: 'Ben' },
    { atMs: 4805, client: 'c1', op: 'read', key: 'file' },
  ],
  script: [{ atMs: 1000, do: 'skew', node: 'n1', offsetMs: 60_000 }],
  stage: { diagram: 'causal', outerLanes: ['n1', 'n2'], namesRules: true },
  stops: [
    {
      when: 900,
      say: 'Ana holds the lock with a ten-second lease, and Ben waits. The lock service measures the lease on its wall clock, which is about to jump forward by a minute.',
      ask: 'At about 2 s, Ana checks her lease before she writes. What does she find?',
      options: [
        { say: 'It has expired, because a minute has passed' },
        { say: 'It has about eight seconds left', right: true },
        { say: 'The lock service has told her to stop' },
      ],
      because:
        'Only the lock service’s clock jumps. It frees the lock without telling Ana, and she checks the lease on her own clock.',
    },
    {
      when: { note: 'checked' },
      say: 'The jump ended Ana’s lease, and Ben got the lock. By Ana’s clock, the lease is still valid. Both clients believe that they hold the lock, and both have read the empty file.',
    },
    {
      when: { note: 'wroteOver' },
      say: 'Ben writes back a copy that he read before Ana’s write, so her acknowledged line is lost. No process was paused, and no message was late.',
    },
  ],
  beats: [
    { atMs: 45, say: 'Ana gets the lock for ten seconds.' },
    { atMs: 1000, say: 'The lock service’s clock jumps forward, and her lease expires.' },
    { atMs: 1120, say: 'Ben gets the lock while Ana is still working.' },
    { atMs: 2265, say: 'Ana adds her line to the file and gets an OK.' },
    { atMs: 3260, say: 'Ben writes back his copy, and Ana’s line is lost.', isBroken: true },
  ],
  lesson: {
    textbook: 'Wall clock and monotonic clock',
    principle:
      'A lease that is measured on a wall clock ends early if that clock jumps forward. Measure durations on a monotonic clock, and protect the data with fencing tokens.',
    goal: 'Change the time or the size of the clock jump, so that both edits survive.',
    reached: {
      expect: [
        { measure: 'ackedLost', max: 0, missed: 'A line of the file was lost.' },
        { measure: 'ok', min: 3, missed: 'Only {came} of the 3 requests succeeded.' },
      ],
      faultsMax: 0,
      keepsFaults: true,
      keepsHealthy: ['n2', 'c1', 'c2'],
      may: { change: ['skew'], break: ['one-writer-at-once'] },
    },
    hint: 'A wrong clock still measures a duration correctly, unless it jumps during that time.',
    because:
      'A lease is a duration. A clock jump loses an edit only if it ends a lease early, and a second client reads the file before the first has written it.',
    solution: [{ atMs: 20, do: 'skew', node: 'n1', offsetMs: 60_000 }],
    notes:
      'A constant offset does no harm, because the lock service only compares its clock with its own earlier reading. A backward jump extends the lease, so the lock of a crashed holder stays unavailable for longer. A monotonic clock prevents both effects, but a paused client still needs fencing.',
  },
  expect: [
    { check: 'one-writer-at-once', holds: false },
    { check: 'acked-writes-survive', holds: false },
    { check: 'no-lost-update', holds: false },
    { measure: 'ackedLost', min: 1, max: 1 },
    { measure: 'holdersAtOnce', min: 2, max: 2 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The storage server checks fencing tokens',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'refused' },
            say: 'The jump still gives the lock two holders. But the storage server saw token 2 in Ben’s read, so it rejects Ana’s write with token 1. No acknowledged write is lost.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { check: 'no-lost-update', holds: true },
        { check: 'one-writer-at-once', holds: false },
        { measure: 'ackedLost', max: 0 },
        { measure: 'refusedWrites', min: 1, max: 1 },
      ],
      price: {
        measure: 'refusedWrites',
        says: 'Ana’s write is rejected, so 1 of the 3 requests fails, compared with 0 before.',
      },
    },
    {
      id: 'monotonic',
      title: 'Leases on a monotonic clock',
      patch: {
        knobs: { leaseClock: 'monotonic' },
        stops: [
          {
            when: { note: 'released' },
            say: 'The monotonic clock did not jump, so Ana kept the lock until she released it. The sources name no such setting for Redis.',
          },
        ],
      },
      expect: [
        { check: 'one-writer-at-once', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
    },
  ],
}
