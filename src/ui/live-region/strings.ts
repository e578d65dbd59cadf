import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('live', {
  violated: 'Violated: {guarantee}. {why}',
  noLongerBroken: 'No longer violated: {guarantee}.',
  notYetBroken: 'Not violated yet: {guarantee}.',
  roleChanged: '{node}: {label}',
  ended: 'The run has ended.',
  position: '{time}. {caption}',
  captionWithHeading: '{over}: {text}',
  positionAfterEvent: '{time}. Most recent event: {caption}',
})
