import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'D1',
  title: 'Last write wins: ties',
  question: 'Two writes have the same timestamp. Which one came last?',
  sources: [
    {
      title: 'Query timestamps, manual of the Java driver for Apache Cassandra',
      author: 'DataStax and the Apache Software Foundation',
      year: 2024,
      url: 'https://github.com/apache/cassandra-java-driver/blob/4.x/manual/core/query_timestamps/README.md',
    },
    {
      title: '[MS-FRS2]: Distributed File System Replication Protocol, §3.3.4.6.2',
      author: 'Microsoft',
      year: 2024,
    },
    {
      title: 'The trouble with timestamps',
      author: 'Kyle Kingsbury',
      year: 2013,
      url: 'https://aphyr.com/posts/299-the-trouble-with-timestamps',
    },
  ],
  model:
    'In this chapter, “later” and “last” refer to real time, regardless of what the clocks show. Timestamps here are whole milliseconds, and one clock is 10 ms slow, which is not unusual. Cassandra uses microsecond timestamps and breaks ties in favor of the larger value. DFS Replication compares random identifiers as a last resort. In both systems, the servers agree on an arbitrary winner.',
  card: {
    minutes: 6,
    needs: [],
    terms: ['timestamp', 'last write wins', 'tie-break', 'convergence', 'sequencer'],
  },
  protocol: 'register',
  knobs: { ties: 'keep', syncEveryMs: 80 },
  nodes: [
    { id: 'S1', name: 'S1', at: [0.5, 0.18], upright: [0.74, 0.14] },
    { id: 'S2', name: 'S2', at: [0.84, 0.68], upright: [0.62, 0.72] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.16, 0.5], upright: [0.12, 0.3] }],
  network: { delayMs: [30, 30], clientDelayMs: [4, 4] },
  seed: 1,
  endMs: 240,
  quietMs: 60,
  pace: 7,
  workload: [
    { atMs: 20.3, client: 'c1', op: 'write', key: 'x', value: 'red', to: 'S1' },
    { atMs: 30.4, client: 'c1', op: 'write', key: 'x', value: 'blue', to: 'S2' },
  ],
  script: [{ atMs: 3.5, do: 'skew', node: 'S2', offsetMs: -10 }],
  stops: [
    {
      when: 39,
      say: 'Ana wrote red through S1 and then blue through S2, and both writes were acknowledged. S2’s clock is 10 ms slow, so both writes have timestamp 24 ms. The store uses last write wins: only a higher timestamp overwrites a value.',
      ask: 'S1 and S2 now exchange their data. What do they store afterward?',
      options: [
        { say: 'Both store blue, which was written last' },
        { say: 'Both store red, which was written first' },
        { say: 'S1 keeps the value red, and S2 keeps the value blue', right: true },
        { say: 'Nothing: they report an error' },
      ],
      because:
        'Each server compares 24 with 24. Neither timestamp is higher, and there is no tie-breaker that picks the same winner on both servers. Each server keeps its own value, now and in every future exchange.',
    },
    {
      when: { note: 'tieKeeps', nth: 2 },
      say: 'Both servers have kept their own value, so the replicas have diverged. No server has failed and no write is in flight, yet a read returns red from S1 and blue from S2.',
    },
  ],
  beats: [
    { atMs: 3.5, say: 'S2’s clock is 10 ms slow.' },
    { atMs: 28.3, say: 'Ana writes red through S1 and gets an OK.' },
    { atMs: 38.4, say: 'She writes blue through S2 10 ms later and gets another OK.' },
    { atMs: 39, say: 'S2’s slow clock gives blue the same timestamp as red: 24 ms.' },
    { atMs: 64.4, say: 'The timestamps tie, so S1 keeps red and S2 keeps blue.' },
    { atMs: 110, say: 'The servers keep exchanging their values but never converge.' },
  ],
  lesson: {
    textbook: 'Last write wins: tie-breaking',
    principle:
      'Equal timestamps do not show which write came last. A deterministic tie-breaker makes the replicas converge, but possibly on the earlier write.',
    goal: 'Set “Tie-breaking rule” to “larger value” and change no other setting. Then have Ana write two values with the same timestamp to another key, so that the later write wins.',
    reached: {
      expect: [
        { measure: 'tiesWonByLater', min: 1, missed: 'No timestamp tie was resolved in favor of the later write.' },
      ],
      faultsMax: 0,
      settings: { ties: 'value' },
      may: { ask: ['write'], break: ['acked-writes-survive'] },
    },
    hint: 'S2’s clock is 10 ms behind S1’s. In a tie, the value that comes later in the alphabet wins. So write to S1 first, and to S2 exactly 10 ms later.',
    because: 'In a tie, the larger value wins. The later write wins only because it happens to have the larger value.',
    solution: [
      { atMs: 1.5, do: 'set', knob: 'ties', value: 'value' },
      { atMs: 3.5, do: 'skew', node: 'S2', offsetMs: -10 },
      { atMs: 60.3, do: 'op', client: 'c1', op: 'write', key: 'y', value: 'green', to: 'S1' },
      { atMs: 70.4, do: 'op', client: 'c1', op: 'write', key: 'y', value: 'yellow', to: 'S2' },
    ],
    notes:
      'Ask the class for tie-breaking rules and try each one. “Take the write that arrived last” is a trap: both servers overwrite their value, so they swap values at every exchange, forever (set “Tie-breaking rule” to “take incoming”). “The larger value wins” makes both servers store red, the earlier write. Over all pairs of distinct values, the later write loses half the time. A node that sees both writes can order them without a clock: a client that numbers its own writes, or a sequencer that numbers all writes.',
  },
  expect: [
    { check: 'replicas-converge', holds: false },
    { measure: 'ackedLost', max: 0 },
    { measure: 'tiesWonByLater', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Ana assigns sequence numbers to her writes',
      patch: {
        knobs: { order: 'client counter' },
        stops: [
          {
            when: 39,
            say: 'Ana numbers her writes with a counter: red is #1 and blue is #2. The clocks no longer matter.',
          },
          {
            when: { note: 'replaces' },
            say: 'S1 receives blue (#2) and overwrites red (#1). S2 has already received red and kept blue. Both servers now store Ana’s last write.',
          },
        ],
      },
      expect: [
        { check: 'replicas-converge', holds: true },
        { check: 'acked-writes-survive', holds: true },
        { measure: 'laterWriteLosesShare', max: 0 },
      ],
      price: {
        measure: 'rememberedByClients',
        says: 'Ana’s app now has to store one counter, whereas before it needed none.',
      },
    },
    {
      id: 'larger',
      title: 'The larger value wins ties',
      patch: {
        knobs: { ties: 'value' },
        stops: [
          {
            when: 39,
            say: 'Red and blue both have timestamp 24 ms. Both servers now use the same tie-breaker: if the timestamps are equal, the alphabetically larger value wins.',
            ask: 'Which value do the servers end up storing?',
            options: [
              { say: 'Blue' },
              { say: 'Red', right: true },
              { say: 'It depends on which server compares first' },
            ],
            because:
              'The tie-breaker depends only on the values, and “red” sorts after “blue”, so both servers choose red. Blue was written last and acknowledged, but it is lost.',
          },
          {
            when: { note: 'tieByValueWon' },
            say: 'S2 overwrites blue with red, which Ana wrote earlier. If she had written blue first and red second, the same rule would have picked the later write.',
          },
        ],
      },
      expect: [
        { check: 'replicas-converge', holds: true },
        { check: 'acked-writes-survive', holds: false },
        { measure: 'ackedLost', min: 1, max: 1 },
        { measure: 'laterWriteLosesShare', min: 1, max: 1 },
      ],
    },
    {
      id: 'lot',
      title: 'A random number breaks ties',
      patch: {
        knobs: { ties: 'lot' },
        stops: [
          {
            when: 39,
            say: 'Each write now carries a random number. If the timestamps are equal, the write with the higher number wins. Windows DFS Replication also uses random identifiers as its final tie-breaker.',
          },
        ],
      },
      expect: [
        { check: 'replicas-converge', holds: true },
        {
          measure: 'laterWriteLosesShare',
          min: 0,
          max: 1,
          over: {
            seeds: 1000,
            mean: [0.453, 0.547],
            published: {
              value: 0.5,
              says: 'if the two random numbers differ, each is equally likely to be the larger',
            },
          },
        },
      ],
    },
    {
      id: 'sequencer',
      title: 'A sequencer (S1) numbers all writes',
      patch: {
        knobs: { order: 'sequencer' },
        endMs: 280,
        stops: [
          {
            when: { note: 'numbers' },
            say: 'S2 must request the next sequence number from S1, the sequencer. Ana waits for an extra round trip, and she could not write through S2 at all if S1 were down.',
          },
          {
            when: { note: 'replaces', nth: 2 },
            say: 'Both servers order blue (#2) after red (#1). A sequencer works for any number of clients.',
          },
        ],
      },
      expect: [
        { check: 'replicas-converge', holds: true },
        { check: 'acked-writes-survive', holds: true },
        { measure: 'laterWriteLosesShare', max: 0 },
      ],
      price: { measure: 'ackLatencyMs' },
    },
    {
      id: 'two-clients',
      title: 'Ana and Ben use separate counters',
      patch: {
        knobs: { order: 'client counter', ties: 'value' },
        clients: [
          { id: 'c1', name: 'Ana', at: [0.16, 0.2] },
          { id: 'c2', name: 'Ben', at: [0.16, 0.8] },
        ],
        workload: [
          { atMs: 20.3, client: 'c1', op: 'write', key: 'x', value: 'red', to: 'S1' },
          { atMs: 60.4, client: 'c2', op: 'write', key: 'x', value: 'blue', to: 'S2' },
        ],
        stops: [
          {
            when: 58,
            say: 'Both servers store Ana’s red (#1). Now Ben writes blue. It is his first write, so his counter also starts at 1.',
          },
          {
            when: { note: 'saysOkAndDrops' },
            say: 'Red (#1) and blue (#1) tie, and red is the larger value. S2 acknowledges Ben’s write but discards it, although it came 40 ms later.',
          },
        ],
      },
      expect: [
        { check: 'replicas-converge', holds: true },
        { check: 'acked-writes-survive', holds: false },
        { measure: 'ackedLost', min: 1, max: 1 },
      ],
    },
  ],
}
