import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('layout', {
  interrupted: 'The program computes too long for that to be done at once. Try it again.',
  overBudget: 'This run is too large to simulate any further. Undo your last change, or open a smaller run.',
  unexpectedError: 'Something went wrong. Try it again, or load the page again.',
  undo: 'Undo',
  dismiss: 'Dismiss',
  dismissNotice: 'Dismiss this notice',
})
