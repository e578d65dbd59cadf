import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { isSimulatorPath } from '#ui/browser/page-url.ts'
import { NoticeBar } from '#ui/notifications/NoticeBar.tsx'
import { ToastBar } from '#ui/notifications/ToastBar.tsx'
import { ErrorBoundary } from '#ui/components/ErrorBoundary.tsx'
import { useNavigation } from '#ui/state/navigation.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { WorkspaceContext, WorkspaceOpenerContext } from '#ui/state/workspace-context.ts'
import { FileDropHost } from './navigation/FileDropHost.tsx'
import { opener } from './navigation/workspace-opener.ts'
import { useWorkspaceStore } from './navigation/workspace-store.ts'
import { Site } from './site/Site.tsx'
import { useAppEffects } from './useAppEffects.ts'

const Simulator = lazyComponent<'Simulator', { isShown: boolean }>(() => import('./run/Simulator.tsx'), 'Simulator')

/** The root component: a page with or without a run, and what all pages share. */
export function App() {
  const path = useNavigation((state) => state.path)
  const showsRun = isSimulatorPath(path)
  const workspace = useWorkspaceStore((state) => state.workspace)
  // These full-page dialogs render their own toasts, because the page behind them is inert.
  const hasOwnToasts = useUiStore((ui) => ui.drawer === 'lecture' || ui.drawer === 'grades')
  useAppEffects(showsRun)

  return (
    <WorkspaceContext value={workspace}>
      <WorkspaceOpenerContext value={opener}>
        {!showsRun && <Site path={path} />}
        {workspace && <Simulator isShown={showsRun} />}
        <ErrorBoundary view="NoticeBar">
          <NoticeBar />
          {!hasOwnToasts && <ToastBar />}
        </ErrorBoundary>
        <FileDropHost />
      </WorkspaceOpenerContext>
    </WorkspaceContext>
  )
}
