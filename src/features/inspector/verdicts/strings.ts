import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('verdicts', {
  verdicts: 'Verdicts',
  violatedAt: 'broken at {time}',
  andMore: 'and {count} more',
  holdSoFar: { one: '{count} holds so far', other: '{count} hold so far' },
  undecided: '{count} undecided',
})
