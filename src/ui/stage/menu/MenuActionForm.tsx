import { useId, useState } from 'react'
import { Button } from '#ui/components/Button.tsx'
import { Checkbox } from '#ui/components/Select.tsx'
import { CheckboxGroup } from '#ui/components/CheckboxGroup.tsx'
import {
  getFormFieldValue,
  getFormFieldChoices,
  type FormValue,
  type FormValues,
  type FormFieldSpec,
} from '../input/actions/menu-action.ts'

interface ActionFormProps {
  readonly title: string
  readonly fields: readonly FormFieldSpec[]
  /** Replaces the defaults of these fields. */
  readonly initial?: FormValues | undefined
  readonly onSubmit: (values: FormValues) => void
  readonly onCancel: () => void
}

/** A form for the parameters of a menu action. With its defaults, Enter alone submits it. */
export function MenuActionForm({ title, fields, initial, onSubmit, onCancel }: ActionFormProps) {
  const [values, setValues] = useState<FormValues>(() =>
    Object.fromEntries(fields.map((field) => [field.name, initial?.[field.name] ?? field.value])),
  )
  return (
    <form
      aria-label={title}
      className="flex w-72 max-w-full flex-col gap-3 px-4 pb-2"
      onSubmit={(event) => {
        event.preventDefault()
        onSubmit(values)
      }}
    >
      {fields.map((field) => (
        <Field
          key={field.name}
          field={field}
          values={values}
          onChange={(value) => setValues({ ...values, [field.name]: value })}
        />
      ))}
      <div className="flex flex-wrap justify-end gap-2">
        <Button onClick={onCancel}>Back</Button>
        <Button type="submit" variant="filled">
          {title.replace(/…$/, '')}
        </Button>
      </div>
    </form>
  )
}

interface FieldProps {
  readonly field: FormFieldSpec
  readonly values: FormValues
  readonly onChange: (value: FormValue) => void
}

function Field({ field, values, onChange }: FieldProps) {
  const id = useId()
  const current = getFormFieldValue(field, values)
  const onInput = ({ target }: { target: { value: string } }) => onChange(target.value)
  const inputClass = 'min-h-11 w-full rounded-cell border-[1.5px] border-border bg-bg px-3'
  if (field.kind === 'toggle') {
    return (
      <Checkbox checked={current === true} onChange={onChange}>
        {field.label}
      </Checkbox>
    )
  }
  if (field.kind === 'multiChoice') {
    return (
      <CheckboxGroup
        label={field.label}
        options={field.choices}
        selected={Array.isArray(current) ? current : field.value}
        onChange={onChange}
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
        <select id={id} className={inputClass} value={String(current)} onChange={onInput}>
          {getFormFieldChoices(field, values).map(({ value, label }) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      ) : (
        <input
          id={id}
          className={`${inputClass} font-mono`}
          value={String(current)}
          inputMode={field.kind === 'number' ? 'decimal' : 'text'}
          onChange={onInput}
          autoComplete="off"
          required={field.kind === 'number'}
          {...(field.kind === 'number' && { type: 'number', step: 'any', min: field.min, max: field.max })}
        />
      )}
    </div>
  )
}
