import { useId, useState } from 'react'
import { KnobRow } from './ProtocolKnobs.tsx'

const inputClass = 'h-11 min-w-0 max-w-full grow rounded-cell border-[1.5px] border-border bg-bg px-3 text-14'
const rowClass = 'flex flex-wrap items-center justify-between gap-x-3 gap-y-1 border-b border-line py-2 text-14'

interface FieldProps {
  readonly label: string
  readonly value: string
  readonly onChange: (value: string) => void
}

interface TextFieldProps extends FieldProps {
  readonly suggestions?: readonly string[]
  readonly placeholder?: string
}

/** A text field that commits on blur or Enter. Rejected text stays in the field, so that the user can fix it. */
export const CommitOnBlurTextField = (props: TextFieldProps) => <TextFieldInput key={props.value} {...props} />

function TextFieldInput({ label, value, onChange, suggestions, ...rest }: TextFieldProps) {
  const id = useId()
  const [draft, setDraft] = useState<string>()
  const text = draft ?? value
  const commit = () => {
    if (text.trim() !== value) onChange(text.trim())
    if (text.trim() === '') setDraft(undefined)
  }
  return (
    <div className={rowClass}>
      <label htmlFor={id} className="shrink-0">
        {label}
      </label>
      <input
        id={id}
        autoComplete="off"
        className={inputClass}
        value={text}
        onChange={(event) => setDraft(event.target.value)}
        onBlur={commit}
        onKeyDown={(event) => event.key === 'Enter' && commit()}
        // Set only if there are suggestions, because `list` makes screen readers announce a combobox.
        list={suggestions && `${id}-offered`}
        {...rest}
      />
      {suggestions && (
        <datalist id={`${id}-offered`}>
          {suggestions.map((suggestion) => (
            <option key={suggestion}>{suggestion}</option>
          ))}
        </datalist>
      )}
    </div>
  )
}

interface SelectRowProps extends FieldProps {
  readonly choices: readonly { readonly value: string; readonly label: string }[]
}

export const SelectFieldRow = ({ label, value, onChange, choices }: SelectRowProps) => (
  <label className={rowClass}>
    <span className="shrink-0">{label}</span>
    <select className={inputClass} value={value} onChange={(event) => onChange(event.target.value)}>
      {choices.map((choice) => (
        <option key={choice.value} value={choice.value}>
          {choice.label}
        </option>
      ))}
    </select>
  </label>
)

const MAX_MS = 3_600_000

interface NumberRowProps {
  readonly label: string
  readonly unit?: string
  readonly value: number
  readonly min?: number
  readonly max?: number
  readonly onChange: (value: number) => void
}

export function NumberFieldRow({ label, unit, value, min = 0, max = MAX_MS, onChange }: NumberRowProps) {
  return (
    <KnobRow
      knob={{ kind: 'number', default: value, label, min, max, ...(unit !== undefined && { unit }) }}
      value={value}
      onChange={(next) => onChange(Number(next))}
    />
  )
}

interface RangeRowProps {
  readonly label: string
  readonly unit: string
  readonly value: readonly [number, number]
  readonly onChange: (value: readonly [number, number]) => void
}

export function MinMaxFieldRow({ label, unit, value, onChange }: RangeRowProps) {
  return (
    <KnobRow
      knob={{ kind: 'range', default: value, label, unit, min: 0, max: MAX_MS }}
      value={value}
      onChange={(next) => onChange(next as readonly [number, number])}
    />
  )
}
