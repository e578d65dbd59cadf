import { useEffect } from 'react'
import { Interrupted } from '../core/engine/cooperative-scheduler.ts'
import { FileDrop } from './FileDrop.tsx'
import { installKeyBindings } from '../features/shortcuts/key-bindings.ts'
import { installFocusRestorer } from '../ui/browser/restore-focus.ts'
import { lazyComponent } from '../ui/components/lazy-component.tsx'
import { ToastBar } from '../ui/notifications/ToastBar.tsx'
import { syncNarration } from '../features/lesson/store.ts'
import { readValidationParam } from '../features/validation/url.ts'
import { LiveRegion } from '../ui/live-region/LiveRegion.tsx'
import { TargetMenu } from '../ui/stage/menu/TargetMenu.tsx'
import { enableOfflineCache, watchForStaleVersion } from '../features/saved-work/offline/service-worker-client.ts'
import { trackProgress, syncProgressAcrossTabs } from '../features/lesson/progress/store.ts'
import { persistLecturePosition } from '../features/lecture/playback/sync.ts'
import { trackSlide } from '../features/lecture/playback/track-slide.ts'
import { createWorkspaceSwitcher, stepLecture } from '../features/lecture/playback/navigate.ts'
import { useAutosave } from '../features/saved-work/useAutosave.ts'
import { syncUrl, listenForLinks } from './url-sync.ts'
import { useUi } from '../ui/state/ui-store.ts'
import { useOpener, useWorkspace } from '../ui/state/usePlayer.ts'
import { strings } from '../ui/notifications/strings.ts'
import { LimitExceededError } from '../core/engine/errors.ts'

const PresentationLayer = lazyComponent(
  () => import('../features/presentation/PresentationLayer.tsx'),
  'PresentationLayer',
)

/** Mounts app-wide effects and overlays: menus, toasts, announcements, shortcuts, URL sync, autosave and file drop. */
export function GlobalEffects() {
  const workspace = useWorkspace()
  const opener = useOpener()
  // These full-page dialogs render their own toasts, because the page behind them is inert.
  const hasOwnToasts = useUi((ui) => ui.drawer === 'lecture' || ui.drawer === 'marks')
  // The welcome caption is itself a live region, and other announcements would interrupt it.
  const isOnboarding = useUi((ui) => ui.onboardingStep === 'stage')
  useEffect(installFocusRestorer, [])
  useEffect(toastUncaughtErrors, [])
  useEffect(() => {
    if (readValidationParam() !== null) useUi.getState().openDrawer('literature')
  }, [])
  useEffect(enableOfflineCache, [])
  useEffect(watchForStaleVersion, [])
  useEffect(syncProgressAcrossTabs, [])
  useEffect(() => trackSlide(workspace), [workspace])
  useEffect(() => persistLecturePosition(workspace), [workspace])
  useEffect(() => trackProgress(workspace), [workspace])
  useEffect(() => syncNarration(workspace), [workspace])
  useEffect(
    () =>
      installKeyBindings(
        workspace.player,
        (direction) => void stepLecture(workspace, createWorkspaceSwitcher(workspace, opener), direction),
      ),
    [workspace, opener],
  )
  useEffect(() => syncUrl(workspace), [workspace])
  useEffect(() => {
    if (workspace.notice) useUi.getState().setNotice(workspace.notice)
  }, [workspace])
  useAutosave()
  useEffect(() => listenForLinks(opener), [opener])
  return (
    <>
      <TargetMenu />
      {!hasOwnToasts && <ToastBar />}
      {!isOnboarding && <LiveRegion />}
      <FileDrop />
      <PresentationLayer />
    </>
  )
}

/** Shows a toast for uncaught errors, so that a failed action is not silent. Views report their own render errors. */
function toastUncaughtErrors(): () => void {
  const abort = new AbortController()
  const { signal } = abort
  // Ignore non-errors and errors from browser extensions.
  const report = (error: unknown, source = '') => {
    if (!(error instanceof Error) || !source.includes(location.origin)) return
    const text = describeError(error)
    if (useUi.getState().toast?.text !== text) useUi.getState().showToast({ text })
  }
  addEventListener('error', ({ error, filename }) => report(error, filename), { signal })
  addEventListener('unhandledrejection', ({ reason }) => report(reason, (reason as Error | null)?.stack), {
    signal,
  })
  return () => abort.abort()
}

function describeError(error: Error): string {
  if (error instanceof LimitExceededError) return strings.overBudget()
  return error instanceof Interrupted ? strings.interrupted() : strings.unexpectedError()
}
