import { writeDurabilityLabels } from '../../lib/write-status.ts'
import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('welcome', {
  welcome: 'Welcome',
  skip: 'Skip',
  read: 'Read',
  readFirst: 'Read first: {title}',
  drawForMe: 'Draw it for me',
  predictKept: { one: 'It stays', other: 'They stay' },
  predictLost: { one: `It is ${writeDurabilityLabels.lost}`, other: `They are ${writeDurabilityLabels.lost}` },
  predictedKept: 'You trusted that OK, as she did.',
  predictedLost: 'You saw it coming.',
  showFix: 'How to lose none',
  resume: 'Go on',
  lessons: 'See all lessons',
  breakMore: 'Break something else',
})
