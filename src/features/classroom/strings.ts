import { defineStrings } from '../../lib/i18n.ts'

export const strings = defineStrings('room', {
  results: 'What the hall answered',
  correctCount: '{right} of {count} had it.',
  votes: { one: '{count} vote', other: '{count} votes' },
  correctAnswer: 'The right answer:',
  yourAnswer: 'your answer',
  previousResult: '{share} % on {day}',
  dropped: {
    one: 'One message was dropped: it was damaged, forged or one too many.',
    other: '{count} messages were dropped: they were damaged, forged or too many.',
  },
})
