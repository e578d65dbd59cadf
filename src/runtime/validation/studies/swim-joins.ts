import { createSwimScenario, swimPaper } from './setups/swim.ts'
import type { PaperReproductionStudy } from '../study-types.ts'

export const study: PaperReproductionStudy = {
  title: 'Joining SWIM while messages are lost',
  claim:
    '17 members join one after the other while 10 % of all messages are lost. With suspicion the group settles at 12 members, without it at 4.',
  source: { ...swimPaper, where: '§5.3, Figure 4' },
  provenance: 'The text of the paper, §5.3; the times of the joins are read off Figure 4.',
  assumptions: [
    'One member begins, and another joins every 5 s. It speaks to the first and is told the list of members. The run ends after 175 s, as the figure does.',
    'A death is final, as in the paper, and nothing is believed of whoever is out. The paper does not say by whose list it counts: here it is the average of all, which those that are out pull down.',
  ],
  tolerance:
    'The paper shows one run of each kind, and does not say how much runs differ. Three members is our guess, so a match here says little more than that suspicion keeps the group much larger.',
  scenario: createSwimScenario('swim-joins', 'How large does the group become?', {
    knobs: { listOnJoin: true, deathIsFinal: true },
    nodes: 1,
    network: { delayMs: [1, 1], lossPct: 10 },
    endMs: 175_000,
    script: Array.from({ length: 16 }, (_, i) => ({ atMs: 5000 * (i + 1), do: 'add', node: `n${i + 2}` })),
  }),
  axis: { title: 'A member that does not answer' },
  seeds: 40,
  series: {
    size: { title: 'Size of the group at the end', unit: 'members', measure: 'groupSize', statistic: 'mean' },
  },
  points: [
    {
      label: 'Is dead at once',
      x: 1,
      patch: { rulesOff: ['suspect-first'] },
      published: { size: { value: 4, tolerance: 3 } },
    },
    { label: 'Is suspected first', x: 2, patch: {}, published: { size: { value: 12, tolerance: 3 } } },
  ],
}
