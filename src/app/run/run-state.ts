import { useSyncExternalStore } from 'react'
import { useUiStore } from '#ui/state/ui-store.ts'
import { useIsRecordingShown, usePlayer } from '#ui/state/usePlayer.ts'

/** The title comes from the run, because the user can edit it. */
export function useRunTitle(): string {
  const player = usePlayer()
  return useSyncExternalStore(player.subscribe, () => player.run().plan.scenario.title)
}

export function useIsComparing(): boolean {
  const player = usePlayer()
  return useSyncExternalStore(player.subscribe, () => player.getState().beside !== undefined)
}

export function useIsExploring(): boolean {
  const isRecording = useIsRecordingShown()
  return useUiStore((ui) => ui.exploring !== null) && !isRecording
}
