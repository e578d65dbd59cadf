import { usePlayer, usePlayerSelector } from '#ui/state/usePlayer.ts'
import type { CodeProblem } from './apply.ts'

/** Returns the mistake in the code at which the shown run stops. The simulation may find it during playback. */
export function useRunProblem(): CodeProblem | undefined {
  usePlayerSelector((player) => player.run().timeline.codeError?.message)
  return usePlayer().run().timeline.codeError
}
