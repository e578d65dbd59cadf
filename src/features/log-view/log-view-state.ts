import type { EventLogSortOrder } from '../../core/engine/scenario-schema.ts'
import type { Player } from '../../runtime/player/player.ts'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { usePlayer } from '../../ui/state/usePlayer.ts'

/** Returns the log view's sort order, or `null` if the stage is shown. The scenario sets the default. */
const getLogOrder = (player: Player, logs: ReturnType<typeof useUiStore.getState>['logs']): EventLogSortOrder | null =>
  logs?.player === player ? logs.order : (player.run().plan.scenario.logs ?? null)

/** Returns the log view's sort order, or `null` to show the stage. An active tool always needs the stage. */
export function useLogViewSortOrder(): EventLogSortOrder | null {
  const player = usePlayer()
  return useUiStore(({ logs, tool }) => (tool === null ? getLogOrder(player, logs) : null))
}

export const showServerLogView = (player: Player, order: EventLogSortOrder | null): void =>
  useUiStore.setState({ logs: { player, order } })

export function toggleServerLogView(player: Player): void {
  showServerLogView(player, getLogOrder(player, useUiStore.getState().logs) === null ? 'clock' : null)
}
