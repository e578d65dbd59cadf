import { useEffect, useRef, type ComponentProps, type KeyboardEventHandler, type ReactNode } from 'react'
import { Mark } from './Icon.tsx'
import { useReturnFocus } from '../hooks/useReturnFocus.ts'

interface WholePageProps {
  readonly label: string
  readonly title: string
  /** How much there is to look at. */
  readonly size?: string
  /** At the end of the header, the way back last. */
  readonly actions: ReactNode
  readonly onClose: () => void
  readonly onKeyDown?: KeyboardEventHandler<HTMLDialogElement>
  readonly children: ReactNode
}

/** What takes the whole page: a file of somebody's own, or the library. The run behind waits as it was; Escape goes back to it. */
export function FullPageDialog({ label, title, size, actions, onClose, onKeyDown, children }: WholePageProps) {
  return (
    <Over
      aria-label={label}
      onClose={onClose}
      onKeyDown={onKeyDown}
      className="flex-col overflow-y-auto bg-bg text-ink open:flex"
    >
      <header className="sticky top-0 z-10 flex min-h-14 shrink-0 items-center gap-3 border-b border-line bg-bg px-4 laptop:px-6">
        <span className="max-tablet:hidden">
          <Mark />
        </span>
        <h1 className="min-w-0 truncate text-18 font-bold">{title}</h1>
        {size !== undefined && (
          <p className="min-w-0 flex-1 truncate text-14 text-muted max-tablet:invisible">{size}</p>
        )}
        {actions}
      </header>
      {children}
    </Over>
  )
}

/** Over the whole page, none of which can be reached meanwhile. Its keys are not those of the run behind. */
export function Over({ className = '', onKeyDown, ...rest }: ComponentProps<'dialog'>) {
  const frame = useRef<HTMLDialogElement>(null)
  useReturnFocus()
  useEffect(() => {
    const dialog = frame.current
    if (dialog?.open === false) dialog.showModal()
    dialog?.focus()
  }, [])
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- keys are kept from the run behind
    <dialog
      ref={frame}
      tabIndex={-1}
      onKeyDown={(event) => {
        event.stopPropagation()
        onKeyDown?.(event)
      }}
      className={`fixed inset-0 h-dvh max-h-none w-full max-w-none outline-none ${className}`}
      {...rest}
    />
  )
}
