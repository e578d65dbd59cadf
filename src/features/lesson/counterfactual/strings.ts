import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('changed', {
  counterfactualPrompt: 'What would happen without that?',
  guess: 'Make a prediction',
  skipQuestion: 'Just show me',
  authoredSubtitle: 'In the original run, without your change',
  guessedRight: 'The question was “{ask}” Your answer “{answer}” is correct.',
  guessedWrong: 'The question was “{ask}” Your answer was wrong. The correct answer is “{answer}”.',
  whatWillHappen: 'What will happen?',
  yourRun: 'By the end of your run',
  allHold: 'All guarantees hold',
  violates: 'Violated: {guarantee}',
  yourPrediction: 'Your prediction: “{answer}”.',
  predictionCorrect: 'You predicted “{answer}”, and you were right.',
  predictionWrong: 'You predicted “{answer}”, but the outcome was different.',
  predictionUndecided: 'You predicted “{answer}”. The outcome was still undecided when the run ended.',
  undo: 'Undo',
  undoKey: 'U',
  backToAuthored: 'Reset',
  whichRun: 'Run to show',
  authoredRun: 'Original',
  editedRun: 'Your run',
  sharedRun: 'Shared run',
  fix: 'With the fix',
  allRuns: 'All runs',

  alsoInAuthored: 'This also happens in the original run.',
})
