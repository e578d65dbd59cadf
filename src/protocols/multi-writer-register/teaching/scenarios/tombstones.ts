import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const fastClock: Scenario['script'][number] = { atMs: 50.5, do: 'skew', node: 'S1', offsetMs: 5000 }

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'D3',
  title: 'Tombstones',
  question: 'A row is deleted and then inserted again, and the insert is acknowledged. What does a read return?',
  sources: [
    {
      title: 'The trouble with timestamps',
      author: 'Kyle Kingsbury',
      year: 2013,
      url: 'https://aphyr.com/posts/299-the-trouble-with-timestamps',
    },
    {
      title: 'Query timestamps, DataStax drivers for Apache Cassandra',
      author: 'DataStax',
      year: 2024,
    },
  ],
  model:
    'As in Cassandra, a delete writes a tombstone: a timestamped record that the row is gone. S1’s clock is five seconds fast. If two timestamps are equal, Cassandra prefers the tombstone. Here, the value that sorts last as text wins, and the tombstone (“nothing”) sorts after every number.',
  card: {
    minutes: 7,
    needs: ['last-write-wins-clock-skew'],
    terms: ['clock skew', 'last write wins', 'timestamp'],
  },
  protocol: 'register',
  knobs: { syncEveryMs: 1000 },
  nodes: [
    { id: 'S1', name: 'S1', at: [0.5, 0.18], upright: [0.74, 0.14] },
    { id: 'S2', name: 'S2', at: [0.84, 0.68], upright: [0.62, 0.72] },
  ],
  clients: [{ id: 'c1', name: 'Ana', at: [0.16, 0.5], upright: [0.12, 0.3] }],
  network: { delayMs: [100, 100], clientDelayMs: [40, 40] },
  seed: 1,
  endMs: 8500,
  pace: 250,
  workload: [
    { atMs: 300, client: 'c1', op: 'write', key: 'row', value: 'old', to: 'S2' },
    { atMs: 1000, client: 'c1', op: 'write', key: 'row', value: null, to: 'S1' },
    { atMs: 2000, every: 500, untilMs: 7000, client: 'c1', op: 'write', key: 'row', to: 'S2' },
    { atMs: 2250, every: 500, untilMs: 7000, client: 'c1', op: 'read', key: 'row', to: 'S2' },
  ],
  script: [fastClock],
  stops: [
    {
      when: 2035,
      say: 'S1’s clock is five seconds fast. Ana deleted a row through S1. One second later, she inserts the row again through S2, which will acknowledge the insert.',
      ask: 'Ana then reads the row. What does she get?',
      options: [{ say: 'The new row' }, { say: 'The old row' }, { say: 'Nothing', right: true }],
      because:
        'S1 recorded the delete as a tombstone with timestamp 6.04 s, five seconds in the future. Any insert before that time has a lower timestamp than the tombstone, so it is discarded.',
      verdictAtMs: 2330,
    },
    {
      when: 6790,
      say: 'Nine inserts were acknowledged, but all nine were discarded because of the same tombstone. The tenth has a higher timestamp than the tombstone, so it survives.',
    },
  ],
  beats: [
    { atMs: 51, say: 'S1’s clock is five seconds fast.' },
    { atMs: 1040, say: 'Ana deletes a row through S1. The delete gets timestamp 6.04 s.' },
    { atMs: 2000, say: 'One second later, Ana inserts the row again through S2.' },
    { atMs: 2330, say: 'The tombstone has the higher timestamp, so Ana’s read finds nothing.', isBroken: true },
    { atMs: 4040, say: 'Ana keeps retrying the insert. Each attempt is acknowledged and then lost.' },
    { atMs: 6540, say: 'Only an insert after 6.04 s overwrites the tombstone.' },
  ],
  lesson: {
    textbook: 'Tombstones under clock skew',
    principle:
      'Under last write wins, a tombstone with a future timestamp also deletes every later write to that key until the clocks pass the timestamp.',
    goal: 'Keep the tombstone in effect until the end of the run, so that even the last insert is lost.',
    reached: {
      expect: [
        {
          measure: 'ackedLost',
          min: 10,
          missed: 'Acknowledged writes lost: {came}. All ten inserts must be lost.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['skew', 'drift'],
      may: { change: ['skew'] },
    },
    hint: 'Inserts are lost until the correct clocks pass the tombstone’s timestamp.',
    solution: [{ atMs: 50.5, do: 'skew', node: 'S1', offsetMs: 10_000 }],
    notes:
      'The cause is the same as in “Last write wins: clock skew”, but the effect is larger: every later write is lost until the other clocks catch up. If a clock is a year fast for just one second, a delete can block a key for a year. Testers of such stores know a related problem: they pause between a delete and an insert so that the two do not get the same timestamp. Other fixes are a counter in the client that does both operations, or a sequence number that the servers agree on.',
  },
  expect: [
    { check: 'read-your-writes', holds: false },
    { measure: 'ackedLost', min: 9, max: 9 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Reject timestamps more than 1 s ahead',
      patch: {
        knobs: { maxAheadMs: 1000 },
        stops: [
          {
            when: { note: 'refuses' },
            say: 'Before S1 accepts the delete, it sends the timestamp to S2. By S2’s clock, 6 s is too far in the future, so the delete is rejected and Ana gets an error.',
          },
        ],
      },
      expect: [
        { check: 'read-your-writes', holds: true },
        { measure: 'failed', min: 1, max: 1 },
      ],
      price: { measure: 'ackLatencyMs', says: 'Each of Ana’s writes takes 280 ms instead of 80 ms.' },
    },
  ],
}
