import { useState } from 'react'
import { Button } from './Button.tsx'

const MAX_NAME_LENGTH = 60

interface InlineFormProps {
  readonly label: string
  readonly submitLabel: string
  readonly defaultValue?: string
  /** An example URL. If set, the field takes a link and has no length limit. */
  readonly urlPlaceholder?: string
  /** Called with the trimmed text, which is never empty. */
  readonly onSubmit: (text: string) => void
}

export function SingleFieldForm({ label, submitLabel, defaultValue = '', urlPlaceholder, onSubmit }: InlineFormProps) {
  const [text, setText] = useState(defaultValue)
  const isLink = urlPlaceholder !== undefined
  return (
    <form
      className="flex gap-2"
      onSubmit={(event) => {
        event.preventDefault()
        if (text.trim() !== '') onSubmit(text.trim())
      }}
    >
      <input
        aria-label={label}
        placeholder={urlPlaceholder}
        maxLength={isLink ? undefined : MAX_NAME_LENGTH}
        autoComplete="off"
        className="h-11 min-w-0 flex-1 rounded-cell border-[1.5px] border-border bg-bg px-3"
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
      <Button type="submit" variant={isLink ? 'outline' : 'filled'}>
        {submitLabel}
      </Button>
    </form>
  )
}
