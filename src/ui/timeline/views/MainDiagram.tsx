import { useEffect } from 'react'
import { isEndlessRun } from '../../../core/engine/run/extension.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { useUiStore } from '../../state/ui-store.ts'
import { usePlayer } from '../../state/usePlayer.ts'
import { ExpandedTimelineView } from './TimelineViewContainers.tsx'

/** Opens the space-time diagram for a scenario with `stage.diagram`. It stays open while a question hides the timeline. */
export function MainDiagram() {
  const player = usePlayer()
  const showTimeView = useUiStore((ui) => ui.showTimeView)
  const isShown = useUiStore((ui) => ui.timeView === 'messages' && ui.isTimeViewExpanded && ui.tool === null)
  useEffect(() => {
    showTimeView('messages')
    const stopPausing = pauseWhileIdle(player)
    return () => {
      stopPausing()
      showTimeView('lanes')
    }
  }, [player, showTimeView])
  return isShown && <ExpandedTimelineView view="messages" isMain />
}

/**
 * Pauses a sandbox one second after its last event, so that the events do not scroll out of view. The user's next change
 * resumes it. Returns a cleanup function.
 */
function pauseWhileIdle(player: Player): () => void {
  let { plan } = player.run()
  let { idleSince } = player.world()
  let pausedFor: number | undefined
  const update = () => {
    const { status, at } = player.getState()
    const isChangedWhileIdle = idleSince !== undefined && player.run().plan !== plan
    plan = player.run().plan
    idleSince = player.world().idleSince
    if (!isEndlessRun(plan)) return
    if (status === 'paused' && isChangedWhileIdle) return player.play()
    if (idleSince === undefined) pausedFor = undefined
    else if (status === 'playing' && pausedFor !== idleSince && at >= idleSince + msToMicros(plan.pace)) {
      pausedFor = idleSince
      player.pause()
    }
  }
  const unsubscribes = [player.subscribe(update), player.onFrame(update)]
  return () => unsubscribes.forEach((unsubscribe) => unsubscribe())
}
