import { omit } from '#engine/lib/omit.ts'
import type { WorksheetAction, WorksheetControl } from '#practice/cases/case-kind.ts'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { Icon, type IconName } from '#visualizer/base/ui/components/Icon.tsx'
import { Checkbox } from '#visualizer/base/ui/components/Select.tsx'
import { redoWorksheetEdit, undoWorksheetEdit, useWorksheet } from './store.ts'

/** A choice whose labels are no longer than this in total is a row of buttons. */
const MAX_SEGMENTED_CHARS = 26
/** The options of a choice need no visible label if one of them is longer than this. */
const MAX_LABELED_OPTION_CHARS = 12

interface ToolbarProps {
  readonly onAction: (action: WorksheetAction) => void
}

/** Returns the kind's controls. Those that exist only for the selected target are shown below the figure. */
function useControls(): Record<'general' | 'forSelection', readonly WorksheetControl[]> {
  const { valid, view } = useWorksheet()
  const all = valid?.editor.getControls(valid.parsed, view) ?? []
  const unselected = valid?.editor.getControls(valid.parsed, omit(view, 'selected')) ?? []
  const general = all.filter(({ id }) => unselected.some((control) => control.id === id))
  return { general, forSelection: all.filter((control) => !general.includes(control)) }
}

export function WorksheetToolbar({ onAction }: ToolbarProps) {
  const { error, view, showsAnswers, past, future } = useWorksheet()
  const { selected } = view
  return (
    <div className="worksheet-toolbar">
      <fieldset className="worksheet-controls" aria-label="Edit the figure" disabled={error !== undefined}>
        {useControls().general.map((control) => (
          <Control key={control.id} control={control} onAction={onAction} />
        ))}
      </fieldset>
      <div className="flex items-center justify-between gap-2 whitespace-nowrap">
        <Checkbox checked={showsAnswers} onChange={(isChecked) => useWorksheet.setState({ showsAnswers: isChecked })}>
          <b className="font-semibold">Show answers</b>
        </Checkbox>
        <div className="flex">
          <IconButton
            icon="trash"
            label="Delete"
            isEnabled={Boolean(selected) && !error}
            onClick={() => selected && onAction({ type: 'delete', target: selected })}
          />
          <IconButton icon="undo" label="Undo" isEnabled={past.length > 0} onClick={undoWorksheetEdit} />
          <IconButton icon="redo" label="Redo" isEnabled={future.length > 0} onClick={redoWorksheetEdit} />
        </div>
      </div>
    </div>
  )
}

export function SelectionControls({ onAction }: ToolbarProps) {
  const { forSelection } = useControls()
  if (forSelection.length === 0) return null
  return (
    <fieldset className="worksheet-controls" aria-label="Edit the selection">
      {forSelection.map((control) => (
        <Control key={control.id} control={control} onAction={onAction} />
      ))}
    </fieldset>
  )
}

interface IconButtonProps {
  readonly icon: IconName
  readonly label: string
  readonly isEnabled: boolean
  readonly onClick: () => void
}

const IconButton = ({ icon, label, isEnabled, onClick }: IconButtonProps) => (
  <Button aria-label={label} title={label} disabled={!isEnabled} onClick={onClick}>
    <Icon name={icon} />
  </Button>
)

function Control({ control, onAction }: { control: WorksheetControl } & ToolbarProps) {
  const { id, options, value: current } = control
  const label = control.label
  const choose = (value: string) => onAction({ type: 'control', id, value })
  if (!options)
    return (
      <button type="button" className="site-chip" onClick={() => onAction({ type: 'control', id })}>
        {label}
      </button>
    )
  const isSegmented =
    options.length <= 3 && options.map((option) => option.label).join('').length <= MAX_SEGMENTED_CHARS
  if (isSegmented && options.every((option) => /\p{L}{2}/u.test(option.label)))
    return (
      <fieldset className="worksheet-segments" aria-label={label} title={label}>
        {options.map(({ value, label: text }) => (
          <button
            key={value}
            type="button"
            className="site-chip"
            aria-pressed={value === current}
            onClick={() => choose(value)}
          >
            {text}
          </button>
        ))}
      </fieldset>
    )
  return (
    <label className="relative flex shrink-0 items-center gap-1.5 text-14 text-muted" title={label}>
      <span className={options.some((option) => option.label.length > MAX_LABELED_OPTION_CHARS) ? 'sr-only' : 'ps-1'}>
        {label}
      </span>
      <select className="worksheet-select" value={current} onChange={({ target }) => choose(target.value)}>
        {options.map(({ value, label: text }) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </label>
  )
}
