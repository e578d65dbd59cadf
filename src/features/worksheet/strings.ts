import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('worksheet', {
  solving: 'Solving…',
  cancelled: 'You cancelled the search.',
  failed: 'The solver stopped because of an error.',

  close: 'Close',
})
