import { getAnswerFieldValues } from '#practice/assignments/answer-text.ts'
import type { AnswerField, QuestionAnswer, QuestionFeedback, QuestionType } from '#practice/questions/question-type.ts'

/** Returns true if selecting nothing is a possible answer. The student must then choose it, as an empty list. */
export const allowsEmptySelection = (fields: readonly AnswerField[]): boolean =>
  fields.every(({ type }) => type === 'set')

export const isQuestionAnswered = (fields: readonly AnswerField[], answer: QuestionAnswer): boolean =>
  fields.some((field) =>
    allowsEmptySelection(fields) ? field.id in answer : getAnswerFieldValues(field, answer).join('').trim() !== '',
  )

/** Returns true if the question's controls can produce the value of each field. */
export const isWellFormedAnswer = (fields: readonly AnswerField[], answer: QuestionAnswer): boolean =>
  fields.every((field) => {
    const value = answer[field.id]
    if (value === undefined) return true
    if (Array.isArray(value) !== (field.type === 'set' || field.type === 'sequence')) return false
    if (!('options' in field) || value === '') return true
    const items = [value].flat()
    return field.options.filter((option) => items.includes(option.value)).length === items.length
  })

/** Grades an untrusted answer. An unanswered question scores 0, even if selecting nothing would be right. */
export function gradePracticeAnswer(type: QuestionType, given: unknown, answer: QuestionAnswer): QuestionFeedback {
  const fields = type.getFields(given)
  if (!isWellFormedAnswer(fields, answer))
    return { score: 0, misconceptions: [], notes: ['The answer does not fit this question.'] }
  if (!isQuestionAnswered(fields, answer)) return { score: 0, misconceptions: [], notes: ['Not answered.'] }
  return type.grade(given, answer)
}
