import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('welcome', {
  predictedKept: 'Like Ana, you assumed that an OK meant the data was safe.',
  predictedLost: 'Your prediction was right.',
})
