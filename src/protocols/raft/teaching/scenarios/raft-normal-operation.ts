import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

/** Raft without faults. The links from n1 to n4 and n5 are slow, which shows that the leader needs only a majority. */
export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'F12',
  title: 'Raft consensus: normal operation',
  question: 'Five servers elect a leader, and Ana sends it a write. When does she get her OK?',
  sources: [
    {
      title: 'In Search of an Understandable Consensus Algorithm, §5.1 to §5.3',
      author: 'Diego Ongaro and John Ousterhout',
      year: 2014,
      url: 'https://raft.github.io/raft.pdf',
    },
  ],
  model:
    'No server crashes, and no message is lost. A message between S1 and S4 or S5 takes 35 ms, and any other message between servers takes 15 ms.',
  card: {
    minutes: 5,
    needs: [],
    terms: ['consensus', 'leader', 'term', 'majority', 'replicated log', 'heartbeat'],
  },
  protocol: 'raft',
  knobs: { electionTimeoutMs: [100, 250], heartbeatMs: 90 },
  nodes: 5,
  clients: [{ id: 'c1', name: 'Ana' }],
  network: {
    delayMs: [15, 15],
    clientDelayMs: [10, 10],
    links: ['n4', 'n5'].map((to) => ({ from: 'n1', to, both: true, delayMs: [35, 35] })),
  },
  seed: 1586,
  stage: { table: 'open' },
  endMs: 390,
  quietMs: 40,
  pace: 22,
  workload: [{ atMs: 225, client: 'c1', op: 'write', key: 'x', value: 1, to: 'n1' }],
  script: [],
  stops: [
    {
      when: { note: 'becameLeader' },
      say: 'S1’s election timer ran out first, so it requested votes for term 1. With the votes of S2 and S3 and its own, it has a majority and becomes the leader. Like every new leader, it first appends an empty entry, called a no-op.',
    },
    {
      when: 240,
      say: 'S1 has appended Ana’s write to its log as entry 2 and sent it to the four followers in AppendEntries messages.',
      ask: 'When does S1 send Ana an OK?',
      options: [
        { say: 'As soon as one follower has acknowledged the entry' },
        { say: 'As soon as two followers have acknowledged the entry', right: true },
        { say: 'Only after all four followers have acknowledged the entry' },
      ],
      because:
        'An entry of the leader’s term is committed once a majority stores it. S1 and two followers are three of the five servers. Any two majorities overlap, so every later election involves a server that has the entry.',
    },
    {
      when: 266,
      say: 'S2 and S3 have acknowledged entry 2, so S1 commits it and sends Ana an OK. The entry has not even reached S4 and S5 yet.',
    },
    {
      when: 306,
      say: 'All four followers now store entry 2, but only S1 knows that it is committed.',
      ask: 'How do the followers find out?',
      options: [
        { say: 'They ask each other who stores the entry' },
        { say: 'Ana forwards her OK to them' },
        { say: 'From the leader’s next heartbeat', right: true },
      ],
      because:
        'Every AppendEntries message, including a heartbeat, carries the leader’s commit index. Raft needs no separate commit message.',
    },
    {
      when: 346,
      say: 'The heartbeat has reached every follower with the commit index 2. All five servers have now applied x = 1.',
    },
  ],
  beats: [
    { atMs: 0, say: 'All five servers start as followers, each with a random election timeout.' },
    { atMs: 101, say: 'S1 times out first, becomes a candidate and requests votes.' },
    { atMs: 131, say: 'S1 has three of five votes, so it becomes the leader.' },
    { atMs: 161, say: 'S1 has replicated and committed its first entry, a no-op.' },
    { atMs: 235, say: 'S1 appends Ana’s write to its log and sends it to the followers.' },
    { atMs: 265, say: 'Three of five servers store the write, so S1 commits it.' },
    { atMs: 311, say: 'S1’s next heartbeat tells the followers that the write is committed.' },
  ],
  lesson: {
    textbook: 'Raft (normal operation)',
    principle:
      'A candidate becomes the leader with the votes of a majority. The leader commits a new entry once a majority stores it, so a slow minority does not delay the client.',
    notes:
      'Follow entry 2 in the table of logs, and point out that each server has its own commit index. Then ask how many servers could crash without stopping the cluster. The answer is two, because the other three are still a majority. Kill the leader to lead into the scenario on leader election.',
  },
  expect: [
    { check: 'one-leader-per-term', holds: true },
    { check: 'acked-writes-survive', holds: true },
    { measure: 'ok', min: 1, max: 1 },
    { measure: 'ackLatencyMs', min: 50, max: 50 },
  ],
}
