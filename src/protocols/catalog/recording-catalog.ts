/** A built-in recording of a real system. Its file in `recordings` is written by `npm run record-etcd`. */
export interface RecordingCatalogEntry {
  readonly id: 'etcd-leader-crash' | 'etcd-linearizable-reads' | 'etcd-serializable-reads'
  readonly title: string
  readonly question: string
  /** The names of the simulated scenarios that link to the recording. */
  readonly scenarios: readonly string[]
}

export const recordingCatalog: readonly RecordingCatalogEntry[] = [
  {
    id: 'etcd-leader-crash',
    title: 'etcd: the leader is killed',
    question: 'The leader of a real etcd cluster is killed just after a write. Does the write survive?',
    scenarios: ['raft-leader-election', 'raft-normal-operation'],
  },
  {
    id: 'etcd-linearizable-reads',
    title: 'etcd: linearizable reads',
    question: 'A partition separates Ana and the leader from the majority. What does Ana’s read return?',
    scenarios: ['raft-log-replication', 'raft-partial-partition'],
  },
  {
    id: 'etcd-serializable-reads',
    title: 'etcd: serializable reads',
    question: 'A partition separates Ana and the leader from the majority. What does a serializable read return?',
    scenarios: ['raft-log-replication'],
  },
]
