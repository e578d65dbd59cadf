import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('menu', {
  back: 'Back',
  targetGone: 'It is not there any more.',
  faults: 'Faults',
  partition: 'Partition: tick side 1',
  sideA: 'Side 1',
  apply: 'Apply',
  heal: 'Heal the network',
  healAll: 'Heal everything, restart everyone',
  oneNode: 'One node',
  node: 'Node',
  oneLink: 'One link',
  from: 'From',
  to: 'To',
  sameEndsError: 'A link needs two ends.',
})
