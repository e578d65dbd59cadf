import { useSyncExternalStore } from 'react'
import { useMediaQuery } from '../ui/hooks/useMediaQuery.ts'
import { useIsPresenting } from '../ui/state/theme.ts'
import { useUiStore } from '../ui/state/ui-store.ts'
import { usePlayer } from '../ui/state/usePlayer.ts'
import { getDefaultStateTableSize, STATE_TABLE_MEDIA_QUERY, type StateTableSize } from './default-state-table-size.ts'

/** Returns the size of the state table beside the graph: the user's choice, or else the scenario's default. */
export function useStateTableSize(): StateTableSize {
  const player = usePlayer()
  const choice = useUiStore((ui) => ui.isStateTableOpen)
  const hasRoom = useMediaQuery(useIsPresenting() ? '(min-width: 1600px)' : STATE_TABLE_MEDIA_QUERY)
  return useSyncExternalStore(player.subscribe, () => {
    const plan = player.run().plan
    if (choice === undefined) return getDefaultStateTableSize(plan, hasRoom)
    return choice ? (plan.scenario.stage?.table === 'wide' ? 'wide' : 'open') : 'closed'
  })
}
