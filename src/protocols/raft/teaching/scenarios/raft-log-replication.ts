import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const script: Scenario['script'] = [
  { atMs: 10, do: 'timeout', node: 'n1', timer: 'election' },
  { atMs: 203, do: 'cut', from: 'n1', to: 'n3' },
  {
    atMs: 303,
    do: 'partition',
    sides: [
      ['n1', 'c1', 'c2'],
      ['n2', 'n3'],
    ],
  },
  { atMs: 503, do: 'timeout', node: 'n2', timer: 'election' },
  { atMs: 777, do: 'heal' },
]

/**
 * Conflicting logs in Raft. A partition isolates the leader n1, which appends x and y alone. The others elect n2, which
 * sends n3 the entries it missed. When the partition heals, n1's log conflicts with theirs.
 * The election timeouts are long, so only the script starts elections.
 */
export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'F2',
  title: 'Raft: log replication',
  question: 'S1 rejoins the cluster with two log entries that no other server has. What happens to them?',
  sources: [
    {
      title: 'In Search of an Understandable Consensus Algorithm, §5.3 and Figure 7',
      author: 'Diego Ongaro and John Ousterhout',
      year: 2014,
      url: 'https://raft.github.io/raft.pdf',
    },
  ],
  model:
    'In the original run, the leader acknowledges a write as soon as it has stored it locally. Real Raft never does this. The run shows why the leader must wait for a majority.',
  card: {
    minutes: 10,
    needs: ['raft-leader-election'],
    terms: ['replicated log', 'commit index', 'quorum', 'log matching', 'no-op entry', 'partition'],
  },
  protocol: 'raft',
  knobs: { electionTimeoutMs: [600, 900] },
  rulesOff: ['majority-to-commit'],
  nodes: 3,
  clients: 2,
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 3500,
  pace: 30,
  stage: { table: 'wide', namesRules: true },
  workload: [
    { atMs: 100, client: 'c1', op: 'append', key: 'list', value: 'a' },
    { atMs: 210, client: 'c1', op: 'append', key: 'list', value: 'b' },
    { atMs: 250, client: 'c1', op: 'append', key: 'list', value: 'c' },
    { atMs: 312, client: 'c1', op: 'append', key: 'list', value: 'x' },
    { atMs: 353, client: 'c2', op: 'append', key: 'list', value: 'y' },
  ],
  script,
  stops: [
    {
      when: { note: 'steppedDown' },
      say: 'The partition has healed. S1 sees term 2 and steps down. Its log ends with x and y, which no other server has.',
      ask: 'What happens to x and y?',
      options: [
        { say: 'S1 replicates the entries to the other servers' },
        { say: 'They stay on S1 only' },
        { say: 'They are deleted', right: true },
        { say: 'The cluster halts because of the conflict' },
      ],
      because:
        'The leader’s log wins. It has an entry from term 2 at the same index as x, so S1 truncates its log there and copies the leader’s entries. Real Raft never acknowledges entries such as x and y, but a safety rule is off in this run, so the leader commits without a majority.',
    },
    {
      when: { note: 'conflictErased' },
      say: 'S1 has deleted x and y. Both writes had been acknowledged, because S1 committed them without waiting for a majority.',
    },
  ],
  beats: [
    { atMs: 104, say: 'Ana appends “a”, and the leader, S1, replies OK.' },
    { atMs: 303, say: 'A partition separates S1, Ana and Ben from S2 and S3.' },
    {
      atMs: 357,
      say: 'S1 acknowledges the writes x and y, although no other server has stored them.',
      eye: { nodes: ['n1', 'c1', 'c2'] },
    },
    { atMs: 523, say: 'S3 votes for S2, which becomes the leader of term 2.', eye: { nodes: ['n2', 'n3'] } },
    { atMs: 800, say: 'The partition has healed. S1 sees the higher term and steps down.' },
    {
      atMs: 833,
      say: 'S2’s log does not contain x and y, so S1 deletes those entries from its own log.',
      isBroken: true,
    },
  ],
  lesson: {
    textbook: 'Majority commit (Raft’s commit index)',
    principle: 'A leader must not commit or acknowledge an entry until a majority of the servers has stored it.',
    goal: 'Turn off one more safety rule so that S1 keeps x and y until the end of the run, even though it follows a healthy leader.',
    reached: {
      expect: [
        {
          check: 'replicas-converge',
          holds: false,
          missed: 'S1 must still differ from the other servers after their logs have stopped changing.',
        },
        {
          check: 'acked-writes-survive',
          holds: true,
          missed: 'S1 must keep x and y, and no acknowledged write may be lost.',
        },
      ],
      faultsMax: 0,
      settingsMax: 1,
      settings: {
        'vote-once-per-term': null,
        'up-to-date-log-wins': null,
        'count-only-current-term': null,
        'noop-on-election': null,
        'step-down-on-higher-term': null,
        'consistency-check': null,
      },
      may: {},
    },
    hint: 'A conflict is detected only when the leader appends an entry. Turn off the rule “Append a no-op entry after winning an election”, and do not add any writes.',
    because:
      'A follower removes conflicting entries only when the leader sends an entry for their index. Without the no-op, the new leader has no entry to send.',
    solution: [{ atMs: 5, do: 'set', rule: 'noop-on-election', on: false }, ...script],
    notes:
      'The leader finds out how far behind a follower is from rejected AppendEntries: one rejection per missing entry, so two for S3 here. A follower’s extra entries are truncated by the first conflicting AppendEntries, without any rejection. If the leader sends only heartbeats, followers (c) and (d) in Figure 7 of the paper keep their extra entries forever.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 2, max: 2 },
    { measure: 'unknown', max: 0 },
    { measure: 'ackLatencyMs', min: 4, max: 4 },
    { measure: 'rejections', min: 2, max: 2 },
    { check: 'state-machine-safety', holds: false },
    { check: 'log-matching', holds: true },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Commit only after a majority stores the entry',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'steppedDown' },
            say: 'The partition has healed. S1 sees term 2 and steps down. Its log ends with x and y, but it has not acknowledged them.',
          },
          {
            when: { note: 'conflictErased' },
            say: 'S1 has deleted x and y, but no guarantee is violated. The writes were never acknowledged, so for the clients the outcome is unknown.',
          },
        ],
      },
      expect: [
        { check: 'acked-writes-survive', holds: true },
        { measure: 'ackedLost', max: 0 },
        { measure: 'unknown', min: 2, max: 2 },
        { measure: 'rejections', min: 2, max: 2 },
        { measure: 'ackLatencyMs', min: 24, max: 24 },
        { check: 'log-matching', holds: true },
        { check: 'leader-completeness', holds: true },
        { check: 'state-machine-safety', holds: true },
      ],
      price: { measure: 'ackLatencyMs', says: 'A write now takes 24 ms instead of 4 ms.' },
    },
  ],
}
