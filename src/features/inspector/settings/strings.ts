import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('knobs-panel', {
  hintAtStart: 'At the beginning a change is part of the scenario.',
  hintAfterStart: 'A change now is one more line of the script. At the beginning it would be part of the scenario.',
})
