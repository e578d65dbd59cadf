import type { Scenario, WorkloadOpSpec } from '#kit'
import type { NoteName } from '../../spec.ts'

const skew = (node: string, offsetMs: number) => ({ atMs: 50, do: 'skew', node, offsetMs }) as const

/** Returns a write by the client Ana. Her writes share a start time, so each is sent after the previous one's OK. */
const write = (value: string, to: string): WorkloadOpSpec => ({
  atMs: 1005,
  client: 'c1',
  op: 'write',
  key: 'x',
  value,
  to,
})

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'D10',
  title: 'TrueTime and clock uncertainty',
  question: 'Every clock may be off by up to 250 ms. Can such clocks determine which of two writes came later?',
  sources: [
    {
      title: 'Spanner: Google’s Globally-Distributed Database, §3 and §4.1.2, OSDI 2012',
      author: 'James Corbett and others',
      year: 2012,
      url: 'https://research.google/pubs/spanner-googles-globally-distributed-database-2/',
    },
  ],
  model:
    '“Later” means later in real time, whether or not one write depends on the other. The servers use ordinary clocks with an error of at most 250 ms. Spanner uses GPS receivers and atomic clocks to keep the error within a few milliseconds, so its commit wait is equally short.',
  card: {
    minutes: 7,
    needs: ['last-write-wins-clock-skew'],
    terms: ['clock skew', 'last write wins', 'timestamp', 'commit wait'],
  },
  protocol: 'register',
  nodes: [
    { id: 'n1', at: [0.5, 0.18], upright: [0.74, 0.14] },
    { id: 'n2', at: [0.84, 0.68], upright: [0.62, 0.72] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.16, 0.5], upright: [0.12, 0.3] }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 3500,
  pace: 120,
  workload: [write('first', 'n1'), write('second', 'n2')],
  script: [skew('n1', 250)],
  stage: { diagram: 'causal' },
  stops: [
    {
      when: 1010,
      say: 'No clock is off by more than 250 ms, and S1’s clock is 250 ms fast. Ana wrote “first” through S1 and got an OK. Now she writes “second” through S2, whose clock is correct. The higher timestamp wins.',
      ask: 'With clocks like these, can the store guarantee that the later write wins?',
      options: [
        { say: 'No: inaccurate clocks cannot order writes' },
        { say: 'Only if all writes go to one server' },
        { say: 'Yes, if servers delay their acknowledgements', right: true },
      ],
      because:
        'A server that knows the maximum clock error can delay its acknowledgement until every clock has passed the write’s timestamp. This is called commit wait. Ana’s next write would then get a higher timestamp on any server. In this run, S1 did not wait.',
      verdictAtMs: 0,
    },
    {
      when: { note: 'replaces' },
      say: 'Commit wait is off in this run. S2 gave the write of “second” the timestamp 1.01 s and acknowledged it. Now the write of “first” arrives with timestamp 1.26 s and overwrites it.',
    },
  ],
  beats: [
    { atMs: 51, say: 'S1’s clock is 250 ms fast.' },
    { atMs: 1009, say: 'Ana writes “first” through S1 and gets an OK.', eye: { nodes: ['n1', 'c1'] } },
    { atMs: 1010, say: 'Then she writes “second” through S2.', eye: { nodes: ['n2', 'c1'] } },
    { atMs: 1021, say: 'The write “first” has the higher timestamp, so “second” is lost.', isBroken: true },
  ],
  lesson: {
    textbook: 'Commit wait (TrueTime)',
    principle:
      'If the clock error is bounded, a server can delay each acknowledgement until every clock has passed the write’s timestamp. Timestamps then respect real-time order.',
    goal: 'Change one setting so that the second write survives. Ana must wait no more than 300 ms for each acknowledgement.',
    reached: {
      expect: [
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
        { measure: 'ok', min: 2, missed: 'Acknowledged writes: {came} of 2.' },
        { measure: 'ackLatencyP99Ms', max: 300, missed: 'Ana waited {came} ms for an acknowledgement.' },
      ],
      faultsMax: 0,
      settingsMax: 1,
      settings: { order: null, waitOutMs: null, maxAheadMs: null, after: null },
      may: {},
    },
    hint: 'Only one of the two clocks is skewed in this run.',
    because:
      'A fast clock no longer puts the first write after the second. Commit wait achieves that, and so does an order that does not rely on that clock.',
    solution: [{ atMs: 5, do: 'set', knob: 'waitOutMs', value: 270 }, skew('n1', 250)],
    notes:
      'Ask what a clock should return if it cannot know the exact time. TrueTime returns an interval that is guaranteed to contain the true time. Then have the class compute the commit wait. One clock may be 250 ms fast and another 250 ms slow, so the wait is twice the error (see the variant). This is why Google pays for atomic clocks: with an error of 7 ms, users do not notice the wait. In return, timestamps respect real-time order without any messages between the servers. Lamport clocks cannot guarantee that.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 1, max: 1 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Commit wait of twice the clock error (500 ms)',
      patch: {
        knobs: { waitOutMs: 500 },
        stops: [
          {
            when: { note: 'waitsOut' },
            say: 'S1 has stored the write but delays its acknowledgement (commit wait). The timestamp is still in the future for S2. After 500 ms, every clock with an error of at most 250 ms will have passed it.',
          },
          {
            when: 1600,
            say: 'Ana has received her OK and writes “second”. It gets a higher timestamp than “first”, so it survives.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
      ],
      price: { measure: 'ackLatencyMs', says: 'Each of Ana’s writes takes 504 ms instead of 4 ms.' },
    },
    {
      id: 'once-is-not-enough',
      title: 'One fast and one slow clock: a 250 ms wait is too short',
      patch: {
        knobs: { waitOutMs: 250 },
        script: [skew('n1', 250), skew('n2', -250)],
        stops: [
          {
            when: { note: 'saysOkAndDrops' },
            say: 'S1 waited 250 ms. But S1’s clock is 250 ms fast and S2’s is 250 ms slow, so they differ by 500 ms.',
          },
        ],
      },
      expect: [{ measure: 'ackedLost', min: 1, max: 1 }],
    },
    {
      id: 'good-clocks',
      title: 'Clocks with an error of at most 7 ms',
      patch: {
        knobs: { waitOutMs: 14 },
        script: [skew('n1', 7), skew('n2', -7)],
        stops: [
          {
            when: 1060,
            say: 'With clocks as accurate as Spanner’s, a commit wait of 14 ms is enough. That is why Spanner uses atomic clocks.',
          },
        ],
      },
      expect: [
        { measure: 'ackedLost', max: 0 },
        { measure: 'ackLatencyMs', max: 20 },
      ],
      price: { measure: 'ackLatencyMs' },
    },
  ],
}
