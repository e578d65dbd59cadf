import type { Scenario } from '#kit'

const partition: Scenario['script'][number] = {
  atMs: 3500,
  do: 'partition',
  sides: [
    ['n1', 'n2', 'c1'],
    ['n3', 'c2'],
  ],
}

export const scenario: Scenario = {
  v: 1,
  id: 'K15',
  title: 'Cache leases',
  question: 'A write must invalidate a cache that the server cannot reach. When can the write complete?',
  sources: [
    {
      title: 'Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency',
      author: 'Cary G. Gray and David R. Cheriton',
      year: 1989,
      url: 'https://doi.org/10.1145/74851.74870',
    },
  ],
  model:
    'A cache counts its lease from the time when it sent the request. The server counts it from the grant and adds a margin of 0.1 s for clock drift. A cache renews a lease only when a client reads the key after the lease has expired.',
  card: {
    minutes: 6,
    needs: ['cache-invalidation'],
    terms: ['lease', 'invalidation', 'callback', 'clock drift'],
  },
  protocol: 'cache',
  knobs: { mode: 'leases', termMs: 10_000, marginMs: 100, clientTimeoutMs: 10_000 },
  nodes: [
    { id: 'n1', name: 'Server' },
    { id: 'n2', name: 'C1' },
    { id: 'n3', name: 'C2' },
  ],
  clients: [
    { id: 'c1', name: 'Ana', disk: ['n2'] },
    { id: 'c2', name: 'Ben', disk: ['n3'] },
  ],
  network: { delayMs: [200, 200], clientDelayMs: [100, 100] },
  stage: { figure: 'flow' },
  seed: 1,
  endMs: 12_500,
  pace: 400,
  workload: [
    { atMs: 0, client: 'c1', op: 'write', key: 'x', value: 1 },
    { atMs: 700, every: 1000, untilMs: 12_000, client: 'c2', op: 'read', key: 'x' },
    { atMs: 4700, client: 'c1', op: 'write', key: 'x', value: 2 },
  ],
  script: [partition],
  stops: [
    {
      when: 4950,
      say: 'At 1 s, the server granted C2 a lease of 10 s on x. A partition has since cut off C2 and Ben. Ana’s write of x = 2 will reach the server at 5 s.',
      ask: 'Ana’s write reaches the server 4 s into C2’s lease of 10 s. When will the server store it?',
      options: [
        { say: 'Immediately, because C2 is unreachable' },
        { say: 'About 6 s later', right: true },
        { say: 'About 10 s later' },
        { say: 'Only after the partition heals' },
      ],
      because:
        'C2 may use its copy until its lease ends, and the server cannot tell it to stop. So the server waits for the remaining 6 s of the lease, plus a margin of 0.1 s for clock drift. After that, it needs no ACK.',
    },
    {
      when: 11_450,
      say: 'The write waited for 6.1 s. C2 stopped using its copy before the server stored x = 2, so no read was stale. The two nodes did not have to communicate for that. Their clocks only had to run at nearly the same rate.',
    },
  ],
  beats: [
    { atMs: 0, say: 'Ana writes x = 1 through her cache, C1.' },
    { atMs: 1000, say: 'The server sends x to C2 with a lease: C2 may use this copy for 10 s.' },
    { atMs: 1800, say: 'C2 answers Ben’s reads without asking the server.' },
    { atMs: 3500, say: 'A partition separates C2 and Ben from the server.' },
    { atMs: 4700, say: 'Ana writes x = 2.' },
    { atMs: 5100, say: 'The INVALIDATE cannot reach C2, so the write waits.' },
    { atMs: 6800, say: 'Ben still reads x = 1. That is correct, because the write has not completed.' },
    { atMs: 10_800, say: 'C2’s lease expires. C2 cannot renew it, so Ben gets no response.' },
    { atMs: 11_100, say: 'The lease has expired at the server too, so the server stores x = 2.' },
  ],
  lesson: {
    textbook: 'Leases for cache consistency',
    principle:
      'With leases, a write waits until every other holder has acknowledged the invalidation or its lease has expired. An unreachable cache delays the write for at most one term plus the drift margin.',
    goal: 'Add one clock fault so that Ben reads x = 1 after Ana’s write has been acknowledged.',
    reached: {
      expect: [{ check: 'linearizable', holds: false, missed: 'None of Ben’s reads was stale.' }],
      faultsMax: 1,
      faultKinds: ['drift', 'skew'],
      keepsFaults: true,
      may: {},
    },
    hint: 'A lease is a duration, so setting a clock to the wrong time changes nothing. What if C2’s clock runs slowly?',
    solution: [{ atMs: 1500, do: 'drift', node: 'n3', driftPpm: -200_000 }, partition],
    notes:
      'A lease is a callback with a time limit. With a term of zero, every read asks the server. With an infinite term, a lease is a callback. Ask what a restarted server must do if it has forgotten its leases: it delays writes for one term. Then crash the server in the sandbox.',
  },
  expect: [
    { check: 'linearizable', holds: true },
    { measure: 'writeWaitMs', min: 6100, max: 6100 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A 2 s term',
      patch: {
        knobs: { termMs: 2000 },
        stops: [
          {
            when: 5450,
            say: 'C2 last renewed its lease at 3 s, so Ana’s write waited for only 0.1 s. With this term, no write waits for more than 2.1 s.',
          },
        ],
      },
      expect: [
        { check: 'linearizable', holds: true },
        { measure: 'writeWaitMs', min: 100, max: 100 },
      ],
      price: {
        words: 'A busy cache must renew its lease five times as often, and C2 stops answering Ben 6 s earlier.',
      },
    },
    {
      id: 'callbacks',
      title: 'Callbacks instead of leases',
      patch: {
        knobs: { mode: 'callbacks', resendMs: 2000 },
        stops: [
          {
            when: 12_000,
            say: 'A callback never expires. The server keeps resending the INVALIDATE, and Ana’s write is blocked for as long as the partition lasts.',
          },
        ],
      },
      expect: [
        { check: 'linearizable', holds: true },
        { measure: 'ok', min: 13, max: 13 },
      ],
    },
    {
      id: 'no-wait',
      title: 'Callbacks, and the write does not wait',
      patch: {
        knobs: { mode: 'callbacks' },
        rulesOff: ['wait-for-holders'],
        stops: [
          {
            when: 5950,
            say: 'Ana’s write completed at once, but the INVALIDATE was lost. Ben reads the old value, and C2 has no reason ever to discard it.',
          },
        ],
      },
      expect: [{ check: 'linearizable', holds: false }],
    },
  ],
}
