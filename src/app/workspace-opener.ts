import { flushSync } from 'react-dom'
import { findPracticeLinkPage } from '#ui/browser/page-url.ts'
import { closeExplore } from '#ui/state/actions/inspector.ts'
import { isSimulatorShown, navigate } from '#ui/state/navigation.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { WorkspaceOpener, Workspace } from '#ui/state/workspace.ts'
import { createLinkVerifier, showOpenError } from '#features/share/link/link-checks.ts'
import { openLink } from '#features/teach/lecture/link-opener.ts'

/** Returns functions that open a link, file or scenario in place of `current`. They ask before losing work. */
export function createWorkspaceOpener(
  current: Workspace,
  setWorkspace: (workspace: Workspace) => void,
): WorkspaceOpener {
  const open = async (load: () => Promise<Workspace>, trigger?: 'popstate') => {
    useUiStore.getState().longTask?.cancel()
    try {
      const workspace = await load()
      const replace = async () => {
        const { pushWorkspaceEntry, showPageFromUrl } = await import('./url-sync.ts')
        if (!trigger) await pushWorkspaceEntry(current, workspace)
        const onboardingStep = workspace.isWelcome ? 'stage' : null
        // Explore stays open while the user resets or resizes a sandbox.
        const { sandbox } = workspace.origin
        const closesExplore = sandbox === undefined || sandbox !== current.origin.sandbox || !isSimulatorShown()
        // Render once, so that the page never shows the previous run under the new path.
        flushSync(() => {
          setWorkspace(workspace)
          useUiStore.setState({ selection: null, menu: null, notice: null, onboardingStep })
          if (closesExplore) closeExplore()
          showPageFromUrl()
        })
        void createLinkVerifier(workspace)()
      }
      const { confirmReplaceWorkspace } = await import('#features/share/link/notices.ts')
      confirmReplaceWorkspace(current, workspace, () => void replace())
    } catch (error) {
      await showOpenError(error)
    }
  }
  const opener: WorkspaceOpener = {
    link: async (text) => {
      const practicePage = findPracticeLinkPage(text)
      if (practicePage) return navigate(practicePage)
      return open(() => openLink(text))
    },
    workspace: open,
    files: async (files) => (await import('./file-opener.ts')).openFiles(files, opener),
  }
  return opener
}
