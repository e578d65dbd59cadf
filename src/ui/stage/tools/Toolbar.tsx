import { useState, type KeyboardEvent } from 'react'
import { getArrowKeyStep } from '../../browser/arrow-keys.ts'
import { Icon } from '../../components/Icon.tsx'
import { useMediaQuery } from '../../hooks/useMediaQuery.ts'
import { useUi } from '../../state/ui-store.ts'
import { intervene } from '../../state/intervene.ts'
import { usePlayer, usePlayerSelector } from '../../state/usePlayer.ts'
import { deactivateTool, activateTool } from './active-tool.ts'
import { keyOf, tools } from './tool.ts'
import { strings } from './strings.ts'
import './tools.css'

/** Drop, Cut, Kill, Skew: always there, always in the same place. Everything else is one step behind. */
export function Toolbar() {
  const player = usePlayer()
  const held = useUi((ui) => ui.tool)
  const openDrawer = useUi((ui) => ui.openDrawer)
  const isColumn = useMediaQuery('(min-width: 1000px)')
  const isCut = usePlayerSelector(() => {
    const { sides, links } = player.world()
    return sides.length > 0 || links.some(({ cut }) => cut)
  })
  const last = tools.length + (isCut ? 1 : 0)
  // One stop for Tab, where the focus was last; arrows move within.
  const [stop, setStop] = useState(0)
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const by = getArrowKeyStep(event, isColumn)
    if (by === undefined) return
    event.preventDefault()
    const buttons = event.currentTarget.querySelectorAll('button')
    buttons[(stop + by + buttons.length) % buttons.length]?.focus()
  }
  return (
    <div
      role="toolbar"
      tabIndex={-1}
      aria-label={strings.tools()}
      aria-orientation={isColumn ? 'vertical' : 'horizontal'}
      onKeyDown={onKeyDown}
      className="page-tools"
    >
      {tools.map((tool, place) => (
        <button
          key={tool}
          type="button"
          className="tool"
          tabIndex={place === stop ? 0 : -1}
          aria-pressed={held === tool}
          aria-keyshortcuts={keyOf[tool]}
          onFocus={() => setStop(place)}
          onClick={() => activateTool(player, tool)}
        >
          <Icon name={tool} size={28} />
          <span className="tool-name">{strings[tool]()}</span>
        </button>
      ))}
      {isCut && (
        <button
          type="button"
          className="tool"
          tabIndex={stop === tools.length ? 0 : -1}
          onFocus={() => setStop(tools.length)}
          onClick={() => {
            deactivateTool(player)
            intervene(player, { do: 'heal' })
          }}
        >
          <Icon name="heal" size={28} />
          {strings.heal()}
        </button>
      )}
      <button
        type="button"
        className="tool"
        tabIndex={stop >= last ? 0 : -1}
        aria-label={strings.more()}
        onFocus={() => setStop(last)}
        onClick={() => openDrawer('faults')}
      >
        <Icon name="more" size={24} />
      </button>
    </div>
  )
}
