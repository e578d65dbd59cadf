import type { ValidationStudy, StudySweepPoint } from '../study.ts'
import { pbsAssumptions, consistentReadsSeries, pbsPaper, pbsScenario } from './setups/pbs.ts'

const point = (min: number, max: number, value: number, tolerance: number): StudySweepPoint => ({
  label: `${min}–${max}`,
  x: max / min,
  patch: {
    network: { delayMs: [min, max] },
    workload: pbsScenario.workload?.map((op) => ({ ...op, every: 500, untilMs: 50_000 })),
    endMs: 51_000,
  },
  published: { consistent: { value, tolerance } },
})

export const study: ValidationStudy = {
  title: 'Stale reads occur only if message delays vary',
  claim:
    'With three replicas and R = W = 1, a read right after a write cannot miss that write as long as the slowest message takes less than three times as long as the fastest. The more the delays vary, the more reads are stale.',
  source: { ...pbsPaper, where: 'the model in §5.1' },
  provenance:
    'The paper gives no numbers for these delays. We sampled its model 400,000 times for each range, with a short program that shares no code with the simulator.',
  isDerived: true,
  assumptions: [...pbsAssumptions, 'Delays are uniformly distributed over the range.'],
  tolerance: 'Three standard errors for our 3,000 reads. The tolerance is zero where stale reads are impossible.',
  scenario: pbsScenario,
  axis: { title: 'Message delay', unit: 'ms' },
  seeds: 30,
  series: { consistent: consistentReadsSeries },
  points: [point(5, 15, 100, 0), point(5, 20, 99.8, 0.25), point(5, 50, 94.9, 1.2), point(1, 100, 88.6, 1.7)],
}
