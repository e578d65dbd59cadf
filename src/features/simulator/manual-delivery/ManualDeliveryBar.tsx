import { countWithNoun } from '#lib/format-text.ts'
import { useEffect } from 'react'
import { Button } from '#ui/components/Button.tsx'
import { useMediaQuery } from '#ui/hooks/useMediaQuery.ts'
import { WIDE_SCREEN_QUERY, toggleInspectorTab } from '#ui/state/actions/inspector.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { useIsQueueAboveTabs } from '#ui/state/selectors/delivery-mode.ts'
import { useIsBuildingExecution, useIsPanelBelowStage } from '#ui/state/selectors/layout.ts'
import { usePlayer } from '#ui/state/usePlayer.ts'
import { deliverOldestMessage, findOldestDeliverable, listenForDeliveryKeys } from './keyboard-shortcuts.ts'
import { useDeliveryChoices } from './useDeliveryChoices.ts'
import './manual-delivery.css'

const toggleQueueTab = () => toggleInspectorTab('queue')

/** Handles the keys of manual delivery. Shows the protocol's status, and a button that opens a hidden queue. */
export function ManualDeliveryBar() {
  const player = usePlayer()
  const choices = useDeliveryChoices()
  const isDocked = useIsPanelBelowStage()
  const isExecution = useIsBuildingExecution()
  const isWide = useMediaQuery(WIDE_SCREEN_QUERY)
  const isPresenting = useUiStore((ui) => ui.isPresenting)
  const isTab = !useIsQueueAboveTabs()
  const isEmbedded = useUiStore((ui) => ui.isEmbedded)
  const isOpen = useUiStore((ui) => ui.isInspectorOpen && ui.tab === 'queue')
  useEffect(() => listenForDeliveryKeys(player), [player])
  useEffect(() => {
    const { tab: before, openTab } = useUiStore.getState()
    // Explore lists the waiting messages itself.
    if (!isTab || before === 'explore') return undefined
    openTab('queue')
    return () => {
      if (useUiStore.getState().tab === 'queue') openTab(before)
    }
  }, [isTab])
  const { status, messages, timers } = choices
  const isQueueHidden = isTab && !isDocked && !(isExecution && isWide && !isPresenting)
  // Above the tabs, the queue shows the status itself.
  if (!isTab || (status === undefined && !isQueueHidden)) return null
  const summary =
    messages.length > 0
      ? countWithNoun(messages.length, 'message is waiting.', 'messages are waiting.')
      : timers.length > 0
        ? 'No message is waiting. Fire a timer to continue.'
        : 'No message is waiting and no timer is running.'
  return (
    <div className="manual-delivery-bar">
      {status === undefined ? <p>{summary}</p> : <output>{status}</output>}
      {status === undefined && findOldestDeliverable(choices) && (
        <Button onClick={() => deliverOldestMessage(player)}>Deliver oldest</Button>
      )}
      {isQueueHidden && !isEmbedded && (
        <Button aria-expanded={isOpen} onClick={toggleQueueTab}>
          Queue
        </Button>
      )}
    </div>
  )
}
