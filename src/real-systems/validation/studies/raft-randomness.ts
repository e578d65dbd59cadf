import type { ValidationStudy } from '../study.ts'
import { downtimeSeries, raftPaper, createCrashPoint, electionStudyDefaults } from './setups/raft.ts'

export const study: ValidationStudy = {
  title: 'Raft: randomized timeouts resolve split votes',
  claim:
    'With identical election timeouts, five Raft servers have no leader for more than ten seconds after a crash. With only 5 ms of randomness in the timeouts, the median is 287 ms.',
  source: { ...raftPaper, where: 'Figure 16, top' },
  provenance:
    'The same experiment in Ongaro’s dissertation (github.com/ongardie/dissertation). The values 10 s and 287 ms come from leaderelection/real.tex. The other medians come from the curve coordinates in benchmarks-randomness.svg.',
  ...electionStudyDefaults,
  tolerance:
    'We allow 10% for sampling error, plus 5 ms because the paper gives its delay only as “roughly 15 ms”. For the two narrowest timeout ranges we allow 25%, because the number of election rounds varies widely.',
  series: { median: { ...downtimeSeries, title: 'Median time without a leader', statistic: 'median' } },
  points: [
    {
      ...createCrashPoint(150, 150, 10_200),
      x: 0,
      published: { median: { value: 10_000, tolerance: 0, bound: 'lower' } },
    },
    { ...createCrashPoint(150, 151, 3000), x: 1, published: { median: { value: 1198, tolerance: 300 } } },
    { ...createCrashPoint(150, 155, 1000), x: 5, published: { median: { value: 287, tolerance: 72 } } },
    { ...createCrashPoint(150, 175, 600), x: 25, published: { median: { value: 141, tolerance: 19 } } },
    { ...createCrashPoint(150, 200, 600), x: 50, published: { median: { value: 146, tolerance: 20 } } },
    { ...createCrashPoint(150, 300, 600), x: 150, published: { median: { value: 171, tolerance: 22 } } },
  ],
}
