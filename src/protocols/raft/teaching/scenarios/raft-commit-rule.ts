import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const script: Scenario['script'] = [
  { atMs: 10, do: 'timeout', node: 'n2', timer: 'election' },
  { atMs: 200, do: 'timeout', node: 'n1', timer: 'election' },
  {
    atMs: 225,
    do: 'partition',
    sides: [
      ['n1', 'c1'],
      ['n2', 'n3', 'c2'],
    ],
  },
  { atMs: 400, do: 'timeout', node: 'n3', timer: 'election' },
  {
    atMs: 425,
    do: 'partition',
    sides: [
      ['n3', 'c2'],
      ['n1', 'n2', 'c1'],
    ],
  },
  { atMs: 600, do: 'timeout', node: 'n1', timer: 'election' },
  { atMs: 665, do: 'crash', node: 'n1' },
  { atMs: 705, do: 'heal' },
  { atMs: 800, do: 'timeout', node: 'n3', timer: 'election' },
]

/**
 * Figure 8 of the Raft paper with three servers. Term 2: n1 appends x and is isolated. Term 3: n3 appends y and is
 * isolated. Term 4: n1 replicates x to n2, which makes a majority, and crashes. Term 5: n3 starts an election. The
 * election timeouts are long, so only the script starts elections.
 */
