import { plural } from '#engine/lib/format-text.ts'
import { locateAllPausePoints, jumpToPausePoint } from '#visualizer/player/position.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import type { Player } from '#visualizer/player/player.ts'

/** Jumps to the run's pause point with the given 1-based number, or shows a toast if there is none. */
export function showPausePoint(player: Player, number: number): void {
  const session = jumpToPausePoint(player.session(), number)
  if (session) player.setSession(session, false)
  else {
    const count = locateAllPausePoints(player.run()).length
    useUiStore.getState().showToast({
      text:
        count === 0
          ? 'This scenario has no pause points.'
          : `There is no pause point ${number}. This run has ${plural(count, 'only one', String(count))}.`,
    })
  }
}
