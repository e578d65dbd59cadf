import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('literature', {
  citation: '{author}, {year}',
  someDiffer: {
    one: '{count} of {all} numbers does not match',
    other: '{count} of {all} numbers do not match',
  },
  someNotReproducible: '{count} of {all} numbers cannot be reproduced from the paper’s description',
})
