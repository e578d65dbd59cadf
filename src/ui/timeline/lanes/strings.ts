import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('lanes', {
  cut: 'cut',
  healed: 'healed',
  clients: { one: '{count} client', other: '{count} clients' },
  servers: { one: '{count} server', other: '{count} servers' },
  others: { one: '{count} other', other: '{count} others' },

  without: 'without that: {what}',
  hiddenRole: '?',
  unmoved: 'before your change: {what}',
  leads: 'leads',
  stands: 'tries to be elected',
  paused: 'paused',
  down: 'down',
})
