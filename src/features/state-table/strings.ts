import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('stateTable', {
  down: 'crashed',
  paused: 'paused',
})

export const messageCardStrings = defineStrings('messageCard', {
  route: '{from} to {to}, {status}',
  inFlight: 'in flight',
  onCutLink: 'in flight on a cut link',
  held: 'held',
  waiting: 'arrived but not handled yet',
  delivered: 'delivered',
  sent: 'sent',
  blocked: 'lost on a cut link',
  lost: 'lost',
  dropped: 'dropped',
  refused: 'lost because the receiver was down',
  hold: 'Hold',
  release: 'Release',
  deliver: 'Deliver',
  drop: 'Drop',
})
