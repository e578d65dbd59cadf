import type { LogOrder } from '../../core/engine/scenario.ts'
import type { Player } from '../../runtime/player/player.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { usePlayer } from '../../ui/state/usePlayer.ts'

/** Returns the log view's sort order, or `null` if the stage is shown. The scenario sets the default. */
const getLogOrder = (player: Player, logs: ReturnType<typeof useUi.getState>['logs']): LogOrder | null =>
  logs?.player === player ? logs.order : (player.run().plan.scenario.logs ?? null)

/** Returns the log view's sort order, or `null` to show the stage. An active tool always needs the stage. */
export function useLogOrder(): LogOrder | null {
  const player = usePlayer()
  return useUi(({ logs, tool }) => (tool === null ? getLogOrder(player, logs) : null))
}

export const showLogs = (player: Player, order: LogOrder | null): void => useUi.setState({ logs: { player, order } })

export function toggleLogs(player: Player): void {
  showLogs(player, getLogOrder(player, useUi.getState().logs) === null ? 'clock' : null)
}
