import { useUiStore } from '../../ui/state/ui-store.ts'
import type { WorkspaceOpener, Workspace } from '../../ui/state/workspace.ts'

/** Entry points of the challenge editor. The rest of it is loaded lazily. */

/** Lazily loads and calls `openChallengeOrProgram`. Throws `ScenarioError` if nothing matches `target`. */
export const lazyOpenChallengeOrProgram = async (target: string): Promise<Workspace> =>
  (await import('./open-program.ts')).openChallengeOrProgram(target)

/** Closes any drawer and opens a challenge or stored program. */
export function openChallengeEditor(opener: WorkspaceOpener, target: string): void {
  useUiStore.getState().openDrawer(null)
  void opener.workspace(() => lazyOpenChallengeOrProgram(target))
}
