import { useId, type ReactNode } from 'react'

interface Option<Id extends string> {
  readonly id: Id
  readonly title: string
}

interface SelectProps<Id extends string> {
  readonly label: string
  readonly options: readonly Option<Id>[]
  readonly value: Id
  readonly onChange: (id: Id) => void
  readonly className?: string
}

export function Select<Id extends string>({ label, options, value, onChange, className = '' }: SelectProps<Id>) {
  return (
    <label className={`flex min-h-11 items-center gap-2 text-14 ${className}`}>
      {label}
      <select
        className="h-11 min-w-0 rounded-cell border-[1.5px] border-border bg-bg px-2 text-16"
        value={value}
        onChange={({ target }) => onChange(target.value as Id)}
      >
        {options.map(({ id, title }) => (
          <option key={id} value={id}>
            {title}
          </option>
        ))}
      </select>
    </label>
  )
}

export function RadioGroup<Id extends string>({ label, options, value, onChange, className = '' }: SelectProps<Id>) {
  const name = useId()
  return (
    <fieldset className={`flex flex-wrap gap-x-4 ${className}`}>
      <legend className="sr-only">{label}</legend>
      {options.map(({ id, title }) => (
        <label key={id} className="flex min-h-11 items-center gap-2 text-14">
          <input type="radio" name={name} checked={id === value} onChange={() => onChange(id)} />
          {title}
        </label>
      ))}
    </fieldset>
  )
}

interface CheckboxProps {
  readonly checked: boolean
  readonly onChange: (checked: boolean) => void
  readonly children: ReactNode
}

export function Checkbox({ checked, onChange, children }: CheckboxProps) {
  return (
    <label className="flex min-h-11 cursor-pointer items-center gap-3 text-14">
      <input
        type="checkbox"
        className="size-5 shrink-0"
        checked={checked}
        onChange={({ target }) => onChange(target.checked)}
      />
      <span>{children}</span>
    </label>
  )
}
