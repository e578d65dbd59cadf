import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import {
  anyServer,
  click,
  crash,
  follower,
  note,
  restart,
  succeeds,
  wait,
  type Limit,
} from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../spec.ts'

export const algorithm: Algorithm = {
  name: 'Raft snapshots',
  keywords: 'log compaction, InstallSnapshot',
  summary:
    'Each server replaces its applied log entries with a snapshot. The leader sends its snapshot to a follower that is far behind.',
  scenarios: ['raft-log-compaction'],
  aliases: ['log compaction'],
  terms: {
    InstallSnapshot:
      'the Raft message in which a leader sends its snapshot to a follower that needs discarded log entries',
    'log compaction': 'replacing old log entries with a snapshot of the state they produced',
  },
}

const INITIAL_LOG = ['a', 'b', 'c'].map((key) => ({ term: 1, key, value: 1 }))

const writeValue = (value: number) => ({ op: 'write', key: 'x', value })
const writeFourValues = (count: number) => [1, 2, 3, 4].map((i) => writeValue(10 * count + i))

const earlyCompaction: Limit<NoteName> = {
  title: 'Discarding unapplied entries',
  text: 'Use Set up to switch off the rule that discards only applied entries. Click Write 4.',
  rulesOff: ['snapshot-only-applied'],
  steps: [click('Write 4')],
  solution: [click('Write 4'), click('Write 4')],
  violates: 'snapshot-equals-replay',
  answer: 'A snapshot may replace only applied entries, or else their writes are in neither the snapshot nor the log.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Ongaro and Ousterhout, 2014',
  figure: { table: 'open' },
  sizes: [3, 4, 5, 7],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'raft',
    // With the new leader's no-op, these entries are enough for the first snapshot.
    nodes: Array.from({ length: size }, (_, i) => ({ id: `n${i + 1}`, disk: { log: INITIAL_LOG } })),
    knobs: {
      compaction: 'snapshots',
      snapshotEvery: 4,
      electionTimeoutMs: [70, 210],
      heartbeatMs: 60,
      clientTimeoutMs: 100,
      clientRetries: 10,
    },
    // With this seed, n2 is elected at once.
    seed: 1498,
    network: { delayMs: [10, 15], clientDelayMs: [10, 15] },
    pace: 45,
    // The writes follow the first snapshot, so that their captions do not delay it.
    workload: [1, 2].map((value) => ({ atMs: 160, ...writeValue(value) })),
  }),
  requests: [
    { label: 'Write', create: (count) => [writeValue(10 * count)] },
    // Enough for a snapshot, so that a crashed follower needs one when it restarts.
    { label: 'Write 4', create: writeFourValues },
    { label: 'Read', create: () => [{ op: 'read', key: 'x' }] },
  ],
  // A follower that is away must miss enough entries to need a snapshot.
  traffic: [
    (count, _, action) => {
      const cutsOffServer = action?.do === 'crash' || action?.do === 'partition'
      return cutsOffServer ? writeFourValues(count) : [writeValue(10 * count)]
    },
  ],
  keyEvents: ['becameLeader', 'snapshotTaken', 'committed', 'return'],
  tasks: [
    {
      text: 'Click Write 4. Watch a snapshot replace the entries.',
      steps: [click('Write 4'), succeeds('write'), note('snapshotTaken')],
    },
    {
      text: 'Kill a follower, click Write 4, and restart the follower. How does it catch up?',
      steps: [
        crash(follower),
        click('Write 4'),
        note('snapshotTaken'),
        wait(50),
        restart(anyServer),
        note('snapshotInstalled'),
      ],
      answer: 'The leader has discarded the entries that {node} needs, so it sends its snapshot.',
    },
    earlyCompaction,
  ],
  limits: [earlyCompaction],
}
