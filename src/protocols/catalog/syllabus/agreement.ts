import type { Part } from './definition.ts'

export const agreement: Part = {
  title: 'Agreement',
  chapters: [
    {
      id: 'consensus',
      title: 'Consensus',
      topics: [
        {
          id: 'raft',
          isMain: true,
          title: 'Raft',
          summary: 'Servers elect a leader, and the leader replicates a log to the followers.',
          keywords: 'Kubernetes',
          watch: ['raft-normal-operation', 'raft-leader-election', 'raft-log-replication', 'raft-commit-rule'],
          experiment: ['raft'],
          practice: ['raft-election', 'raft-safe', 'raft-execution'],
          worksheet: ['raft'],
          code: ['leader-election', 'log-replication', 'election-restriction', 'crash-recovery', 'exactly-once'],
          optional: {
            watch: [
              'raft-partial-partition',
              'raft-membership-change',
              'raft-deferred-fsync',
              'etcd-leader-crash',
              'etcd-linearizable-reads',
              'etcd-serializable-reads',
            ],
          },
        },
        {
          id: 'raft-snapshots',
          title: 'Raft snapshots',
          summary: 'A snapshot keeps the log from growing forever.',
          watch: ['raft-log-compaction'],
          experiment: ['raft-snapshots'],
        },
        {
          id: 'paxos',
          isMain: true,
          title: 'Paxos',
          summary: 'Two phases choose one value, even with several proposers.',
          watch: ['paxos-normal-operation', 'paxos-two-proposers'],
          experiment: ['paxos'],
          practice: ['paxos', 'paxos-execution'],
          worksheet: ['paxos'],
        },
        {
          id: 'multi-paxos',
          title: 'Multi-Paxos',
          summary: 'A stable leader uses Paxos to choose a command for each slot of a log.',
          watch: ['multi-paxos-normal-operation', 'multi-paxos-leader-change'],
          experiment: ['multi-paxos'],
        },
        {
          id: 'viewstamped-replication',
          title: 'Viewstamped Replication',
          summary: 'A view change replaces the primary, and a replica recovers without a disk.',
          watch: ['viewstamped-replication-view-change'],
          experiment: ['viewstamped-replication'],
          optional: { watch: ['viewstamped-replication-recovery'] },
        },
      ],
    },
    {
      id: 'limits-of-consensus',
      title: 'Limits of consensus',
      topics: [
        {
          id: 'synchronous-consensus',
          title: 'Synchronous consensus',
          summary: 'With bounded delays, nodes exchange values in rounds to agree despite crashes.',
          watch: ['floodset'],
          experiment: ['floodset'],
        },
        {
          id: 'flp',
          title: 'The FLP impossibility',
          summary: 'An asynchronous system limits what a deterministic consensus algorithm can guarantee.',
          watch: ['flp-impossibility'],
          experiment: ['flp'],
        },
        {
          id: 'randomized-consensus',
          title: 'Randomized consensus',
          summary: 'Nodes flip coins to break ties in asynchronous consensus.',
          watch: ['randomized-consensus'],
          experiment: ['ben-or'],
        },
      ],
    },
    {
      id: 'byzantine-faults',
      title: 'Byzantine faults',
      topics: [
        {
          id: 'byzantine-generals',
          title: 'Byzantine generals',
          summary: 'The loyal nodes try to agree, although traitors may lie to them.',
          watch: ['byzantine-generals', 'three-generals'],
          experiment: ['byzantine-generals'],
          optional: { watch: ['oral-messages-with-two-traitors', 'signed-messages'], experiment: ['signed-messages'] },
        },
        {
          id: 'pbft',
          title: 'PBFT',
          summary: 'Three phases order requests on 3f + 1 replicas, of which f may lie.',
          watch: ['pbft-normal-operation', 'pbft-equivocating-primary'],
          experiment: ['pbft'],
          optional: { watch: ['pbft-commit-phase'] },
        },
        {
          id: 'bitcoin',
          title: 'Bitcoin and Nakamoto consensus',
          summary: 'Miners extend the chain with the most proof of work, without a list of members.',
          watch: ['blockchain-forks', 'double-spending'],
          experiment: ['nakamoto'],
          optional: { watch: ['selfish-mining'] },
        },
      ],
    },
  ],
}
