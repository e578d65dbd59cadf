import { useUi } from '../ui/state/ui-store.ts'
import { isTraceLink } from '../features/trace-viewer/trace-store.ts'
import { openPreset, type WorkspaceOpener, type Workspace } from '../ui/state/workspace.ts'
import { verifySharedRun, showOpenError } from '../features/share/open-link.ts'
import { openRunOrLectureLink } from '../features/lecture/open-any-link.ts'

/** `present` is what is open now, and `put` replaces it: at once, or after asking where something would be missed. */
export function openerOf(present: Workspace, put: (work: Workspace) => void): WorkspaceOpener {
  const open = async (load: () => Promise<Workspace>, how?: 'by Back') => {
    useUi.getState().longTask?.cancel()
    try {
      const work = await load()
      const replace = async () => {
        if (!how) await (await import('./url-sync.ts')).leaveInHistory(present, work)
        put(work)
        useUi.setState({ selection: null, menu: null, notice: null, onboardingStep: null })
        void verifySharedRun(work)
      }
      const { confirmReplaceWorkspace: replaceOrAsk } = await import('../features/share/open-notices.ts')
      replaceOrAsk(present, work, () => void replace())
    } catch (error) {
      await showOpenError(error)
    }
  }
  const opener: WorkspaceOpener = {
    link: async (text, how) => {
      if (!isTraceLink(text)) return open(() => openRunOrLectureLink(text), how)
      const { openTraceLink: takeTraceLink } = await import('../features/trace-viewer/open-trace.ts')
      await takeTraceLink(text)
    },
    preset: (id, variant) => open(() => openPreset(id, variant)),
    workspace: open,
    files: async (files) => (await import('./open-files.ts')).openFiles(files, opener),
  }
  return opener
}
