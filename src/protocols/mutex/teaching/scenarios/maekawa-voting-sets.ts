import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'N7',
  title: 'Maekawa’s algorithm: voting sets',
  question:
    'Each of seven nodes needs only three votes to enter the critical section. What happens when three nodes ask at once?',
  sources: [
    {
      title: 'A √N Algorithm for Mutual Exclusion in Decentralized Systems, ACM TOCS 3(2)',
      author: 'Mamoru Maekawa',
      year: 1985,
    },
    {
      title: 'The Information Structure of Distributed Mutual Exclusion Algorithms, ACM TOCS 5(3)',
      author: 'Beverly A. Sanders',
      year: 1987,
    },
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.2',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model:
    'Every message takes 10 ms, and no fault occurs. The voting set of node i is {i, i + 1, i + 3}, wrapping from 7 to 1. A node handles its own vote without messages. This is the basic form that textbooks teach first. The fix adds the paper’s other three messages, with Sanders’ correction.',
  card: {
    minutes: 7,
    needs: ['ricart-agrawala-equal-timestamps'],
    terms: ['voting set', 'deadlock', 'mutual exclusion'],
  },
  protocol: 'mutex',
  knobs: { algorithm: 'maekawa' },
  nodes: 7,
  clients: 0,
  stage: { figure: 'sets', roles: { released: '', wanted: '' } },
  seed: 1,
  endMs: 170,
  pace: 10,
  script: [
    { atMs: 5, do: 'op', node: 'n1', op: 'request' },
    { atMs: 5, do: 'op', node: 'n2', op: 'request' },
    { atMs: 5, do: 'op', node: 'n5', op: 'request' },
  ],
  stops: [
    {
      when: 9,
      say: 'A node needs the vote of every member of its voting set. The set is (S1, S2, S4) for S1, (S2, S3, S5) for S2, and (S5, S6, S1) for S5. Any two sets share a member, and a node votes for one request at a time. S1, S2 and S5 have each voted for themselves.',
      ask: 'S1, S2 and S5 have made requests and voted for themselves. Which node enters first?',
      options: [
        { say: 'S1, because it has the lowest id' },
        { say: 'All three at once' },
        { say: 'None of them', right: true },
      ],
      because:
        'S1 needs S2’s vote, S2 needs S5’s vote, and S5 needs S1’s vote. A vote is freed only when its holder exits the critical section, and none of the three can enter.',
    },
    {
      when: 28,
      say: 'Each of the three nodes has two of its three votes and waits for the next node in a cycle. This is a deadlock, and it needed no crash or lost message.',
    },
  ],
  beats: [
    { atMs: 5, say: 'S1, S2 and S5 vote for themselves and send REQUEST to their voting sets.' },
    { atMs: 15, say: 'S3, S4 and S6 send GRANT. S1, S2 and S5 have already voted, so each queues a request.' },
    { atMs: 25, say: 'Deadlock: S1 waits for S2, S2 waits for S5, and S5 waits for S1.', isBroken: true },
  ],
  lesson: {
    textbook: 'Maekawa’s algorithm',
    principle:
      'Intersecting voting sets guarantee mutual exclusion, but not liveness. To avoid deadlock, requests must be ordered, and a voter must be able to take its vote back for an older request.',
    goal: 'Do not change the settings. Move one request to another time so that all three nodes enter.',
    reached: {
      expect: [
        {
          measure: 'entries',
          min: 3,
          missed: 'All three nodes must enter before the run ends. Entries in this run: {came}.',
        },
      ],
      faultsMax: 0,
      may: { move: ['request'] },
    },
    hint: 'The cycle cannot form if S2 receives S1’s REQUEST before it votes for itself.',
    because:
      'A deadlock needs a cycle of nodes that each hold a vote that the next one needs. With this timing, the votes form no such cycle.',
    solution: [
      { atMs: 5, do: 'op', node: 'n1', op: 'request' },
      { atMs: 5, do: 'op', node: 'n5', op: 'request' },
      { atMs: 20, do: 'op', node: 'n2', op: 'request' },
    ],
    notes:
      'A voting set is not a majority: it has about √n members. Without contention, an entry costs 3(K − 1) = 6 messages, compared with 12 for Ricart–Agrawala. Deadlock handling can raise that to about 5(K − 1). In the fix, S5 takes back its own vote, so INQUIRE and RELINQUISH do not appear as messages. The second variant shows them. Deadlock handling does not make nodes enter in timestamp order: S2 enters before S1.',
  },
  expect: [
    { check: 'every-request-granted', holds: false },
    { check: 'mutual-exclusion', holds: true },
    { measure: 'entries', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A voter takes its vote back for an older request',
      patch: {
        knobs: { deadlockHandling: true },
        stops: [
          {
            when: 16,
            say: 'Requests are now ordered by (timestamp, node id). S1 has voted for a request that is older than S5’s, so it sends FAILED to S5. As voters, S2 and S5 have each received an older request than their own, so they ask for their votes back.',
          },
          {
            when: 26,
            say: 'FAILED means that S5 must wait anyway. So S5 relinquishes its own vote and sends GRANT to S2. That breaks the cycle.',
          },
          { when: 116, say: 'S2, S1 and S5 have entered, one after the other.' },
        ],
      },
      expect: [
        { check: 'every-request-granted', holds: true },
        { check: 'mutual-exclusion', holds: true },
        { measure: 'entries', min: 3, max: 3 },
      ],
      price: {
        words:
          'Deadlock handling needs timestamps and three more message types. Under contention, an entry can cost about five messages per voter instead of three.',
      },
    },
    {
      id: 'inquire',
      title: 'INQUIRE and RELINQUISH between different nodes',
      patch: {
        knobs: { deadlockHandling: true, initialClocks: '0 0 2 0 1 0 0' },
        endMs: 200,
        script: [
          { atMs: 3, do: 'op', node: 'n5', op: 'request' },
          { atMs: 5, do: 'op', node: 'n3', op: 'request' },
          { atMs: 8, do: 'op', node: 'n1', op: 'request' },
        ],
        stops: [
          {
            when: { note: 'inquires' },
            say: 'S4 has voted for S3’s request, which has timestamp 3. Now it receives S1’s older request, so it sends INQUIRE to S3 to ask for the vote back.',
          },
          {
            when: { note: 'relinquishes' },
            say: 'S3 has received FAILED from S6, so it cannot enter yet anyway. It returns S4’s vote with RELINQUISH, and S4 will vote for S1.',
          },
        ],
      },
      expect: [
        { check: 'every-request-granted', holds: true },
        { measure: 'entries', min: 3, max: 3 },
      ],
    },
  ],
}
