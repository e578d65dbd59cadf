import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('lesson', {
  right: 'Correct: “{answer}”.',
  wrong: 'Incorrect. The correct answer is “{answer}”.',
  youSaidRight: 'You answered “{answer}”, which is correct.',
  youSaid: 'You answered “{answer}”.',
  calloutAnswer: 'You chose: {answer}',

  attempt: 'your attempt',
  solution: 'sample solution',
  noFaults: 'You may not add faults.',
  onlyMoved: 'You may change the timing of existing faults, but you may not add new ones.',
  reached: '✓ Goal reached!',

  narrationFading: 'Full in a chapter’s first scenario, shorter in later ones',
  narrationFull: 'Full',
  narrationHalf: 'Only questions and their results',
  narrationNone: 'Off',
})
