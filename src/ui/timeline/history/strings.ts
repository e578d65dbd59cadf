import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('history', {
  call: '{client}: {call}',
  writeCall: '{client}: write {call}',
  acknowledged: 'acknowledged',
  failed: 'failed with no effect',
  noResponse: 'no response',
})
