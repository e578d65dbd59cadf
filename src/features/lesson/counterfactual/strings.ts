import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('changed', {
  counterfactualPrompt: 'And without that?',
  guess: 'Say what you think',
  skipQuestion: 'Just show me',
  authoredSubtitle: 'In the story, without that act',
  guessedRight: 'The story asked “{ask}” You were right: “{answer}”.',
  guessedWrong: 'The story asked “{ask}” You were wrong. The right answer is “{answer}”.',
  whatWillHappen: 'What will happen?',
  yourRun: 'In your run, until it ends',
  allHold: 'Every promise is kept',
  violates: 'This breaks: {promise}',
  yourPrediction: 'You say: “{answer}”.',
  predictionCorrect: 'You said “{answer}”, and you were right.',
  predictionWrong: 'You said “{answer}”. It turned out otherwise.',
  predictionUndecided: 'You said “{answer}”. That was still undecided when the run ended.',
  undo: 'Undo',
  undoKey: 'U',
  backToAuthored: 'Back to the story',
  whichRun: 'Which run is shown',
  authoredRun: 'Story',
  editedRun: 'Yours',
  sharedRun: 'As sent',
  fix: 'The fix',
  allRuns: 'All runs',

  alsoInAuthored: 'It is so in the story, too.',
})
