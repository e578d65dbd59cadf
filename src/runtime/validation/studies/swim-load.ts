import { createSwimScenario, swimPaper } from './setups/swim.ts'
import type { PaperReproductionStudy, StudySweepPoint } from '../study-types.ts'

const point = (members: number): StudySweepPoint => ({
  label: String(members),
  x: members,
  patch: { nodes: members },
  published: { load: { value: 2, tolerance: 0.15 } },
})

export const study: PaperReproductionStudy = {
  title: 'What SWIM costs a member',
  claim:
    'A member gets about two messages in a period, however large the group: on average one probe, and the answer to its own.',
  source: { ...swimPaper, where: '§5.1, Figure 2' },
  provenance: 'The text of the paper, §5.1: “around 2.0” for up to 55 members, over 40 periods.',
  assumptions: [
    'No message is lost or late, so nobody is asked to help. On the paper’s real network a few may have been.',
  ],
  tolerance: 'The paper’s own points lie up to about 0.15 above its 2.0.',
  scenario: createSwimScenario('swim-load', 'How many messages does a member get?', {}),
  axis: { title: 'Members', unit: '' },
  seeds: 3,
  series: {
    load: {
      title: 'Messages that a member gets in a period',
      unit: '',
      measure: 'messagesPerPeriod',
      statistic: 'mean',
    },
  },
  points: [8, 16, 28, 40, 55].map(point),
}