export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'F3',
  title: 'Raft: commit rule',
  question: 'Entry x is stored on two of three servers. Can it still be overwritten?',
  sources: [
    {
      title: 'In Search of an Understandable Consensus Algorithm, §5.4.2 and Figure 8',
      author: 'Diego Ongaro and John Ousterhout',
      year: 2014,
      url: 'https://raft.github.io/raft.pdf',
    },
  ],
  model:
    'Figure 8 of the paper uses five servers, but three are enough. Where the paper’s leaders crash and restart, ours are cut off and reconnected. The five-server variant follows the figure.',
  card: {
    minutes: 12,
    needs: ['raft-log-replication'],
    terms: ['commit rule', 'term', 'majority', 'leader completeness', 'state machine safety', 'no-op entry'],
  },
  protocol: 'raft',
  knobs: { electionTimeoutMs: [600, 900], clientTimeoutMs: 2500 },
  rulesOff: ['count-only-current-term', 'noop-on-election'],
  nodes: 3,
  clients: 2,
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  stage: { table: 'open' },
  endMs: 4500,
  pace: 30,
  workload: [
    { atMs: 100, client: 'c1', op: 'append', key: 'list', value: 'w', to: 'n2' },
    { atMs: 300, client: 'c1', op: 'append', key: 'list', value: 'x', to: 'n1' },
    { atMs: 500, client: 'c2', op: 'append', key: 'list', value: 'y', to: 'n3' },
  ],
  script,
  stops: [
    {
      when: { note: 'stored', nth: 3 },
      say: 'S1, the leader of term 4, has replicated x, an entry from term 2, to S2. So x is on a majority of the servers. S3 is cut off and has y, an entry from term 3. A server votes only for a candidate whose last log term is at least as high as its own.',
      ask: 'Can x still be overwritten?',
      options: [
        { say: 'No, because a majority of servers store it' },
        { say: 'Yes', right: true },
        { say: 'Only if two servers crash at the same time' },
        { say: 'Only if a disk fails' },
      ],
      because:
        'If S1 crashes, S3 can win: its last entry is from term 3, and S2’s is from term 2. S2 must then adopt S3’s log, which has no x. That is why Raft counts replicas only for entries from the current term. This commit rule and the new leader’s no-op entry are turned off in this run.',
      verdictAtMs: 850,
    },
    {
      when: { note: 'voteGranted', nth: 7 },
      say: 'S2 compares the last entries: S3 has y from term 3, and S2 has x from term 2. S3’s log is more up to date, so S2 votes for S3, which will overwrite x.',
    },
  ],
  beats: [
    { atMs: 302, say: 'The leader, S1, is cut off, so only S1 stores Ana’s x.' },
    { atMs: 420, say: 'S2 votes for S3, which becomes the leader of term 3.' },
    { atMs: 502, say: 'Now S3 is cut off, so only S3 stores Ben’s y.' },
    { atMs: 650, say: 'S1 is reelected and replicates x to S2, so a majority stores x.' },
    { atMs: 662, say: 'S1 commits x, replies OK to Ana and crashes.' },
    { atMs: 810, say: 'S3’s entry y has a higher term than x, so S2 votes for S3.', eye: { nodes: ['n2', 'n3'] } },
    { atMs: 850, say: 'S2 must adopt S3’s log, so x is overwritten.', isBroken: true },
  ],
  lesson: {
    textbook: 'Leader Completeness (Figure 8 of the Raft paper)',
    principle:
      'An entry from an earlier term is not committed just because a majority stores it. It is committed once a majority stores a later entry from the leader’s current term.',
    goal: 'Leave the safety rules off. Change only the time of S1’s crash so that every guarantee holds and two writes succeed. What happens to x then?',
    reached: {
      expect: [
        {
          check: 'acked-writes-survive',
          holds: true,
          missed: 'No acknowledged write may be lost, or still be in doubt when the run ends.',
        },
        {
          check: 'state-machine-safety',
          holds: true,
          missed: 'Two servers applied different entries at the same index.',
        },
        { measure: 'ok', min: 2, missed: 'Successful requests: {came}. At least two must succeed.' },
      ],
      faultsMax: 0,
      may: { move: ['crash'] },
    },
    hint: 'At 660 ms, S1 learns that S2 has stored x and immediately acknowledges the write. Losing a write that was never acknowledged does not violate any guarantee.',
    because:
      'If S1 crashes before it acknowledges x, losing x violates no guarantee. If S1 crashes late enough, x is acknowledged and survives.',
    solution: script.map((intervention) =>
      intervention.do === 'crash' ? { ...intervention, atMs: 655 } : intervention,
    ),
    notes:
      'In the fixed run, S2 denies S3 its vote because S2’s last entry is the no-op from term 4. Without the no-op, an entry from an earlier term could stay uncommitted forever in an idle cluster. The commit rule provides safety, and the no-op ensures progress.',
  },
  expect: [
    { check: 'state-machine-safety', holds: false },
    { check: 'leader-completeness', holds: false },
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 1, max: 1 },
    { measure: 'entriesWithoutClient', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Raft’s commit rule, with a no-op in each new term',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'stored', nth: 5 },
            say: 'S2 receives x together with the no-op from term 4. Meanwhile, S1 has crashed without acknowledging x.',
          },
          {
            when: { note: 'olderLogRefused' },
            say: 'S2 compares the last entries: S3 has y from term 3, and S2 has the no-op from term 4. S3’s log is less up to date, so S3 cannot win.',
          },
        ],
      },
      expect: [
        { check: 'state-machine-safety', holds: true },
        { check: 'leader-completeness', holds: true },
        { check: 'log-matching', holds: true },
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'entriesWithoutClient', min: 5, max: 5 },
      ],
      price: {
        measure: 'entriesWithoutClient',
        says: 'Each new leader first appends a no-op entry, so this run has 5 no-ops, compared with 0 before.',
      },
    },
    {
      id: 'five',
      title: 'Five servers, as in the paper',
      patch: {
        question: 'Entry x is stored on three of five servers. Can it still be overwritten?',
        nodes: 5,
        workload: [
          { atMs: 100, client: 'c1', op: 'append', key: 'list', value: 'w', to: 'n2' },
          { atMs: 300, client: 'c1', op: 'append', key: 'list', value: 'x', to: 'n1' },
          { atMs: 500, client: 'c2', op: 'append', key: 'list', value: 'y', to: 'n5' },
        ],
        script: [
          { atMs: 10, do: 'timeout', node: 'n2', timer: 'election' },
          { atMs: 200, do: 'timeout', node: 'n1', timer: 'election' },
          {
            atMs: 225,
            do: 'partition',
            sides: [
              ['n1', 'n2', 'c1'],
              ['n3', 'n4', 'n5', 'c2'],
            ],
          },
          { atMs: 400, do: 'timeout', node: 'n5', timer: 'election' },
          {
            atMs: 425,
            do: 'partition',
            sides: [['n5', 'c2'], ['n4'], ['n1', 'n2', 'n3', 'c1']],
          },
          { atMs: 600, do: 'timeout', node: 'n1', timer: 'election' },
          { atMs: 665, do: 'crash', node: 'n1' },
          {
            atMs: 705,
            do: 'partition',
            sides: [['n4'], ['n2', 'n3', 'n5', 'c1', 'c2']],
          },
          { atMs: 780, do: 'heal' },
          { atMs: 800, do: 'timeout', node: 'n5', timer: 'election' },
        ],
        stops: [
          {
            when: { note: 'stored', nth: 6 },
            say: 'S1, the leader of term 4, has replicated x, an entry from term 2, to S3. So x is on three of the five servers, a majority. Raft’s commit rule and the new leader’s no-op entry are turned off in this run.',
          },
          {
            when: { note: 'voteGranted', nth: 13 },
            say: 'S5’s last entry is from term 3, but x is from term 2. So even the servers that store x vote for S5, which will overwrite x.',
          },
        ],
      },
      expect: [
        { check: 'state-machine-safety', holds: false },
        { check: 'leader-completeness', holds: false },
        { measure: 'ackedLost', min: 1, max: 1 },
      ],
    },
  ],
}
