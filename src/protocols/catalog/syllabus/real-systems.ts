import type { Part } from './definition.ts'

export const realSystems: Part = {
  title: 'Real systems',
  chapters: [
    {
      id: 'case-study-voltdb',
      title: 'Case study: VoltDB',
      topics: [
        {
          id: 'serial-execution',
          title: 'Serial execution',
          summary: 'Each shard runs one short transaction at a time, and needs no locks.',
          keywords: 'deterministic database, NewSQL',
          watch: ['serial-execution', 'multi-partition-transactions'],
          experiment: ['serial-execution'],
          optional: {
            watch: ['k-safety', 'partition-keys', 'interactive-transactions', 'reads-during-a-partition'],
          },
        },
      ],
    },
    {
      id: 'debugging',
      title: 'Debugging',
      topics: [
        {
          id: 'debugging',
          title: 'Tracing and testing',
          summary: 'Traces and injected faults show what happened across servers, and why.',
          keywords: 'formal methods, verification, observability, rollout',
          watch: ['replication-lag', 'distributed-tracing'],
          optional: { watch: ['operational-toil'] },
        },
      ],
    },
  ],
}
