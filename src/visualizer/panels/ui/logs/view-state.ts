import type { LogSortOrder } from '#engine/simulator/scenario/schema.ts'
import type { Player } from '#visualizer/player/player.ts'
import { showDiagnosticLog } from '#visualizer/player/ui/state/actions/figure.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { usePlayer } from '#visualizer/player/ui/state/usePlayer.ts'
import { runOffers } from '#visualizer/player/ui/state/selectors/capabilities.ts'
import { revealInspectorTab } from '#visualizer/player/ui/state/actions/inspector.ts'

/** Returns the log view's sort order, or `null` if the log view is closed. The scenario sets the default. */
const getLogOrder = (player: Player, logs: ReturnType<typeof useUiStore.getState>['logs']): LogSortOrder | null =>
  logs?.player === player ? logs.order : (player.run().plan.scenario.logs ?? null)

/** Returns the log view's sort order, or `null` if the view is closed or hidden by an active fault tool. */
export function useLogOrder(): LogSortOrder | null {
  const player = usePlayer()
  return useUiStore(({ logs, tool }) => (tool === null ? getLogOrder(player, logs) : null))
}

/** Applies (1) or undoes (-1) the fix of a scenario that shows logs: the causal order. Returns false if nothing changes. */
export function stepLogOrder(player: Player, direction: 1 | -1): boolean {
  const authored = player.run().plan.scenario.logs
  const shown = getLogOrder(player, useUiStore.getState().logs)
  if (!authored || !shown) return false

  const order = direction === 1 ? 'cause' : authored
  showDiagnosticLog(player, order)
  return order !== shown
}

export function toggleDiagnosticLog(player: Player): void {
  // The view would show simulated log lines. A recorded server has a real log, in the Node tab.
  if (!runOffers(player, 'serverState')) return revealInspectorTab('node')

  showDiagnosticLog(player, getLogOrder(player, useUiStore.getState().logs) === null ? 'clock' : null)
}
