import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('practice', {
  unknownVersion:
    'This link needs version {version} of these questions, which this copy of Faultline does not have. Check the link, or reload to update Faultline.',
  correct: 'Correct',
  partlyCorrect: 'Partly correct',
  wrong: 'Not quite',

  chooseOne: '{label} (mark one):',
  chooseAll: '{label} (mark all that apply):',
  options: 'Choose from: {options}',
})
