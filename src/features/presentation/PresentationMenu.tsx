import { useEffect } from 'react'
import { Button as Opener, Menu, MenuItem, MenuTrigger, Popover, Separator } from 'react-aria-components'
import { Icon } from '../../ui/components/Icon.tsx'
import { useStageMenu } from '../../ui/hooks/useStageMenu.ts'
import { useUi, type DrawerId } from '../../ui/state/ui-store.ts'
import { toggleDark, toggleDrawing, toggleSpotlight, openSpeaker } from './keys.ts'
import { strings } from './strings.ts'
import '../../ui/components/stage-menu.css'

interface Entry {
  readonly title: () => string
  readonly key?: string
  readonly go: () => void
}

const opening = (drawer: DrawerId) => () => useUi.getState().openDrawer(drawer)

const forTheHall: readonly Entry[] = [
  { title: strings.room, go: opening('room') },
  { title: strings.code, key: 'E', go: opening('qr') },
  { title: strings.blackPage, key: 'B', go: toggleDark },
  { title: strings.spotlight, key: 'O', go: toggleSpotlight },
  { title: strings.draw, key: 'Shift + D', go: toggleDrawing },
  // The style sheet alone needs to know.
  { title: strings.colours, go: () => document.documentElement.toggleAttribute('data-dim') },
  { title: strings.speakerWindow, key: 'Shift + S', go: openSpeaker },
]

const other: readonly Entry[] = [
  { title: strings.stopsAndDemo, go: opening('stops') },
  { title: strings.library, go: opening('library') },
  { title: strings.share, go: opening('share') },
  { title: strings.manyRuns, go: opening('many') },
  { title: strings.saved, go: opening('saved') },
  { title: strings.runs, key: 'R', go: opening('runs') },
  {
    title: strings.details,
    key: 'I',
    go: () => useUi.setState(({ isInspectorOpen: hasDetails }) => ({ isInspectorOpen: !hasDetails })),
  },
  { title: strings.help, key: '?', go: opening('help') },
  { title: strings.end, go: () => useUi.getState().setTheme('system') },
]

/** All that a presentation has by key, for the mouse: it has no header. */
export function PresentationMenu() {
  const { isOpen, setOpen, wrapperRef: box, choose } = useStageMenu()
  useEffect(
    () => () => {
      document.documentElement.removeAttribute('data-dim')
      // Where it began, once that is there again.
      requestAnimationFrame(() =>
        document.querySelector<HTMLElement>('.page-header button[aria-pressed=false]:last-of-type')?.focus(),
      )
    },
    [],
  )
  return (
    <div ref={box} className="hall-menu">
      <MenuTrigger isOpen={isOpen} onOpenChange={setOpen}>
        <Opener aria-label={strings.menu()}>
          <Icon name="more" size={28} />
        </Opener>
        <Popover placement="bottom start" className="hall-list">
          <Menu aria-label={strings.menu()} className="outline-none">
            {forTheHall.map((entry) => (
              <Item key={entry.title()} entry={entry} onAction={choose(entry.go)} />
            ))}
            <Separator className="my-1 border-t border-line" />
            {other.map((entry) => (
              <Item key={entry.title()} entry={entry} onAction={choose(entry.go)} />
            ))}
          </Menu>
        </Popover>
      </MenuTrigger>
    </div>
  )
}

const Item = ({ entry: { title, key }, onAction }: { entry: Entry; onAction: () => void }) => (
  <MenuItem textValue={title()} onAction={onAction} className="hall-item">
    {title()}
    {key !== undefined && (
      <kbd aria-hidden="true" className="ms-auto font-mono text-muted">
        {key}
      </kbd>
    )}
  </MenuItem>
)
