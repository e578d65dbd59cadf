import { isRecallType } from '#practice/questions/catalog.ts'
import type { LoadedQuestionType } from '#practice/questions/question-registry.ts'
import { generateAssignedQuestions, type PosedQuestion } from './question-sheets.ts'

/**
 * Returns the questions of a topic's Practice step: each recall question, and then a short question and one of exam
 * size for each generated type. The same name always gives the same questions.
 */
export const generateTopicSet = (types: readonly LoadedQuestionType[], name: string): PosedQuestion[] =>
  types.flatMap((loaded) =>
    (isRecallType(loaded.entry.id) ? (['short'] as const) : (['short', 'exam'] as const)).flatMap((size) => [
      ...generateAssignedQuestions({ name, secret: size, types: [loaded], questionsPerType: 1, size, students: [''] }),
    ]),
  )
