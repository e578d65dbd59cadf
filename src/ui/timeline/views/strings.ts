import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('timeViews', {
  lanes: 'Roles',
  calls: 'History',
  messages: 'Space-time',
  charts: 'Charts',
})
