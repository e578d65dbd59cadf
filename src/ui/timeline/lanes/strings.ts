import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('lanes', {
  without: 'without that: {what}',
  unmoved: 'before your change: {what}',
  leader: 'leader',
  holder: 'holder',
  candidate: 'candidate',
  byzantine: 'Byzantine',
  paused: 'paused',
  down: 'crashed',
})
