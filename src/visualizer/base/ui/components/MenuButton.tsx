import { useRef, useState, type ComponentProps, type ComponentType, type KeyboardEvent, type RefObject } from 'react'
import { Button } from './Button.tsx'

export interface MenuProps {
  readonly button: RefObject<HTMLButtonElement | null>
  readonly onClose: () => void
}

interface MenuButtonProps<Props> extends ComponentProps<typeof Button> {
  /** A lazy component that renders a `PopoverMenu`. */
  readonly Menu: ComponentType<MenuProps & NoInfer<Props>> & { readonly load: () => void }
  /** Further props of `Menu`, if it has any. */
  readonly menuProps?: Props
}

/** A button that opens a menu. The menu's code loads only when the user approaches the button. */
export function MenuButton<Props extends object = object>({ Menu, menuProps, ...props }: MenuButtonProps<Props>) {
  const [isOpen, setOpen] = useState(false)
  const button = useRef<HTMLButtonElement>(null)

  // React Aria takes the click that a key causes for a screen reader's, and then does not focus the first item.
  const openByKey = (event: KeyboardEvent) => {
    if (!['Enter', ' ', 'ArrowDown'].includes(event.key)) return
    event.preventDefault()
    event.stopPropagation()
    setOpen(true)
  }

  return (
    <>
      <Button
        {...props}
        ref={button}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onPointerEnter={Menu.load}
        onFocus={Menu.load}
        onKeyDown={openByKey}
        onClick={() => setOpen(!isOpen)}
      />
      {isOpen && <Menu {...(menuProps as Props)} button={button} onClose={() => setOpen(false)} />}
    </>
  )
}
