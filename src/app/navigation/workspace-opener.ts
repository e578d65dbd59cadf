import { showOpenError } from '#features/share/link/link-checks.ts'
import { findPracticeLinkPage } from '#ui/browser/page-url.ts'
import { navigate } from '#ui/state/navigation.ts'
import { runLongTask } from '#ui/state/scheduling/long-task.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { WorkspaceOpener } from '#ui/state/workspace.ts'
import { beginNavigation } from './history.ts'
import { getWorkspace } from './workspace-store.ts'

/** Downloads the simulator for the first run after pages without one. Rejects with an `AbortError` if the user cancels. */
export const loadSimulator = (): Promise<unknown> =>
  runLongTask('Loading the simulator', () =>
    Promise.all([import('../run/Simulator.tsx'), import('../run/pages/scenario.tsx')]),
  )

/** Opens a link, file or scenario in place of the open workspace. It asks before losing work. */
export const opener: WorkspaceOpener = {
  async workspace(load, trigger) {
    const isLatest = beginNavigation()
    useUiStore.getState().longTask?.cancel()
    try {
      if (!getWorkspace()) await loadSimulator()
      if (!isLatest()) return

      const [workspace, { showWorkspace }] = await Promise.all([load(), import('./workspace-switch.ts')])
      await showWorkspace(workspace, { isLatest, addsEntry: trigger !== 'popstate' })
    } catch (error) {
      await showOpenError(error)
    }
  },

  async link(text) {
    const practicePage = findPracticeLinkPage(text)
    if (practicePage) return navigate(practicePage)
    return opener.workspace(async () => (await import('#features/teach/lecture/link-opener.ts')).openLink(text))
  },

  async files(files) {
    const { openFiles } = await import('./file-opener.ts')
    await openFiles(files, opener)
  },
}
