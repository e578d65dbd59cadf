import { getListAnswer, getSingleValueAnswer, toggleAnswerOption } from '#practice/questions/answers.ts'
import type { AnswerField, QuestionAnswer } from '#practice/questions/question-type.ts'
import { Prose } from '#visualizer/base/ui/components/Prose.tsx'

interface AnswerControlProps {
  readonly field: AnswerField
  readonly answer: QuestionAnswer
  /** Absent once the answer is checked. */
  readonly onChange: ((answer: QuestionAnswer) => void) | undefined
}

/** A bare text field or menu, which fits into a figure. */
export function AnswerInput({ field, answer, onChange }: AnswerControlProps) {
  const props = {
    name: field.id,
    'aria-label': field.label,
    value: getSingleValueAnswer(answer, field.id),
    onChange: ({ target }: { target: { value: string } }) => onChange?.({ ...answer, [field.id]: target.value }),
  }
  if ('options' in field)
    return (
      <select {...props} disabled={!onChange}>
        {[{ value: '', label: '' }, ...field.options].map(({ value, label }) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    )
  // A phone's number pad may have no minus sign.
  const inputMode = field.canBeNegative ? 'text' : 'numeric'
  return <input {...props} readOnly={!onChange} inputMode={inputMode} autoComplete="off" maxLength={24} />
}

/** The labelled control of a field that the figure does not contain. With the `right` answer, it marks the options of a choice. */
export function AnswerControl({
  field,
  answer,
  onChange,
  right,
}: AnswerControlProps & { right: QuestionAnswer | undefined }) {
  if (!('options' in field))
    return (
      <label className="answer-text">
        {field.label}
        <AnswerInput {...{ field, answer, onChange }} />
      </label>
    )
  const isChoice = field.type === 'choice'
  const chosen = isChoice ? [getSingleValueAnswer(answer, field.id)] : getListAnswer(answer, field.id)
  return (
    <fieldset disabled={!onChange} className="answer-options" data-sentences={field.hasSentences}>
      <legend className={field.hasSentences && !field.label.endsWith('?') ? 'sr-only' : ''}>
        <Prose text={field.label} />
      </legend>
      {field.options.map((option) => {
        const label = option.label
        const position = chosen.indexOf(option.value) + 1
        const isRight = right?.[field.id] === option.value
        const verdict = right && isChoice && (isRight || position > 0) ? (isRight ? 'right' : 'wrong') : undefined
        return (
          <label key={option.value} className="site-chip" data-verdict={verdict}>
            <input
              type={isChoice ? 'radio' : 'checkbox'}
              name={field.id}
              value={option.value}
              checked={position > 0}
              onChange={() =>
                onChange?.(
                  isChoice
                    ? { ...answer, [field.id]: option.value }
                    : toggleAnswerOption(answer, field.id, option.value),
                )
              }
            />
            <Prose text={field.type === 'sequence' && position > 0 ? `${position}. ${label}` : label} />
            {verdict && <b className="ms-auto text-13">{verdict}</b>}
          </label>
        )
      })}
    </fieldset>
  )
}
