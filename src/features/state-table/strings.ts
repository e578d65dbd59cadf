import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('stateTable', {
  region: 'State table',
  down: 'crashed',
  paused: 'paused',
  messagesSent: 'Messages sent',
  soFar: 'so far',
  total: 'Total',
  countsHidden: 'The message counts are hidden while a node’s state is hidden.',
  empty: 'No state to show yet.',
})

export const messageCardStrings = defineStrings('messageCard', {
  card: 'Message',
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
  close: 'Close the message',
})
