import { writeStatusLabels } from '../../lib/write-status.ts'
import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('welcome', {
  welcome: 'Welcome',
  skip: 'Skip',
  read: 'Read',
  readFirst: 'Read first: {title}',
  drawForMe: 'Draw it for me',
  predictKept: { one: 'It stays', other: 'They stay' },
  predictLost: { one: `It is ${writeStatusLabels.lost}`, other: `They are ${writeStatusLabels.lost}` },
  predictedKept: 'You trusted that OK, as she did.',
  predictedLost: 'You saw it coming.',
  showFix: 'How to lose none',
  resume: 'Go on',
  lessons: 'See all lessons',
  breakMore: 'Break something else',
})
