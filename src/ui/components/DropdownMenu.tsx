import type { ReactNode } from 'react'
import { Menu, MenuItem, Popover, type MenuItemProps } from 'react-aria-components'
import type { MenuProps } from './MenuButton.tsx'

const menuPopoverClassName = 'max-w-[calc(100vw-24px)] overflow-y-auto rounded-card border border-border bg-bg p-2'

interface PopoverMenuProps extends MenuProps {
  readonly label: string
  readonly placement?: 'bottom start' | 'bottom end'
  readonly children: ReactNode
}

/** The open menu of a `MenuButton`. Its children are `DropdownMenuItem`s. */
export const PopoverMenu = ({ label, placement = 'bottom end', button, onClose, children }: PopoverMenuProps) => (
  <Popover
    aria-label={label}
    triggerRef={button}
    isOpen
    onOpenChange={(isOpen) => !isOpen && onClose()}
    placement={placement}
    className={menuPopoverClassName}
  >
    {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- opening a menu should move the focus into it */}
    <Menu aria-label={label} autoFocus="first" onClose={onClose} className="outline-none">
      {children}
    </Menu>
  </Popover>
)

export const DropdownMenuItem = ({ title, ...props }: MenuItemProps & { title: string }) => (
  <MenuItem
    {...props}
    className="flex min-h-11 min-w-52 cursor-pointer items-center rounded-card px-3 text-16 outline-none data-disabled:cursor-default data-disabled:opacity-50 data-focused:bg-panel data-focused:font-semibold data-selected:font-bold"
  >
    {title}
  </MenuItem>
)

export interface ActionMenuProps extends MenuProps {
  readonly label: string
  /** `false` stands for an item that does not apply now. */
  readonly actions: readonly ({ readonly title: string; readonly onAction: () => void } | false)[]
}

/** A `PopoverMenu` whose items are data, so that the component that owns them need not load the menu's code. */
export const ActionMenu = ({ actions, ...menu }: ActionMenuProps) => (
  <PopoverMenu {...menu}>
    {actions.map((action) => action && <DropdownMenuItem key={action.title} {...action} />)}
  </PopoverMenu>
)
