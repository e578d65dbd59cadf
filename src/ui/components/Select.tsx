import { useId, type ReactNode } from 'react'

interface Option<Id extends string> {
  readonly id: Id
  readonly title: string
}

interface ChoiceProps<Id extends string> {
  readonly label: string
  readonly options: readonly Option<Id>[]
  readonly chosen: Id
  readonly onChoose: (id: Id) => void
  readonly className?: string
}

/** One of a list that opens, beside its name. */
export function Select<Id extends string>({ label, options, chosen, onChoose, className = '' }: ChoiceProps<Id>) {
  return (
    <label className={`flex min-h-11 items-center gap-2 text-14 ${className}`}>
      {label}
      <select
        className="h-11 min-w-0 rounded-cell border-[1.5px] border-border bg-bg px-2 text-16"
        value={chosen}
        onChange={({ target }) => onChoose(target.value as Id)}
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

/** One of a few, all in sight. */
export function Radios<Id extends string>({ label, options, chosen, onChoose, className = '' }: ChoiceProps<Id>) {
  const name = useId()
  return (
    <fieldset className={`flex flex-wrap gap-x-4 ${className}`}>
      <legend className="sr-only">{label}</legend>
      {options.map(({ id, title }) => (
        <label key={id} className="flex min-h-11 items-center gap-2 text-14">
          <input type="radio" name={name} checked={id === chosen} onChange={() => onChoose(id)} />
          {title}
        </label>
      ))}
    </fieldset>
  )
}

interface TickProps {
  readonly isOn: boolean
  readonly onTick: (isOn: boolean) => void
  readonly children: ReactNode
}

/** Yes or no. */
export function Tick({ isOn, onTick, children }: TickProps) {
  return (
    <label className="flex min-h-11 cursor-pointer items-center gap-3 text-14">
      <input
        type="checkbox"
        className="size-5 shrink-0"
        checked={isOn}
        onChange={({ target }) => onTick(target.checked)}
      />
      <span>{children}</span>
    </label>
  )
}
