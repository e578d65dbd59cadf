import { useState, useLayoutEffect, useRef, type KeyboardEvent, type ReactNode } from 'react'
import { useDismiss } from '#ui/hooks/useDismiss.ts'
import { useReturnFocus } from '#ui/hooks/useReturnFocus.ts'
import type { MenuAnchor } from '#ui/state/ui-store.ts'
import type { FormValues, FormFieldSpec } from '../input/actions/menu-action.ts'
import { MenuActionForm } from './MenuActionForm.tsx'
import { getPageRect, toPagePx } from '#ui/browser/page-scale.ts'

export interface MenuEntry {
  readonly id: string
  readonly label: string
  readonly hint?: string | undefined
  /** Whether the entry destroys data irreversibly. */
  readonly danger?: boolean | undefined
  /** Shows the entry as a button above the list. */
  readonly isNodeOperation?: boolean | undefined
  readonly form?: readonly FormFieldSpec[] | undefined
  /** The entries of a submenu. */
  readonly choices?: readonly MenuEntry[]
  readonly onOpenForm?: () => void
  readonly onSelect: (values: FormValues) => void
}

interface ContextMenuProps {
  readonly anchor: MenuAnchor
  readonly title: string
  readonly entries: readonly MenuEntry[]
  /** Id of an entry whose form opens immediately. */
  readonly initialEntryId?: string | undefined
  readonly onClose: () => void
}

/** A context menu with forms and submenus. Opens beside the pointer, or as a bottom sheet on phones. */
export function ContextMenu({ anchor, title, entries, initialEntryId, onClose }: ContextMenuProps) {
  const [openEntry, setOpenEntry] = useState<MenuEntry | null>(
    () => entries.find(({ id, form }) => form !== undefined && id === initialEntryId) ?? null,
  )
  useReturnFocus()
  const perform = (entry: MenuEntry, values: FormValues) => {
    onClose()
    entry.onSelect(values)
  }
  const choose = (entry: MenuEntry) => {
    if (!entry.form && !entry.choices) return perform(entry, {})
    entry.onOpenForm?.()
    setOpenEntry(entry)
  }
  if (openEntry?.form) {
    return (
      <MenuPopover key={openEntry.id} anchor={anchor} title={title} onClose={onClose}>
        <MenuActionForm
          title={openEntry.label}
          fields={openEntry.form}
          onCancel={() => setOpenEntry(null)}
          onSubmit={(values) => perform(openEntry, values)}
        />
      </MenuPopover>
    )
  }
  const visible = openEntry?.choices ?? entries
  return (
    <MenuPopover key={openEntry?.id ?? 'menu'} anchor={anchor} title={title} onClose={onClose}>
      <ul role="menu" aria-label={title} onKeyDown={moveFocus}>
        {visible.map((entry) => (
          <li key={entry.id} role="none" className={entry.isNodeOperation ? 'mx-4 mb-1.5' : undefined}>
            <button
              type="button"
              role="menuitem"
              tabIndex={-1}
              onClick={() => choose(entry)}
              className={
                entry.isNodeOperation
                  ? 'min-h-11 w-full rounded-card border-[1.5px] border-ink px-3 text-start text-14 font-semibold hover:bg-panel focus:bg-ink focus:text-bg'
                  : `flex min-h-11 w-full items-center justify-between gap-6 px-4 py-1 text-start text-14 outline-offset-[-3px] hover:bg-panel focus:bg-panel ${entry.danger ? 'text-lost' : ''}`
              }
            >
              <span className="whitespace-nowrap">{entry.label}</span>
              <span className="text-end text-13 text-muted">{entry.hint}</span>
            </button>
          </li>
        ))}
      </ul>
      {visible.length === 0 && <p className="px-4 py-2 text-14">This item no longer exists.</p>}
    </MenuPopover>
  )
}

function moveFocus(event: KeyboardEvent<HTMLUListElement>): void {
  const items = [...event.currentTarget.querySelectorAll<HTMLElement>('[role=menuitem]')]
  const at = items.indexOf(document.activeElement as HTMLElement)
  const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: items.length - 1 }[event.key]
  if (to === undefined) return
  event.preventDefault()
  event.stopPropagation()
  items[(to + items.length) % items.length]?.focus()
}

interface MenuPopoverProps {
  readonly anchor: MenuAnchor
  readonly title: string
  readonly onClose: () => void
  readonly children: ReactNode
}

/** Positions the menu at the pointer, within the viewport, and focuses it. On phones, CSS moves it to the bottom. */
function MenuPopover({ anchor, title, onClose, children }: MenuPopoverProps) {
  const ref = useRef<HTMLDialogElement>(null)
  useDismiss(ref, true, onClose)
  useLayoutEffect(() => {
    const dialog = ref.current
    if (!dialog) return
    const { width, height } = getPageRect(dialog)
    // A style sheet can set `--centered: 1` to centre the menu on the anchor.
    const left = toPagePx(anchor.x) - (Number(getComputedStyle(dialog).getPropertyValue('--centered')) * width) / 2
    dialog.style.setProperty('--x', `${Math.max(8, Math.min(left, toPagePx(innerWidth) - width - 8))}px`)
    dialog.style.setProperty(
      '--y',
      `${Math.max(8, Math.min(toPagePx(anchor.y), toPagePx(innerHeight) - height - 8))}px`,
    )
    dialog.querySelector<HTMLElement>('[role=menuitem], input, select')?.focus()
  }, [anchor.x, anchor.y])
  return (
    <dialog
      ref={ref}
      open
      aria-label={title}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable area must be reachable by keyboard
      tabIndex={0}
      className="context-menu fixed z-40 flex max-w-none flex-col overflow-y-auto rounded-card border border-border bg-bg py-2 text-ink"
    >
      <p className="px-4 pt-1 pb-2 text-14 font-semibold text-muted">{title}</p>
      {children}
    </dialog>
  )
}
