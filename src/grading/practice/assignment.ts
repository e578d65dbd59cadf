import * as v from 'valibot'
import { questionCatalog } from '../../practice/questions/catalog.ts'

/** Questions that each student answers in the browser. The student's id selects the questions. */
export interface PracticeAssignment {
  readonly kind: 'practice'
  readonly title: string
  /** The id that students must enter, such as "Email address". It does not change the questions. */
  readonly studentIdLabel: string
  /** The versions are pinned, so that an update of Faultline does not change the questions. */
  readonly types: readonly { readonly id: string; readonly version: number }[]
  readonly questionsPerType: number
}

export const practiceLimits = { questions: 60, textChars: 100 } as const

export const countPracticeQuestions = (assignment: Pick<PracticeAssignment, 'types' | 'questionsPerType'>): number =>
  assignment.types.length * assignment.questionsPerType

const expectedText = `It must be a text with 1 to ${practiceLimits.textChars} characters.`
const text = v.pipe(
  v.string(expectedText),
  v.regex(/\S/, expectedText),
  v.maxLength(practiceLimits.textChars, expectedText),
)
const expectedCount = 'It must be a whole number of at least 1.'
const expectedTypes = 'It must list at least one question type, and each type only once.'
const count = v.pipe(v.number(expectedCount), v.safeInteger(expectedCount), v.minValue(1, expectedCount))
const typeIds = questionCatalog.map(({ id }) => id)
const type = v.strictObject(
  { id: v.picklist(typeIds, `It must be one of these question types: ${typeIds.join(', ')}.`), version: count },
  'The fields must be: id, version.',
)

export const practiceAssignmentSchema = v.pipe(
  v.strictObject(
    {
      title: text,
      studentIdLabel: text,
      types: v.pipe(
        v.array(type, expectedTypes),
        v.check((types) => types.length > 0 && new Set(types.map(({ id }) => id)).size === types.length, expectedTypes),
      ),
      questionsPerType: count,
    },
    'The fields must be: title, studentIdLabel, types, questionsPerType.',
  ),
  v.forward(
    v.check(
      (fields) => countPracticeQuestions(fields) <= practiceLimits.questions,
      `An assignment can have at most ${practiceLimits.questions} questions.`,
    ),
    ['questionsPerType'],
  ),
  v.transform((fields): PracticeAssignment => ({ kind: 'practice', ...fields })),
)
