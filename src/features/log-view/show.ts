import type { LogOrder } from '../../core/engine/scenario.ts'
import type { Player } from '../../runtime/player/player.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { usePlayer } from '../../ui/state/usePlayer.ts'

/** In which order the logs stand in the place of the stage; null: the stage is seen. A scenario says how it begins. */
const orderOf = (player: Player, logs: ReturnType<typeof useUi.getState>['logs']): LogOrder | null =>
  logs?.player === player ? logs.order : (player.run().plan.scenario.logs ?? null)

/** Whoever has a tool in the hand needs something to use it on. */
export function useLogs(): LogOrder | null {
  const player = usePlayer()
  return useUi(({ logs, tool }) => (tool === null ? orderOf(player, logs) : null))
}

export const showLogs = (player: Player, by: LogOrder | null): void => useUi.setState({ logs: { player, order: by } })

export function toggleLogs(player: Player): void {
  showLogs(player, orderOf(player, useUi.getState().logs) === null ? 'clock' : null)
}
