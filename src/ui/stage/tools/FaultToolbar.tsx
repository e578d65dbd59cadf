import { useState, type KeyboardEvent, type ReactNode } from 'react'
import { getEditRules } from '#runtime/player/edit-rules.ts'
import type { Player } from '#runtime/player/player.ts'
import { getArrowKeyDirection } from '#ui/browser/arrow-key-direction.ts'
import { Icon } from '#ui/components/Icon.tsx'
import { useMediaQuery } from '#ui/hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY } from '#ui/state/actions/inspector.ts'
import { useIsBuildingExecution } from '#ui/state/selectors/layout.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { applyUserInterventions } from '#ui/state/actions/interventions.ts'
import { usePlayer, usePlayerSelector, useSandboxSlug } from '#ui/state/usePlayer.ts'
import { deactivateFaultTool, toggleFaultTool } from './active-tool.ts'
import { getOfferedFaultTools } from '#view-model/scene/offered-tools.ts'
import { faultToolShortcuts } from './fault-tools.ts'
import './tools.css'

const toolNames = { drop: 'Drop', cut: 'Partition', kill: 'Kill', skew: 'Skew clock' }
const toolFaults = {
  drop: ['drop'],
  cut: ['partition', 'cut'],
  kill: ['crash', 'restart'],
  skew: ['skew', 'drift'],
} as const

/** Leaves out the tools whose faults an open goal would refuse. */
function getShownTools(player: Player) {
  const rules = getEditRules(player)
  const offered = getOfferedFaultTools(player.run().plan, player.world())
  return offered.filter((tool) => !rules || toolFaults[tool].some((kind) => rules.allows(kind)))
}

/**
 * The row below the caption. `children`, such as request buttons, come before the fault tools, and `trailing` after.
 * A phone has room for a sandbox's requests or for the fault tools, and a button switches between them.
 */
export function FaultToolbar({ children, trailing }: { children?: ReactNode; trailing?: ReactNode }) {
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  const isFoldable = useSandboxSlug() !== undefined && !isWide
  const hasTool = useUiStore((ui) => ui.tool !== null)
  const player = usePlayer()
  const [isUnfolded, setUnfolded] = useState(false)
  // The execution of a practice question has no faults.
  const showsFaults = !useIsBuildingExecution() && (!isFoldable || isUnfolded || hasTool)
  const toggleFaults = () => {
    deactivateFaultTool(player)
    setUnfolded(!showsFaults)
  }
  return (
    <div className="page-tools">
      {!(isFoldable && showsFaults) && children}
      {showsFaults && <FaultTools />}
      {isFoldable && (
        <button type="button" className="tool" aria-expanded={showsFaults} onClick={toggleFaults}>
          <Icon name={showsFaults ? 'close' : 'crack'} />
          Faults
        </button>
      )}
      {trailing}
    </div>
  )
}

function FaultTools() {
  const player = usePlayer()
  const activeTool = useUiStore((ui) => ui.tool)
  const openDrawer = useUiStore((ui) => ui.openDrawer)
  const hasProgramEditor = useUiStore((ui) => ui.hasProgramEditor)
  const isColumn = useMediaQuery(WIDE_SCREEN_QUERY) && hasProgramEditor
  const isCut = usePlayerSelector(() => {
    const { sides, links } = player.world()
    return sides.length > 0 || links.some(({ cut }) => cut)
  })
  const faultTools = usePlayerSelector(getShownTools)
  const lastIndex = faultTools.length + (isCut ? 1 : 0)
  // Roving focus: one tab stop, on the last focused button. Arrow keys move between buttons.
  const [focusIndex, setFocusIndex] = useState(0)
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const step = getArrowKeyDirection(event, isColumn)
    if (step === undefined) return
    event.preventDefault()
    const buttons = event.currentTarget.querySelectorAll('button')
    buttons[(focusIndex + step + buttons.length) % buttons.length]?.focus()
  }
  return (
    <div
      role="toolbar"
      tabIndex={-1}
      aria-label="Fault tools"
      aria-orientation={isColumn ? 'vertical' : 'horizontal'}
      onKeyDown={onKeyDown}
      className="fault-tools"
      data-heal={isCut || undefined}
    >
      {faultTools.map((tool, index) => (
        <button
          key={tool}
          type="button"
          className="tool"
          tabIndex={index === focusIndex ? 0 : -1}
          aria-pressed={activeTool === tool}
          aria-keyshortcuts={faultToolShortcuts[tool]}
          onFocus={() => setFocusIndex(index)}
          onClick={() => toggleFaultTool(player, tool)}
        >
          <Icon name={tool} size={28} />
          <span className="tool-name">{toolNames[tool]}</span>
        </button>
      ))}
      {isCut && (
        <button
          type="button"
          className="tool"
          tabIndex={focusIndex === faultTools.length ? 0 : -1}
          onFocus={() => setFocusIndex(faultTools.length)}
          onClick={() => {
            deactivateFaultTool(player)
            applyUserInterventions(player, { do: 'heal' })
          }}
        >
          <Icon name="heal" size={28} />
          Heal
        </button>
      )}
      <button
        type="button"
        className="tool"
        tabIndex={focusIndex >= lastIndex ? 0 : -1}
        aria-label="More faults"
        onFocus={() => setFocusIndex(lastIndex)}
        onClick={() => openDrawer('faults')}
      >
        <Icon name="more" size={24} />
        {faultTools.length === 0 && 'Faults'}
      </button>
    </div>
  )
}
