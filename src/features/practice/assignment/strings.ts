import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('practiceAssignment', {
  answered: 'Question {number}, answered',
  unanswered: 'Question {number}, not answered or incomplete',
})
