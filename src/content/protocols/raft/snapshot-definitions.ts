/** The settings, safety rules and notes of log compaction (§7 of the Raft paper). */

export const RAFT_SNAPSHOTS_CONDITION = { compaction: ['snapshots'] } as const

export const raftSnapshotSettings = {
  compaction: {
    kind: 'choice',
    default: 'none',
    choices: ['none', 'snapshots'],
    label: 'Log compaction',
    isFixed: true,
  },
  snapshotEvery: {
    kind: 'number',
    default: 4,
    min: 1,
    max: 10_000,
    label: 'Snapshot interval',
    unit: 'entries',
    help: 'With a shorter interval, logs stay shorter, but a slow follower needs a snapshot more often.',
    isFixed: true,
    only: RAFT_SNAPSHOTS_CONDITION,
  },
} as const

const section7 = { source: 'Ongaro & Ousterhout 2014, §7', only: RAFT_SNAPSHOTS_CONDITION }

export const raftSnapshotSafetyRules = {
  'snapshot-only-applied': {
    title: 'Discard only entries that have been applied',
    why: 'The snapshot replaces entries whose writes it does not contain.',
    ...section7,
  },
  'snapshot-has-sessions': {
    title: 'Include the client sessions in a snapshot',
    why: 'A server that loads the snapshot applies a retried operation a second time.',
    source: 'Ongaro 2014, chapter 5',
    only: RAFT_SNAPSHOTS_CONDITION,
  },
  'ignore-stale-snapshots': {
    title: 'Ignore a snapshot that is not beyond the commit index',
    why: 'A delayed snapshot sets the state machine back.',
    source: 'etcd’s Raft library; compare Ongaro & Ousterhout 2014, Figure 13, step 6',
    only: RAFT_SNAPSHOTS_CONDITION,
  },
  'keep-matching-suffix': {
    title: 'Keep the entries that follow a matching snapshot',
    why: 'A delayed snapshot deletes entries that the follower has acknowledged.',
    ...section7,
  },
}

export const raftSnapshotNoteTemplates = {
  snapshotTaken: '{node} has applied entry {applied}. It takes a snapshot and discards its log up to entry {index}.',
  snapshotSent: '{follower} needs entries that {node} has discarded, so {node} sends its snapshot up to entry {index}.',
  snapshotInstalled: '{node} installs the snapshot up to entry {index} and discards its entire log.',
  snapshotMatched:
    '{node} has entry {index} with the same term, so it installs the snapshot and keeps any later entries.',
  snapshotIgnored: '{node} has already applied entry {index}, so it ignores the snapshot.',
  snapshotRecovered:
    '{node} restarts and loads its state from disk: term {term}, snapshot up to entry {index}, last index {last}.',
} as const
