import {
  createEpidemicScenario,
  synchronousCyclesAssumption,
  demersPaper,
  demersDataSourceNote,
  demersTableRow,
  demersTableColumns,
  demersToleranceNote,
} from './setups/demers-epidemics.ts'
import type { PaperReproductionStudy } from '../study-types.ts'

export const study: PaperReproductionStudy = {
  title: 'Rumours that are pulled',
  claim:
    'If each of 1,000 sites asks another for its rumours, far fewer miss one than if rumours are pushed: 3 % with k = 1, and hardly any with k = 2.',
  source: { ...demersPaper, where: '§1.4, Table 3' },
  provenance: demersDataSourceNote,
  assumptions: [
    synchronousCyclesAssumption,
    'A cycle in which nobody asks a site leaves its counter as it is. Traffic counts the updates that are sent, not the questions.',
    'A run lasts 36 cycles. With k = 3 the paper’s residue is one site in 250 runs: the twelve runs here cannot measure that, and are allowed one site between them.',
  ],
  tolerance: demersToleranceNote,
  scenario: createEpidemicScenario('rumours-pull', 36, { exchange: 'pull', losesInterest: 'counter', feedback: true }),
  axis: { title: 'Counter k', unit: '' },
  seeds: 12,
  series: demersTableColumns,
  points: [
    demersTableRow(1, [3.1, 0.71], [2.7, 0.09], [9.97, 1.3], [17.6, 2]),
    demersTableRow(2, [0.058, 0.083], [4.5, 0.09], [10.07, 1.3], [15.4, 2.8]),
    demersTableRow(3, [0.0004, 0.01], [6.1, 0.09], [10.08, 1.3], [14, 1.4]),
  ],
}
