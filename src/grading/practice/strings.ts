import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('practiceGrading', {
  expectedCount: 'It must be a whole number of at least 1.',
  expectedTypes: 'It must list at least one question type, and each type only once.',

  otherAssignment: 'The answers are for another assignment, “{title}”.',
  otherQuestions: 'The answers are for an assignment that is also named “{title}”, but has other questions.',
  partlyCorrect: 'Partly correct.',
  wrong: 'Incorrect.',
})
