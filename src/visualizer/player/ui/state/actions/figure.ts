import type { LogSortOrder } from '#engine/simulator/scenario/schema.ts'
import type { Player } from '#visualizer/player/player.ts'
import { useUiStore, type PredictionResultCallout } from '../ui-store.ts'

/** Actions for what the figure, the state table and the timeline show. */

export const showGraphAsMain = (player: Player): void => useUiStore.setState({ graphMainFor: player })

export const showDiagramAsMain = (): void => useUiStore.setState({ graphMainFor: null })

/** Shows the servers' diagnostic logs in `order`, or the graph if `order` is `null`. */
export const showDiagnosticLog = (player: Player, order: LogSortOrder | null): void =>
  useUiStore.setState({ logs: { player, order } })

export const setCallout = (callout: PredictionResultCallout | null): void => useUiStore.setState({ callout })

export const setHasArrows = (hasArrows: boolean): void => useUiStore.setState({ hasArrows })

export const setStateTableOpen = (isStateTableOpen: boolean): void => useUiStore.setState({ isStateTableOpen })

export const setLogInTable = (isLogInTable: boolean): void => useUiStore.setState({ isLogInTable })

export const openTimeline = (): void => useUiStore.setState({ isTimelineOpen: true })

export const closeTimeline = (): void => useUiStore.setState({ isTimelineOpen: false, timeView: 'lanes' })
