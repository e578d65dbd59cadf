import type { ValidationStudy } from '../study.ts'
import { downtimeSeries, raftPaper, createCrashPoint, electionStudyDefaults } from './setups/raft.ts'

export const study: ValidationStudy = {
  title: 'Raft: shorter timeouts elect a leader sooner',
  claim:
    'A shorter election timeout reduces the time without a leader. With timeouts of 12 to 24 ms, five Raft servers elect a new leader in 35 ms on average.',
  source: { ...raftPaper, where: 'Figure 16, bottom' },
  provenance:
    'The same experiment in Ongaro’s dissertation (github.com/ongardie/dissertation). The value 35 ms comes from leaderelection/real.tex. The medians come from the curve coordinates in benchmarks-scale.svg.',
  ...electionStudyDefaults,
  tolerance: 'We allow 10% for sampling error, plus 5 ms because the paper gives its delay only as “roughly 15 ms”.',
  series: {
    median: { ...downtimeSeries, title: 'Median time without a leader', statistic: 'median' },
    mean: { ...downtimeSeries, title: 'Mean time without a leader', statistic: 'mean' },
  },
  points: [
    {
      ...createCrashPoint(12, 24, 400),
      x: 12,
      published: {
        median: { value: 30, tolerance: 8 },
        mean: { value: 35, tolerance: 8.5 },
      },
    },
    { ...createCrashPoint(25, 50, 200), x: 25, published: { median: { value: 43, tolerance: 9 } } },
    { ...createCrashPoint(50, 100, 300), x: 50, published: { median: { value: 67, tolerance: 12 } } },
    { ...createCrashPoint(100, 200, 500), x: 100, published: { median: { value: 120, tolerance: 17 } } },
    { ...createCrashPoint(150, 300, 600), x: 150, published: { median: { value: 171, tolerance: 22 } } },
  ],
}
