import type { Scenario, WorkloadOpSpec } from '#kit'

const writes: readonly WorkloadOpSpec[] = [
  { atMs: 100, every: 200, untilMs: 5000, client: 'c1', op: 'write', key: 'thesis' },
  { atMs: 5100, client: 'c2', op: 'write', key: 'thesis', value: 'deleted' },
]
const diskFailure: Scenario['script'] = [
  { atMs: 2505, do: 'crash', node: 'n2' },
  { atMs: 3105, do: 'wipe', node: 'n2' },
  { atMs: 3105, do: 'restart', node: 'n2' },
]
const wipeAll: Scenario['script'] = ['n1', 'n2', 'n3'].map((node) => ({ atMs: 4105, do: 'wipe', node }))

export const scenario: Scenario = {
  v: 1,
  id: 'A7',
  title: 'Replication and backups',
  question: 'Your thesis is stored on three servers. Someone deletes it by mistake. Which server still has it?',
  sources: [
    {
      title: 'Postmortem of database outage of January 31',
      author: 'GitLab',
      year: 2017,
      url: 'https://about.gitlab.com/blog/postmortem-of-database-outage-of-january-31/',
    },
  ],
  model:
    'One simulated second represents a few hours of writing. A snapshot is a copy of all the data at one point in time. This run does not re-enact GitLab’s incident, in which the data files of both servers were removed by hand and no deletion was replicated.',
  card: {
    minutes: 6,
    needs: ['availability-mttf-and-mttr'],
    terms: ['replica', 'backup', 'snapshot', 'redundancy'],
  },
  protocol: 'primary-backup',
  knobs: { ack: 'majority', failover: 'automatic', clientTimeoutMs: 500, clientRetries: 1 },
  nodes: [
    { id: 'n1', at: [0.5, 0.56], upright: [0.5, 0.42] },
    { id: 'n2', at: [0.16, 0.56], upright: [0.2, 0.8] },
    { id: 'n3', at: [0.84, 0.56], upright: [0.8, 0.8] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.34, 0.14], upright: [0.16, 0.12] },
    { id: 'c2', name: 'Ben', at: [0.66, 0.14], upright: [0.84, 0.12] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 7500,
  pace: 400,
  workload: [...writes, { atMs: 5600, client: 'c1', op: 'recover', key: 'thesis' }],
  script: diskFailure,
  stops: [
    {
      when: 5103,
      say: 'Ana has written 25 pages. One disk failed along the way, but no page was lost. Now Ben is cleaning up and deletes the thesis by mistake. S1 has just applied the deletion.',
      ask: 'Which servers will still have the thesis after the deletion is replicated?',
      options: [
        { say: 'The slowest of the three' },
        { say: 'S2 and S3, because they are a majority' },
        { say: 'None of them', right: true },
      ],
      because:
        'A deletion is a write like any other. S2 and S3 are replicas, so they apply every write from S1 as quickly as they can, whether or not it was intended.',
    },
    { when: 5126, say: 'All three servers have applied the deletion. It took less than 30 ms.' },
    {
      when: 5610,
      say: 'Ana asks for this morning’s version of the thesis. No server has it, because replicas hold only the current state. Restoring an older state requires a backup.',
    },
  ],
  beats: [
    { atMs: 124, say: 'Ana writes her thesis page by page. Three servers store it.' },
    { atMs: 2505, say: 'S2’s disk fails. Two replicas remain, so nothing is lost.' },
    { atMs: 3305, say: 'S2 gets a new, empty disk, and replication restores its data.' },
    { atMs: 5103, say: 'Ben deletes the thesis by mistake.' },
    { atMs: 5126, say: 'S2 and S3 replicate the deletion immediately.' },
    { atMs: 5605, say: 'Ana asks for an older version, but no server has one.' },
  ],
  stakes: {
    measure: 'olderGivenBack',
    of: 1,
    now: ['Ana recovers an older version of her thesis', 'Ana cannot recover an older version of her thesis'],
  },
  lesson: {
    textbook: 'Replication is not a backup',
    principle:
      'Replication protects against machine failures, but it copies every mistake. To undo a mistake, you need a backup.',
    goal: 'Add up to three faults so that acknowledged writes are lost: some of Ana’s pages, but not Ben’s later deletion.',
    reached: {
      expect: [
        { measure: 'ackedLost', by: 'c1', min: 1, missed: 'None of Ana’s acknowledged writes was lost.' },
        {
          measure: 'ackedLost',
          by: 'c2',
          max: 0,
          missed: 'Ben’s deletion was lost. Add the faults before he deletes the thesis.',
        },
      ],
      faultsMax: 3,
      may: { break: ['acked-writes-survive', 'one-primary-per-epoch', 'one-writer-at-once', 'replicas-converge'] },
    },
    hint: 'If one disk fails, its data is restored from the other replicas. What if more disks fail before S2 has been restored?',
    solution: diskFailure.toSpliced(1, 0, { atMs: 3050, do: 'wipe', node: 'n1' }),
    notes:
      'Ask who in the class has replicas but no backup: a folder that syncs to three machines also syncs deletions. In January 2017, a GitLab engineer deleted the data directory on the wrong database server. The replica had just been wiped, and the daily backups had been failing unnoticed. GitLab restored a snapshot that an engineer had taken manually about six hours earlier, and lost the database changes since then. Also show the variant “Restoring a backup too late”: if you keep only the latest snapshot, it soon contains the mistake.',
  },
  expect: [
    { measure: 'olderGivenBack', max: 0 },
    { measure: 'ackedLost', max: 0 },
    { check: 'replicas-converge', holds: true },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A snapshot every two seconds',
      patch: {
        knobs: { snapshotEveryMs: 2000 },
        stops: [
          {
            when: 5103,
            say: 'Ben deletes the thesis again. This time S1 has a snapshot: a copy of all the data from one second ago. Later writes do not change the snapshot.',
          },
          { when: 5710, say: 'Ana recovers 20 of the 25 pages of her thesis from the snapshot.' },
        ],
      },
      expect: [
        { measure: 'olderGivenBack', min: 1, max: 1 },
        { measure: 'ackedLost', max: 0 },
      ],
      price: {
        words: 'The last five pages are lost. Half a second later, the next snapshot would have included the deletion.',
      },
    },
    {
      id: 'too-late',
      title: 'Restoring a backup too late',
      patch: {
        knobs: { snapshotEveryMs: 2000 },
        workload: [...writes, { atMs: 6500, client: 'c1', op: 'recover', key: 'thesis' }],
        stops: [
          {
            when: 6610,
            say: 'This time Ana notices the deletion a second later. By then S1 has taken a new snapshot, which includes the deletion. Only the latest snapshot is kept.',
          },
        ],
      },
      expect: [{ measure: 'olderGivenBack', max: 0 }],
    },
    {
      id: 'flood',
      title: 'All three servers in the same basement',
      patch: {
        knobs: { snapshotEveryMs: 2000 },
        script: [...diskFailure, ...wipeAll],
        stops: [
          {
            when: 4110,
            say: 'A flood in the basement destroys all three replicas along with their snapshots. Backups must be stored at a separate location.',
          },
        ],
      },
      expect: [{ check: 'acked-writes-survive', holds: false }],
    },
    {
      id: 'slow',
      title: 'Restoring a backup takes one second',
      patch: {
        knobs: { snapshotEveryMs: 2000, unpackMs: 1000, clientTimeoutMs: 2000 },
        workload: [
          ...writes,
          { atMs: 5600, client: 'c1', op: 'recover', key: 'thesis' },
          { atMs: 5200, every: 200, untilMs: 7000, client: 'c2', op: 'write', key: 'notes' },
        ],
        stops: [
          {
            when: 6610,
            say: 'Ana’s pages have been restored. But S1 served no other requests during the restore, so five of Ben’s writes were rejected.',
          },
        ],
      },
      expect: [{ measure: 'failed', min: 5, max: 5 }],
    },
  ],
}
