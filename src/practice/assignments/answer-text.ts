import { getListAnswer, getSingleValueAnswer } from '#practice/questions/answers.ts'
import type { AnswerField, QuestionAnswer, QuestionType } from '#practice/questions/question-type.ts'

/** Returns a field's value as a list. The options of a set are in the field's order. */
export function getAnswerFieldValues(field: AnswerField, answer: QuestionAnswer): readonly string[] {
  const list = getListAnswer(answer, field.id)
  if (field.type === 'sequence') return list
  if (field.type === 'set') return field.options.map(({ value }) => value).filter((value) => list.includes(value))
  return [getSingleValueAnswer(answer, field.id)].filter((text) => text !== '')
}

/** Returns the text that goes before a field's value. A question gets no colon. */
export const formatFieldLabel = (label: string, hint?: string): string =>
  `${label}${hint ? ` (${hint})` : ''}${label.endsWith('?') ? '' : ':'}`

/** Writes an answer in words, such as "Action: Abort; Participants: A, C". */
export const formatQuestionAnswer = (fields: readonly AnswerField[], answer: QuestionAnswer): string =>
  fields
    .map((field) => {
      const labels = getAnswerFieldValues(field, answer).map(
        (value) => ('options' in field && field.options.find((option) => option.value === value)?.label) || value,
      )
      const text = labels.join(field.type === 'sequence' ? ' → ' : ', ') || 'none'
      return field.hasSentences ? text : `${formatFieldLabel(field.label)} ${text}`
    })
    .join('; ')

export function describeRightAnswer(type: QuestionType, given: unknown): string {
  const text = formatQuestionAnswer(type.getFields(given), type.getKey(given))
  return `Right answer: ${text.replace(/\.?$/, '.')}`
}

export const getAllCorrectAnswers = (type: QuestionType, given: unknown): readonly QuestionAnswer[] => [
  type.getKey(given),
  ...(type.getOtherKeys?.(given) ?? []),
]
