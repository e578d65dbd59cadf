import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('live', {
  violated: 'Broken: {promise}. {why}',
  noLongerBroken: 'No longer broken: {promise}.',
  notYetBroken: 'Not broken yet: {promise}.',
  roleChanged: '{node}: {label}',
  ended: 'The run has ended.',
  position: '{time}. {caption}',
  captionWithHeading: '{over}: {text}',
  positionAfterEvent: '{time}. Before that: {caption}',
})
