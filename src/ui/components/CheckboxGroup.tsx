interface TicksProps {
  readonly label: string
  readonly isLabelHidden?: boolean
  readonly choices: readonly { readonly value: string; readonly label: string }[]
  readonly chosen: readonly string[]
  /** In the order of the choices. */
  readonly onChosen: (values: readonly string[]) => void
}

/** As many of these as one likes. */
export function CheckboxGroup({ label, isLabelHidden = false, choices, chosen, onChosen }: TicksProps) {
  const tick = (value: string, isChosen: boolean) =>
    onChosen(choices.map((each) => each.value).filter((each) => (each === value ? isChosen : chosen.includes(each))))
  return (
    <fieldset className="grid grid-cols-2 gap-x-4">
      <legend className={isLabelHidden ? 'sr-only' : 'text-14'}>{label}</legend>
      {choices.map((choice) => (
        <label key={choice.value} className="flex min-h-11 items-center gap-3">
          <input
            type="checkbox"
            className="size-5"
            checked={chosen.includes(choice.value)}
            onChange={({ target }) => tick(choice.value, target.checked)}
          />
          {choice.label}
        </label>
      ))}
    </fieldset>
  )
}
