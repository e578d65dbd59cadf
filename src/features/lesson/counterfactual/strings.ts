import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('changed', {
  guessedRight: 'The question was “{ask}” Your answer “{answer}” is correct.',
  guessedWrong: 'The question was “{ask}” Your answer was wrong. The correct answer is “{answer}”.',
  predictionCorrect: 'You predicted “{answer}”, and you were right.',
  predictionWrong: 'You predicted “{answer}”, but the outcome was different.',
  editedRun: 'Your run',
  sharedRun: 'Shared run',
  fix: 'With the fix',
})
