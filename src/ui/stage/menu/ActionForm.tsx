import { useId, useState } from 'react'
import { Button } from '../../components/Button.tsx'
import { Checkbox } from '../../components/Select.tsx'
import { CheckboxGroup } from '../../components/CheckboxGroup.tsx'
import { answerTo, choicesLeft, type Answer, type Answers, type FieldSpec } from '../input/actions/action.ts'
import { strings } from './strings.ts'

interface ActionFormProps {
  readonly title: string
  readonly fields: readonly FieldSpec[]
  readonly onDone: (answers: Answers) => void
  readonly onCancel: () => void
}

/** Asks for what an act still needs; every field comes filled in, so that Enter is enough. */
export function ActionForm({ title, fields, onDone, onCancel }: ActionFormProps) {
  const [answers, setAnswers] = useState<Answers>(() =>
    Object.fromEntries(fields.map((field) => [field.name, field.value])),
  )
  return (
    <form
      aria-label={title}
      className="flex w-72 max-w-full flex-col gap-3 px-4 pb-2"
      onSubmit={(event) => {
        event.preventDefault()
        onDone(answers)
      }}
    >
      {fields.map((field) => (
        <Field
          key={field.name}
          field={field}
          answers={answers}
          onAnswer={(answer) => setAnswers({ ...answers, [field.name]: answer })}
        />
      ))}
      <div className="flex flex-wrap justify-end gap-2">
        <Button onClick={onCancel}>{strings.back()}</Button>
        <Button type="submit" variant="filled">
          {title.replace(/…$/, '')}
        </Button>
      </div>
    </form>
  )
}

interface FieldProps {
  readonly field: FieldSpec
  readonly answers: Answers
  readonly onAnswer: (answer: Answer) => void
}

function Field({ field, answers, onAnswer }: FieldProps) {
  const id = useId()
  const answer = answerTo(field, answers)
  const box = 'min-h-11 w-full rounded-cell border-[1.5px] border-border bg-bg px-3'
  if (field.kind === 'toggle') {
    return (
      <Checkbox checked={answer === true} onChange={onAnswer}>
        {field.label}
      </Checkbox>
    )
  }
  if (field.kind === 'several') {
    return (
      <CheckboxGroup
        label={field.label}
        options={field.choices}
        selected={Array.isArray(answer) ? answer : field.value}
        onChange={onAnswer}
      />
    )
  }
  return (
    <div>
      <label htmlFor={id} className="text-14">
        {field.label}
        {field.unit && <span className="text-muted"> ({field.unit})</span>}
      </label>
      {field.kind === 'choice' ? (
        <select id={id} className={box} value={String(answer)} onChange={(event) => onAnswer(event.target.value)}>
          {choicesLeft(field, answers).map(({ value, label }) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      ) : (
        <input
          id={id}
          className={`${box} font-mono`}
          value={String(answer)}
          inputMode={field.kind === 'number' ? 'decimal' : 'text'}
          onChange={(event) => onAnswer(event.target.value)}
          autoComplete="off"
          required={field.kind === 'number'}
          {...(field.kind === 'number' && { type: 'number', step: 'any', min: field.min, max: field.max })}
        />
      )}
    </div>
  )
}
