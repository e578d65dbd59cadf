import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'I17',
  title: 'Spanner: reading from a lagging replica',
  question: 'Ben reads from his nearest replica, which has missed a write. How can that replica know?',
  sources: [
    {
      title: 'Spanner: Google’s Globally-Distributed Database, §4.1 and §4.2, OSDI 2012',
      author: 'James Corbett and others',
      year: 2012,
      url: 'https://research.google/pubs/spanner-googles-globally-distributed-database-2/',
    },
  ],
  model:
    'S1 to S3 store x. All clocks are exact, so ε = 0. Every message takes 1 ms. Unlike in Spanner, writes read nothing, ε is constant, and readers always choose their own timestamp. A generic replicated log with empty records replaces Paxos and its leases.',
  card: { minutes: 5, needs: ['spanner-read-only-transactions'], terms: ['safe time', 'read-only transaction'] },
  protocol: 'spanner',
  knobs: { epsilonMs: 0, resendMs: 10 },
  rulesOff: ['wait-for-log'],
  nodes: 3,
  clients: 2,
  network: { delayMs: [1, 1], clientDelayMs: [1, 1] },
  seed: 1,
  endMs: 40,
  pace: 3,
  workload: [
    { atMs: 9, client: 'c1', op: 'write', key: 'x', value: 2 },
    { atMs: 20, client: 'c2', op: 'read', key: 'x' },
  ],
  script: [
    { atMs: 0, do: 'cut', from: 'n1', to: 'n2' },
    { atMs: 30, do: 'heal' },
  ],
  stage: {
    diagram: true,
    table: 'open',
    legend: '[earliest, latest] is TrueTime’s interval, and @ marks a timestamp. Both are in ms.',
  },
  stops: [
    {
      when: 20.5,
      say: 'S1 and S3 have committed x = 2 with timestamp 10, and Ana has her OK. S2 is cut off from S1, and has applied nothing after timestamp 0. Ben asks S2 for x at timestamp 20.',
      ask: 'What must S2 do?',
      options: [
        { say: 'Return x = 1, its newest version below 20' },
        { say: 'Lock x at the leader, and then read it' },
        { say: 'Wait until its log has reached timestamp 20', right: true },
      ],
      because:
        'Timestamps rise along the log, so S2 knows only that it has every write up to timestamp 0. That is its safe time. In this run, S2 answers anyway, and Ben misses a write that finished before he started.',
      verdictAtMs: 22.5,
    },
  ],
  beats: [
    { atMs: 0, say: 'The link between S1 and S2 is cut.' },
    { atMs: 9, say: 'Ana writes x = 2. S1 and S3 are a majority.' },
    { atMs: 22, say: 'Ben reads x = 1, although Ana’s write has finished.', isBroken: true },
  ],
  lesson: {
    textbook: 'Safe time',
    principle:
      'A replica may answer a read at timestamp t only if t is at most its safe time. Timestamps rise along the log, so a replica that has applied a record with timestamp t has every earlier record.',
    notes:
      'Ask why the commit at 10 is not enough for a read at 20. S2 cannot know that nothing was committed between 10 and 20, until the leader says so. In Spanner, an idle leader does that every 8 seconds, or on request (§4.2.4).',
  },
  expect: [
    { check: 'strict-serializable', holds: false },
    { check: 'serializable', holds: true },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Wait for the safe time',
      patch: {
        rulesOff: [],
        stops: [
          { when: 23, say: 'S2’s safe time is 0, so it holds the read at 20. Its ADVANCE does not reach the leader.' },
          {
            when: 36.5,
            say: 'The link has healed. S2 has applied the commit at 10, and an empty record with timestamp 32. Its safe time is now above 20, so Ben gets x = 2.',
          },
        ],
      },
      expect: [{ check: 'strict-serializable', holds: true }],
      price: { words: 'Ben’s read takes 16 ms instead of 2 ms, although it needs no lock.' },
    },
  ],
}
