import { create } from 'zustand'
import type { Micros } from '#engine/simulator/protocol.ts'
import type { Player } from '#visualizer/player/player.ts'
import { closeExplore, closeInspector } from '#visualizer/player/ui/state/actions/inspector.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { usePlayer } from '#visualizer/player/ui/state/usePlayer.ts'
import { dismissWhy } from '#visualizer/player/ui/state/why.ts'

export const LIMITS_TITLE = 'What would break it?'

/** The player whose sandbox shows its limits instead of its tasks, and the index of the limit that the list opens at. */
const useLimitsStore = create<{ readonly player: Player | null; readonly first: number }>()(() => ({
  player: null,
  first: 0,
}))

/** Also closes the panels that would hide the list. */
export function openLimits(player: Player, first = 0): void {
  closeExplore()
  dismissWhy()
  const { tab } = useUiStore.getState()
  closeInspector(tab === 'node' ? 'algorithm' : tab)
  useLimitsStore.setState({ player, first })
}

export const closeLimits = (): void => useLimitsStore.setState({ player: null })

export const useShowsLimits = (): boolean => useLimitsStore().player === usePlayer()

export const getFirstLimit = (): number => useLimitsStore.getState().first

const resultTimes = new WeakMap<Player, Micros>()

/** Records when the run will complete the chosen limit. Returns a function that removes the record. */
export function recordLimitTime(player: Player, at: Micros): () => void {
  resultTimes.set(player, at)
  return () => void resultTimes.delete(player)
}

/** Returns when the run will complete the chosen limit, so that a clicker does not stop short of its answer. */
export function getLimitTime(player: Player): Micros | undefined {
  const at = resultTimes.get(player) ?? 0
  return at > player.getState().at ? at : undefined
}
