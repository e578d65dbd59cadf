import type { ReactNode } from 'react'
import { Button, Menu, MenuItem, MenuTrigger, Popover, type MenuItemProps } from 'react-aria-components'
import { Icon } from './Icon.tsx'
import type { MenuProps } from './MenuButton.tsx'

const menuPopoverClassName = 'max-w-[calc(100vw-24px)] overflow-y-auto rounded-card border border-border bg-bg p-2'

interface DropdownMenuProps {
  readonly label: string
  readonly className?: string
  readonly children: ReactNode
}

/** A button with a chevron that opens a menu of `DropdownMenuItem`s. */
export const DropdownMenu = ({ label, className = 'px-3', children }: DropdownMenuProps) => (
  <MenuTrigger>
    <Button
      className={`inline-flex min-h-11 items-center gap-2 rounded-card text-14 font-semibold whitespace-nowrap hover:bg-panel ${className}`}
    >
      {label}
      <Icon name="chevron" size={16} />
    </Button>
    <Popover placement="bottom end" className={menuPopoverClassName}>
      <Menu className="outline-none">{children}</Menu>
    </Popover>
  </MenuTrigger>
)

interface PopoverMenuProps extends MenuProps {
  readonly label: string
  readonly placement?: 'bottom start' | 'bottom end'
  readonly children: ReactNode
}

/** The open menu of a `MenuButton`. Its children are `DropdownMenuItem`s. */
export const PopoverMenu = ({ label, placement = 'bottom end', button, onClose, children }: PopoverMenuProps) => (
  <Popover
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
