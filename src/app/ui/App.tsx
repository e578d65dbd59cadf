import { lazyComponent } from '#visualizer/base/ui/components/lazy-component.tsx'
import { isSimulatorPath } from '#visualizer/base/ui/browser/page-url.ts'
import { NoticeBar } from '#visualizer/base/ui/notifications/NoticeBar.tsx'
import { ToastBar } from '#visualizer/base/ui/notifications/ToastBar.tsx'
import { ErrorBoundary } from '#visualizer/base/ui/components/ErrorBoundary.tsx'
import { useNavigation } from '#visualizer/player/ui/state/navigation.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { WorkspaceContext, WorkspaceOpenerContext } from '#visualizer/player/ui/state/workspace-context.ts'
import { WorkHandlersContext } from '#visualizer/share/ui/saved-work/work-handlers.ts'
import { FileDropHost } from './navigation/FileDropHost.tsx'
import { workHandlers } from './navigation/work-handlers.ts'
import { opener } from './navigation/workspace-opener.ts'
import { useWorkspaceStore } from './location/workspace-store.ts'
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
        <WorkHandlersContext value={workHandlers}>
          {!showsRun && <Site path={path} />}
          {workspace && <Simulator isShown={showsRun} />}
          <ErrorBoundary view="NoticeBar">
            <NoticeBar />
            {!hasOwnToasts && <ToastBar />}
          </ErrorBoundary>
          <FileDropHost />
        </WorkHandlersContext>
      </WorkspaceOpenerContext>
    </WorkspaceContext>
  )
}
