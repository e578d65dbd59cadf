import { useEffect, useRef, useState } from 'react'
import { useDismiss } from '#visualizer/base/ui/hooks/useDismiss.ts'
import { useReturnFocus } from '#visualizer/base/ui/hooks/useReturnFocus.ts'

const MAX_NAME_LENGTH = 60

interface NameFieldProps {
  readonly label: string
  readonly name: string
  readonly onSubmit: (name: string) => void
  readonly onCancel: () => void
}

/** An inline field for renaming. Enter or blur submits the text; Escape cancels. */
export function InlineRenameField({ label, name, onSubmit, onCancel }: NameFieldProps) {
  const [text, setText] = useState(name)
  const form = useRef<HTMLFormElement>(null)
  const field = useRef<HTMLInputElement>(null)
  useReturnFocus()
  useDismiss(form, true, onCancel, { ignoreOutside: true })
  useEffect(() => field.current?.select(), [])
  const submit = () => onSubmit(text.trim())
  return (
    <form
      ref={form}
      className="rename-field"
      onSubmit={(event) => {
        event.preventDefault()
        submit()
      }}
    >
      <input
        ref={field}
        aria-label={label}
        maxLength={MAX_NAME_LENGTH}
        className="h-11 w-full rounded-cell border-[1.5px] border-border bg-bg px-3 text-16"
        value={text}
        onChange={(event) => setText(event.target.value)}
        onBlur={submit}
      />
    </form>
  )
}
