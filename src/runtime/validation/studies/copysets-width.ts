import {
  copysetsAssumptions,
  createPowerOutageScenario,
  copysetsPaper,
  copysetsDataLossSeries,
} from './setups/copysets.ts'
import type { PaperReproductionStudy, StudySweepPoint } from '../study-types.ts'

const point = (scatterWidth: number, value: number, tolerance: number): StudySweepPoint => ({
  label: String(scatterWidth),
  x: scatterWidth,
  patch: { knobs: { scatterWidth } },
  published: { loss: { value, tolerance } },
})

export const study: PaperReproductionStudy = {
  title: 'Scatter width against the chance of a loss',
  claim:
    'A power outage kills 1 % of 5,000 machines. With Copyset Replication, the chance that data is lost grows about in proportion to the scatter width: from 0.15 % at a width of 2.',
  source: { ...copysetsPaper, where: '§4.1, Figure 3' },
  provenance: 'The text of the paper for the widths 2 and 10; the others are read off the marks in Figure 3.',
  assumptions: copysetsAssumptions,
  tolerance: 'Three standard errors of a share among 20,000 outages, and 0.3 points for what is read off the figure.',
  scenario: createPowerOutageScenario('copysets-width'),
  axis: { title: 'Scatter width', unit: 'machines' },
  seeds: 20,
  series: copysetsDataLossSeries,
  points: [
    point(2, 0.15, 0.09),
    point(10, 0.78, 0.19),
    point(52, 4.1, 0.72),
    point(102, 7.7, 0.87),
    point(202, 14.7, 1.05),
  ],
}
