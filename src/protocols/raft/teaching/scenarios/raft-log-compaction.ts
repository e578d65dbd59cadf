import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const script: Scenario['script'] = [
  { atMs: 0, do: 'timeout', node: 'n1', timer: 'election' },
  { atMs: 95, do: 'crash', node: 'n3' },
  // Ben's request is entry 80, and its duplicate is entry 81.
  { atMs: 310, do: 'duplicate', from: 'c2', to: 'n1', type: 'request' },
  { atMs: 400, do: 'restart', node: 'n3' },
]

const write = { client: 'c1', op: 'write', key: 'x' }

/** Entry 1 is the no-op. A write takes 2 ms, because only the links to n3 are slow. */
const workload: Scenario['workload'] = [
  { ...write, atMs: 10, every: 3, untilMs: 37 },
  ...Array.from({ length: 69 }, (_, i) => ({ ...write, atMs: 100 + 3 * i, value: 10 + i })),
  { atMs: 310, client: 'c2', op: 'append', key: 'cart', value: 'tea' },
  ...Array.from({ length: 19 }, (_, i) => ({ ...write, atMs: 320 + 3 * i, value: 79 + i })),
  { atMs: 700, client: 'c2', op: 'read', key: 'cart' },
]

/** A short run with a snapshot every two entries, in which n3 misses entry 2. */
const shortRun = { knobs: { snapshotEvery: 2, heartbeatMs: 50 }, endMs: 400, lesson: null }
const writeAt = (atMs: number, value: number) => ({ ...write, atMs, value })

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'F16',
  title: 'Raft: log compaction',
  question: 'A follower restarts and needs log entries that the leader has discarded. How does it catch up?',
  sources: [
    {
      title: 'In Search of an Understandable Consensus Algorithm, §7 and Figure 13',
      author: 'Diego Ongaro and John Ousterhout',
      year: 2014,
      url: 'https://raft.github.io/raft.pdf',
    },
    { title: 'Consensus: Bridging Theory and Practice, chapter 5', author: 'Diego Ongaro', year: 2014 },
  ],
  model:
    'Each server takes a snapshot every 40 entries, which takes no time. A snapshot is sent in one message, not in chunks. The message has 200 bytes, plus 100 for each value and each client session. The links to S3 take 20 ms, and all others take 0.5 ms.',
  card: {
    minutes: 8,
    needs: ['raft-log-replication'],
    terms: ['log compaction', 'snapshot', 'InstallSnapshot', 'replicated log'],
  },
  protocol: 'raft',
  knobs: { compaction: 'snapshots', snapshotEvery: 40, heartbeatMs: 200, electionTimeoutMs: [600, 900] },
  rulesOff: ['snapshot-has-sessions'],
  nodes: 3,
  clients: 2,
  network: {
    delayMs: [0.5, 0.5],
    links: ['n1', 'n2'].map((from) => ({ from, to: 'n3', both: true, delayMs: [20, 20] })),
  },
  seed: 1,
  endMs: 800,
  quietMs: 20,
  pace: 30,
  stage: { table: 'wide' },
  workload,
  script,
  stops: [
    {
      when: 400,
      say: 'S3 crashed at entry 10 and has just restarted. The leader, S1, is at entry 100. It took a snapshot every 40 entries and discarded the entries that the snapshot covers. This is log compaction.',
      ask: 'What does S1 send to bring S3 up to date?',
      options: [
        { say: 'Entries 11–100' },
        { say: 'The snapshot up to 40, the snapshot up to 80, then entries 81–100' },
        { say: 'The snapshot up to 80, then entries 81–100', right: true },
        { say: 'Only entries 81–100' },
      ],
      because:
        'S1 no longer has entries 11–80, and S3 cannot apply entry 81 without their effects. The latest snapshot holds the whole state up to entry 80, so one InstallSnapshot message and 20 entries replace 90 entries.',
    },
    {
      when: { note: 'snapshotInstalled' },
      say: 'S3 has installed the snapshot. Its last entry, 80, appended tea to Ben’s cart. The network duplicated that request, so entry 81 repeats it. S1 and S2 skipped entry 81, because Ben’s session showed that the request was already applied. In this run, snapshots leave out the sessions.',
      ask: 'S3 now receives entries 81–100. What will Ben’s cart hold on S3?',
      options: [{ say: 'Nothing' }, { say: 'Tea, once' }, { say: 'Tea, twice', right: true }],
      because:
        'The snapshot already holds the tea from entry 80. Without Ben’s session, S3 cannot recognize entry 81 as a duplicate, so it applies that entry too.',
    },
    {
      when: 502,
      say: 'S3 has caught up, but it has applied Ben’s request twice. The client sessions are part of the state machine, so a snapshot must include them.',
    },
  ],
  beats: [
    { atMs: 10, say: 'S1 is the leader. Ana writes x again and again.' },
    { atMs: 95, say: 'S3 crashes with 10 entries in its log.' },
    { atMs: 192, say: 'S1 and S2 have each replaced entries 1–40 with a snapshot.' },
    { atMs: 310, say: 'Ben appends tea to his cart. The network duplicates his request.' },
    { atMs: 400, say: 'S3 restarts. It is 90 entries behind.' },
    { atMs: 441, say: 'S3 has rejected a heartbeat, so S1 sends its snapshot up to entry 80.' },
    { atMs: 501, say: 'S3 applies entries 81–100, including the duplicate of Ben’s request.', isBroken: true },
  ],
  lesson: {
    textbook: 'Log compaction and InstallSnapshot',
    principle:
      'A snapshot replaces the applied prefix of a log, so it must hold all the state that those entries produced: the data, the configuration and the client sessions.',
    goal: 'Only S3’s state is wrong, so Ben’s read at 700 ms still returns one tea. Add one fault so that it returns two.',
    reached: {
      expect: [{ check: 'linearizable', holds: false, missed: 'Ben’s read did not return tea twice.' }],
      faultsMax: 1,
      settingsMax: 0,
      may: { break: ['no-duplicate-effects', 'replicas-converge', 'sequential'] },
    },
    hint: 'The leader answers reads. Make S3’s election timer fire after S3 has caught up.',
    solution: [...script, { atMs: 560, do: 'timeout', node: 'n3', timer: 'election' }],
    notes:
      'The leader does not know how far a silent follower has got. It sends heartbeats that name the snapshot’s last entry, and sends the snapshot only when one is rejected. So a follower that has entry 80 needs no snapshot, but one whose log ends at 79 does. A snapshot costs as much as the whole state, however little the follower has missed. Here it is small, because Ana overwrites one key.',
  },
  expect: [
    { check: 'no-duplicate-effects', holds: false },
    { check: 'linearizable', holds: true },
    { measure: 'snapshotsInstalled', min: 1, max: 1 },
    { measure: 'snapshotBytes', min: 400, max: 400 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Include the client sessions in the snapshot',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'appliedOnce', nth: 3 },
            say: 'This time the snapshot included Ben’s session, so S3 skips entry 81. It has caught up with one snapshot and 20 entries, instead of 90 entries.',
          },
        ],
      },
      expect: [
        { check: 'no-duplicate-effects', holds: true },
        { check: 'snapshot-equals-replay', holds: true },
        { check: 'acked-writes-survive', holds: true },
        { measure: 'snapshotsInstalled', min: 1, max: 1 },
        { measure: 'snapshotBytes', min: 600, max: 600 },
      ],
      price: {
        measure: 'snapshotBytes',
        says: 'The whole state crosses the link, now with one session per client: 600 bytes instead of 400.',
      },
    },
    {
      id: 'delayed-snapshot',
      title: 'A delayed snapshot deletes an acknowledged entry',
      patch: {
        ...shortRun,
        rulesOff: ['keep-matching-suffix'],
        workload: [writeAt(10, 1), { ...writeAt(10.2, 2), client: 'c2' }],
        script: [
          { atMs: 0, do: 'timeout', node: 'n1', timer: 'election' },
          { atMs: 10, do: 'drop', from: 'n1', to: 'n3', type: 'appendEntries', nth: 1 },
          { atMs: 10, do: 'hold', from: 'n1', to: 'n3', type: 'appendEntries', nth: 2, forMs: 65 },
        ],
        stops: [
          {
            when: { note: 'snapshotInstalled' },
            say: 'S3 acknowledged entry 3 while the snapshot up to entry 2 was in flight. It should have kept entry 3, but it has discarded its entire log. The leader still counts S3’s copy.',
          },
        ],
      },
      expect: [{ check: 'acked-entries-stay', holds: false }],
    },
    {
      id: 'stale-snapshot',
      title: 'A stale snapshot sets the state back',
      patch: {
        ...shortRun,
        rulesOff: ['ignore-stale-snapshots'],
        workload: [writeAt(10, 1), writeAt(20, 2)],
        script: [
          { atMs: 0, do: 'timeout', node: 'n1', timer: 'election' },
          { atMs: 10, do: 'drop', from: 'n1', to: 'n3', type: 'appendEntries', nth: 1 },
          { atMs: 10, do: 'hold', from: 'n1', to: 'n3', type: 'installSnapshot', nth: 1, forMs: 200 },
        ],
        stops: [
          {
            when: { note: 'snapshotMatched' },
            say: 'The first snapshot was delayed, so S1 sent another, and S3 went on to apply entry 3. Now the first snapshot has arrived. S3 installs it anyway, and x goes back from 2 to 1.',
          },
        ],
      },
      expect: [{ check: 'applied-index-never-decreases', holds: false }],
    },
  ],
}
