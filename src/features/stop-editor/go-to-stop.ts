import { locateAllStops, jumpToStop } from '../../runtime/player/sync.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { strings } from './strings.ts'
import type { Player } from '../../runtime/player/player.ts'

/** `number`: from 1, in the order in which the stops come. */
export function goToStop(player: Player, number: number): void {
  const there = jumpToStop(player.session(), number)
  if (there) player.setSession(there, false)
  else {
    const count = locateAllStops(player.run()).length
    useUi
      .getState()
      .showToast({ text: count === 0 ? strings.noStopsInScenario() : strings.noSuchStop({ number, count }) })
  }
}
