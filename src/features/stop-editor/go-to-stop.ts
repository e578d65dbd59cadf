import { simulateAndLocateStops, jumpToStop } from '../../runtime/player/position-sync.ts'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { strings } from './strings.ts'
import type { Player } from '../../runtime/player/player.ts'

/** Jumps to a stop by its 1-based position in playback order, or shows a toast if there is no such stop. */
export function goToStop(player: Player, number: number): void {
  const session = jumpToStop(player.session(), number)
  if (session) player.setSession(session, false)
  else {
    const count = simulateAndLocateStops(player.run()).length
    useUiStore
      .getState()
      .showToast({ text: count === 0 ? strings.noStopsInScenario() : strings.noSuchStop({ number, count }) })
  }
}
