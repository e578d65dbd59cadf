interface CheckboxGroupProps {
  readonly label: string
  readonly isLabelHidden?: boolean
  readonly options: readonly { readonly value: string; readonly label: string }[]
  readonly selected: readonly string[]
  /** Called with the selected values, in the order of `options`. */
  readonly onChange: (values: readonly string[]) => void
}

export function CheckboxGroup({ label, isLabelHidden = false, options, selected, onChange }: CheckboxGroupProps) {
  const toggle = (value: string, isChecked: boolean) =>
    onChange(options.map((item) => item.value).filter((item) => (item === value ? isChecked : selected.includes(item))))
  return (
    <fieldset className="grid grid-cols-2 gap-x-4">
      <legend className={isLabelHidden ? 'sr-only' : 'text-14'}>{label}</legend>
      {options.map((option) => (
        <label key={option.value} className="flex min-h-11 items-center gap-3">
          <input
            type="checkbox"
            className="size-5"
            checked={selected.includes(option.value)}
            onChange={({ target }) => toggle(option.value, target.checked)}
          />
          {option.label}
        </label>
      ))}
    </fieldset>
  )
}
