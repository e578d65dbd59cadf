import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const script: Scenario['script'] = [
  { atMs: 10, do: 'timeout', node: 'n5', timer: 'election' },
  { atMs: 981, do: 'crash', node: 'n5' },
]

/** Split votes in Raft: the leader crashes, and its four followers keep timing out at the same instant. */
export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'F1',
  title: 'Raft: leader election',
  question:
    'Four servers with identical election timeouts lose their leader. How long does it take to elect a new one?',
  sources: [
    {
      title: 'In Search of an Understandable Consensus Algorithm, §5.2 and §9.3',
      author: 'Diego Ongaro and John Ousterhout',
      year: 2014,
      url: 'https://raft.github.io/raft.pdf',
    },
    {
      title: 'Consensus: Bridging Theory and Practice, chapter 9',
      author: 'Diego Ongaro',
      year: 2014,
      url: 'https://github.com/ongardie/dissertation',
    },
  ],
  model:
    'Every message between servers takes exactly 10 ms, so identical timeouts expire in the same microsecond. Real delays vary slightly, but the outcome is the same as long as the variation is smaller than the message delay.',
  card: {
    minutes: 8,
    needs: ['asynchronous-replication', 'raft-normal-operation'],
    terms: ['leader election', 'split vote', 'election timeout', 'term', 'randomization', 'jitter'],
  },
  protocol: 'raft',
  knobs: { electionTimeoutMs: [100, 100] },
  nodes: 5,
  clients: 0,
  network: { delayMs: [10, 10] },
  seed: 3,
  endMs: 3000,
  pace: 40,
  script,
  stops: [
    {
      when: { note: 'electionStarted', nth: 4 },
      say: 'The leader, S5, has crashed. The other four servers received its last heartbeat at the same time and have the same election timeout. All four now become candidates, vote for themselves and send RequestVote.',
      ask: 'When will one of them become the leader?',
      options: [
        { say: 'After one more timeout' },
        { say: 'After two or three rounds' },
        { say: 'Never', right: true },
        { say: 'When the server with the highest ID becomes leader' },
      ],
      because:
        'Each candidate has one vote and needs three. This is a split vote. All four will time out together again, and nothing breaks the symmetry.',
      verdictAtMs: 2910,
    },
    {
      when: { note: 'electionStarted', nth: 8 },
      say: 'All four have timed out together again, so term 3 also has four candidates with one vote each. The term keeps increasing, and every election will end in a split vote.',
    },
  ],
  beats: [
    { atMs: 30, say: 'S5 is the leader, and the other four servers are followers.' },
    { atMs: 981, say: 'S5 crashes just after sending a heartbeat to all four followers.' },
    { atMs: 1090, say: 'All four followers time out together and request votes.' },
    { atMs: 1110, say: 'Each has voted for itself, so no candidate gets three votes.' },
    { atMs: 1210, say: 'They time out together again, and the vote splits again.' },
    { atMs: 2910, say: 'After 19 split votes, there is still no leader.' },
  ],
  lesson: {
    textbook: 'Split vote (randomized election timeout)',
    principle:
      'Candidates that time out together can split the vote again and again. With randomized election timeouts, one candidate usually starts first and wins.',
    goal: 'Change one setting from the start of the run so that the four servers elect a new leader within 250 ms.',
    reached: {
      expect: [{ measure: 'leaderlessMs', max: 250, missed: 'There was no leader for {came} ms in total.' }],
      faultsMax: 0,
      settings: { electionTimeoutMs: null },
      may: {},
    },
    hint: 'Timeouts that differ by less than the message delay can still split the vote, because the second server becomes a candidate before the first RequestVote reaches it. If you double the delay, you need a wider range.',
    because: 'With different election timeouts, one candidate can collect a majority before the others split the vote.',
    solution: [{ atMs: 5, do: 'set', knob: 'electionTimeoutMs', value: [100, 200] }, ...script],
    notes:
      'The usual advice of 10 to 20 times the one-way delay applies to the width of the timeout range, not to its lower bound. For widths of 10, 20, 50, 100, 200 and 400 ms, the mean time without a leader is 837, 302, 165, 157, 173 and 212 ms. A narrow range causes split votes, and a wide one causes long waits. The minimum of 130 ms is the delay of the last heartbeat, plus the shortest timeout, plus one round trip for the votes.',
  },
  expect: [
    { check: 'one-leader-per-term', holds: true },
    { measure: 'termsSeen', min: 20 },
    { measure: 'splitVotes', min: 18 },
    { measure: 'leaderlessMs', min: 2000 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Randomized timeouts (100 ms range)',
      patch: {
        knobs: { electionTimeoutMs: [100, 200] },
        stops: [
          {
            when: { note: 'electionStarted' },
            say: 'S5 has crashed. Each of the other four servers picked a random election timeout. The first one to time out requests votes while the others are still waiting.',
          },
        ],
      },
      expect: [
        { check: 'one-leader-per-term', holds: true },
        { measure: 'termsSeen', max: 5 },
        { measure: 'leaderlessMs', max: 1000 },
        {
          measure: 'splitVotes',
          max: 0,
          over: {
            seeds: 500,
            share: [0.93, 0.96],
            published: { value: 0.948, says: 'Ongaro’s thesis, chapter 9: 5.2% of such elections end in a split vote' },
          },
        },
        {
          measure: 'electionRounds',
          max: 4,
          over: {
            seeds: 500,
            mean: [1.04, 1.08],
            published: { value: 1.055, says: '1 / (1 − 5.2%), the sum of a geometric series' },
          },
        },
        { measure: 'leaderlessMs', max: 1000, over: { seeds: 500, mean: [150, 165] } },
      ],
      price: {
        measure: 'leaderlessMs',
        says: 'A server may wait up to 200 ms instead of 100 ms before it starts an election.',
      },
    },
    {
      id: 'narrow',
      title: '20 ms timeout range: most elections end in a split vote',
      patch: { knobs: { electionTimeoutMs: [100, 120] } },
      expect: [
        { check: 'one-leader-per-term', holds: true },
        { measure: 'leaderlessMs', over: { seeds: 200, mean: [280, 340] } },
      ],
      price: { measure: 'leaderlessMs' },
    },
    {
      id: 'wide',
      title: '400 ms range: few split votes, but longer waits',
      patch: { knobs: { electionTimeoutMs: [100, 500] } },
      expect: [
        { check: 'one-leader-per-term', holds: true },
        { measure: 'leaderlessMs', over: { seeds: 200, mean: [200, 225] } },
      ],
      price: { measure: 'leaderlessMs' },
    },
  ],
}
