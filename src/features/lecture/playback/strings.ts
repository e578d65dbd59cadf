import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('going', {
  position: '{number} of {count}',
  positionAndExercise: '{number} of {count} · exercise: {exercise}',
})
