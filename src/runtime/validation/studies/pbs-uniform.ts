import type { PaperReproductionStudy, StudySweepPoint } from '../study-types.ts'
import { pbsAssumptions, consistentReadsSeries, pbsPaper, pbsScenario } from './setups/bounded-staleness.ts'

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

export const study: PaperReproductionStudy = {
  title: 'Stale reads need delays that differ',
  claim:
    'With three replicas and R = W = 1, a read right after a write cannot miss it while the slowest message takes less than three times as long as the fastest. The more delays differ, the more reads miss it.',
  source: { ...pbsPaper, where: 'the model of §5.1' },
  provenance:
    'The paper prints no numbers for such delays. We followed its recipe 400,000 times for each range, in a few lines that share nothing with the simulator.',
  isDerived: true,
  assumptions: [...pbsAssumptions, 'All delays within the range are equally likely.'],
  tolerance: 'Three standard errors of our 3,000 reads; none where no read can miss.',
  scenario: pbsScenario,
  axis: { title: 'Delay of a message', unit: 'ms' },
  seeds: 30,
  series: { consistent: consistentReadsSeries },
  points: [point(5, 15, 100, 0), point(5, 20, 99.8, 0.25), point(5, 50, 94.9, 1.2), point(1, 100, 88.6, 1.7)],
}
