import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('history', {
  chartLabel: 'History: what each client asked, and when it was answered',

  call: '{client}: {call}',
  writeCall: '{client}: write {call}',
  waiting: 'waiting',
  answered: 'answered',
  acknowledged: 'acknowledged',
  failed: 'failed, no effect',
  noResponse: 'no answer',
  linearizationOrder: 'number {n} in the order',
  inNoOrder: 'not in any order',
  part: 'part of the contradiction',
  inViolation: 'a promise about it is broken',
})
