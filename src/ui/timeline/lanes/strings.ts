import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('lanes', {
  partition: 'partition',
  cut: 'link cut',
  healed: 'healed',
  clients: { one: '{count} client', other: '{count} clients' },
  servers: { one: '{count} server', other: '{count} servers' },
  others: { one: '{count} other', other: '{count} others' },

  without: 'without that: {what}',
  hiddenRole: '?',
  unmoved: 'before your change: {what}',
  leader: 'leader',
  holder: 'holder',
  candidate: 'candidate',
  byzantine: 'Byzantine',
  paused: 'paused',
  down: 'crashed',
})
