import type { WrittenQuestion } from '#practice/written/definition.ts'
import { getListAnswer, getSingleValueAnswer } from './answers.ts'
import type { QuestionAnswer, QuestionType } from './question-type.ts'

/** Returns true if the student has typed an answer, or says that it is on paper. */
export const hasWrittenAnswer = (answer: QuestionAnswer): boolean =>
  getSingleValueAnswer(answer, 'text').trim() !== '' || answer['onPaper'] === 'yes'

/** Turns a written question into a type. Its only field has the marking points that the student ticks. */
export function createWrittenQuestionType(written: WrittenQuestion): QuestionType<null> {
  const options = written.points.map((label, at) => ({ value: String(at), label }))
  return {
    written,
    traps: ['written'],
    misconceptions: {},
    generate: () => null,
    getPrompt: () => ({ situation: '', question: written.question, instruction: '' }),
    getFields: () => [{ id: 'points', label: 'Marking points', type: 'set', hasSentences: true, options }],
    getKey: () => ({ points: options.map(({ value }) => value) }),
    grade(_, answer) {
      const ticked = options.filter(({ value }) => getListAnswer(answer, 'points').includes(value))
      return { score: ticked.length / options.length, misconceptions: [], notes: [] }
    },
    draw: () => ({ width: 0, height: 0, shapes: [] }),
  }
}
