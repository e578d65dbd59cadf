import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('live', {
  noLongerBroken: 'No longer violated: {guarantee}.',
  notYetBroken: 'Not violated yet: {guarantee}.',
  ended: 'The run has ended.',
  position: '{time}. {caption}',
  positionAfterEvent: '{time}. Most recent event: {caption}',
})
