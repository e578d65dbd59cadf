import { createSwimScenario, swimPaper, SWIM_PERIOD_MS } from './setups/swim.ts'
import type { PaperReproductionStudy, StudySweepPoint } from '../study-types.ts'

const point = (x: number, members: number, inStep: boolean): StudySweepPoint => ({
  label: `${members}, ${inStep ? 'in step' : 'apart'}`,
  x,
  patch: { nodes: members, knobs: { inStep } },
  published: { first: { value: inStep ? 1.582 : 2, tolerance: 0.25 } },
})

export const study: PaperReproductionStudy = {
  title: 'How soon SWIM notices a crash',
  claim:
    'Some member notices a crash after e / (e − 1) periods on average, about 1.58, however large the group. The formula assumes that all members start their periods together.',
  source: { ...swimPaper, where: '§3.1, Figure 3(a)' },
  provenance: 'The formula in §3.1 of the paper, and the line that Figure 3(a) draws for it.',
  isDerived: true,
  assumptions: [
    'In step, all members begin their periods together, and the crash comes just before one. Apart, each has a moment of its own, as on real machines.',
    'The expected value for “apart” is our own, not the paper’s. The first probe of the crashed member is sent about one period after the crash and times out one period later, which gives 2 periods.',
    'Members probe in rounds (§4.3), which the paper says keeps the average. A crash is noticed when a period ends without an answer.',
  ],
  tolerance:
    'Three standard errors of 250 runs are 0.18 periods. The formula is the limit for large groups: for 16 members that probe in rounds, 0.07 less is to be expected.',
  scenario: createSwimScenario('swim-detection', 'When does the first member notice the crash?', {
    endMs: 12 * SWIM_PERIOD_MS,
    script: [{ atMs: SWIM_PERIOD_MS - 1, do: 'crash', node: 'n2' }],
  }),
  axis: { title: 'Members, and how they keep time' },
  seeds: 250,
  series: {
    first: {
      title: 'Time until the first member notices',
      unit: 'periods',
      measure: 'crashDetectedMs',
      statistic: 'mean',
      scale: 1 / SWIM_PERIOD_MS,
    },
  },
  points: [point(1, 16, true), point(2, 40, true), point(3, 16, false), point(4, 40, false)],
}
