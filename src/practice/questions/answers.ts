import type { FigureGesture } from '#practice/figure/figure.ts'
import type { AnswerField, QuestionAnswer, QuestionFeedback, QuestionType } from './question-type.ts'
import { describeExpectedNotation, readTypedNumbers } from './typed-numbers.ts'

/** Returns the value of a `number`, `vector` or `choice` field, or an empty string. */
export function getSingleValueAnswer(answer: QuestionAnswer, field: string): string {
  const value = answer[field]
  return typeof value === 'string' ? value : ''
}

/** Returns the value of a `set` or `sequence` field, or an empty list. */
export function getListAnswer(answer: QuestionAnswer, field: string): readonly string[] {
  const value = answer[field]
  return typeof value === 'object' ? value : []
}

/** Returns the numbers in a `number` or `vector` field, or `undefined` if it is empty or cannot be read. */
export const getNumbersAnswer = (answer: QuestionAnswer, field: AnswerField): readonly number[] | undefined =>
  readTypedNumbers(field, getSingleValueAnswer(answer, field.id))

/** Asks the student to correct the first typed field that cannot be read. Such an answer must not be graded. */
export function describeUnreadableField(fields: readonly AnswerField[], answer: QuestionAnswer): string | undefined {
  const getText = ({ id }: AnswerField) => getSingleValueAnswer(answer, id).trim()
  const field = fields.find((one) => !('options' in one) && getText(one) !== '' && !getNumbersAnswer(answer, one))
  return field && `${field.label}: “${getText(field)}” cannot be read. ${describeExpectedNotation(field)}`
}

/** Adds an option to a `set` field, or removes it. */
export function toggleAnswerOption(answer: QuestionAnswer, field: string, option: string): QuestionAnswer {
  const chosen = getListAnswer(answer, field)
  return {
    ...answer,
    [field]: chosen.includes(option) ? chosen.filter((other) => other !== option) : [...chosen, option],
  }
}

/** Returns a gesture handler that toggles an option. The option is the last word of its target's id. */
export const createAnswerToggleHandler =
  (field: string) =>
  (_: unknown, answer: QuestionAnswer, { type, target }: FigureGesture): QuestionAnswer =>
    type === 'tap' ? toggleAnswerOption(answer, field, target.split(' ').at(-1) ?? '') : answer

/** Compares one field of two answers. Numbers are compared by value, and sets without their order. */
export function isSameFieldValue(field: AnswerField, a: QuestionAnswer, b: QuestionAnswer): boolean {
  const { id, type } = field
  const [first, second] = [a, b].map((answer) => {
    if (type === 'choice') return getSingleValueAnswer(answer, id)
    if (type === 'set') return JSON.stringify(getListAnswer(answer, id).toSorted())
    if (type === 'sequence') return JSON.stringify(getListAnswer(answer, id))
    return getNumbersAnswer(answer, field)?.join()
  })
  return first === second
}

export const isSameAnswer = <Given>(
  type: QuestionType<Given>,
  given: Given,
  a: QuestionAnswer,
  b: QuestionAnswer,
): boolean => type.getFields(given).every((field) => isSameFieldValue(field, a, b))

/**
 * Grades an answer as right or wrong. A wrong answer gets the diagnosis of the first misconception that gives the same
 * answer, by its id in `diagnoses`. Every answer gets the `explanation`.
 */
export function gradeAllOrNothing<Given>(
  type: QuestionType<Given>,
  given: Given,
  answer: QuestionAnswer,
  diagnoses: Readonly<Record<string, string>>,
  explanation: readonly string[],
): QuestionFeedback {
  const matches = (other: QuestionAnswer) => isSameAnswer(type, given, answer, other)
  if ([type.getKey(given), ...(type.getOtherKeys?.(given) ?? [])].some(matches))
    return { score: 1, misconceptions: [], notes: explanation }
  const misconceptions = Object.entries(type.misconceptions)
    .filter(([, misconception]) => matches(misconception.answer(given)))
    .slice(0, 1)
    .map(([id]) => id)
  return { score: 0, misconceptions, notes: [...misconceptions.flatMap((id) => diagnoses[id] ?? []), ...explanation] }
}
