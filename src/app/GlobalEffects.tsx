import { useEffect } from 'react'
import { SimulationInterruptedError } from '#core/engine/run/cooperative-scheduler.ts'
import { FileDropHost } from './FileDropHost.tsx'
import { installKeyBindings } from '#features/simulator/shortcuts/key-bindings.ts'
import { installFocusRestorer } from '#ui/browser/focus-restorer.ts'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { ToastBar } from '#ui/notifications/ToastBar.tsx'
import { syncNarrationMode } from '#features/course/lesson/store.ts'
import { RunAnnouncer } from '#ui/live-region/RunAnnouncer.tsx'
import { StageTargetMenu } from '#ui/stage/menu/StageTargetMenu.tsx'
import { enableOfflineCache } from '#features/share/saved-work/offline/cache.ts'
import { isLoadErrorShown, reportIfDownloadError } from '#ui/browser/load-error.ts'
import { trackLearnerProgress, syncProgressAcrossTabs } from '#features/course/lesson/progress.ts'
import { persistLecturePosition } from '#features/teach/lecture/playback/position-sync.ts'
import { trackCurrentSlide } from '#features/teach/lecture/playback/slide-sync.ts'
import { createWorkspaceSwitcher, stepToAdjacentSlide } from '#features/teach/lecture/playback/navigation.ts'
import { usePresentation } from '#features/teach/presentation/store.ts'
import { useAutosave } from '#features/share/saved-work/useAutosave.ts'
import { syncUrlWithWorkspace, listenForNavigation } from './url-sync.ts'
import { isTextField, listenForShortcuts } from '#ui/browser/keyboard-shortcuts.ts'
import { isSimulatorPath } from '#ui/browser/page-url.ts'
import { useTextSlide } from '#ui/state/lecture-position.ts'
import { useNavigation } from '#ui/state/navigation.ts'
import { openSiteSearchPage } from '#ui/state/search.ts'
import { openTraitorTabOnTurn } from '#ui/state/actions/traitor.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { useExerciseKind } from '#ui/state/selectors/useExerciseKind.ts'
import { useWorkspaceOpener, useWorkspace } from '#ui/state/usePlayer.ts'
import { InputLimitError } from '#core/engine/scenario/errors.ts'

const PresentationLayer = lazyComponent(
  () => import('#features/teach/presentation/PresentationLayer.tsx'),
  'PresentationLayer',
)

/** Mounts app-wide effects and overlays: menus, toasts, announcements, shortcuts, URL sync, autosave and file drop. */
export function GlobalEffects() {
  const workspace = useWorkspace()
  const opener = useWorkspaceOpener()
  // These full-page dialogs render their own toasts, because the page behind them is inert.
  const hasOwnToasts = useUiStore((ui) => ui.drawer === 'lecture' || ui.drawer === 'grades')
  // The welcome caption is itself a live region, and other announcements would interrupt it.
  const isOnboarding = useUiStore((ui) => ui.onboardingStep === 'stage')
  const isSimulator = useNavigation(({ path }) => isSimulatorPath(path))
  const isInExercise = useExerciseKind() === 'goal'
  const isTextSlide = useTextSlide(workspace) !== undefined
  const isPresenting = useUiStore((ui) => ui.isPresenting)
  const hasPresentation = usePresentation(
    ({ lectureId, isBlackedOut, isDrawing, isSpotlightOn }) =>
      lectureId !== null || isBlackedOut || isDrawing || isSpotlightOn,
  )
  useEffect(installFocusRestorer, [])
  useEffect(toastUncaughtErrors, [])
  useEffect(() => void enableOfflineCache(), [])
  useEffect(syncProgressAcrossTabs, [])
  useEffect(() => openTraitorTabOnTurn(workspace.player), [workspace])
  useEffect(() => trackCurrentSlide(workspace), [workspace])
  useEffect(() => persistLecturePosition(workspace), [workspace])
  useEffect(() => trackLearnerProgress(workspace), [workspace])
  useEffect(() => syncNarrationMode(workspace), [workspace])
  useEffect(
    () =>
      isSimulator
        ? installKeyBindings(
            workspace.player,
            (direction) =>
              void stepToAdjacentSlide(workspace, createWorkspaceSwitcher(workspace, opener), direction, isInExercise),
            isTextSlide,
          )
        : undefined,
    [workspace, opener, isSimulator, isInExercise, isTextSlide],
  )
  useEffect(() => listenForShortcuts(findSearchShortcut), [])
  useEffect(() => syncUrlWithWorkspace(workspace), [workspace])
  useEffect(() => {
    if (workspace.notice) useUiStore.getState().setNotice(workspace.notice)
  }, [workspace])
  useAutosave()
  useEffect(() => listenForNavigation(opener), [opener])
  return (
    <>
      <StageTargetMenu />
      {!hasOwnToasts && <ToastBar />}
      {!isOnboarding && !isTextSlide && <RunAnnouncer />}
      <FileDropHost />
      {(isPresenting || hasPresentation) && <PresentationLayer />}
    </>
  )
}

function findSearchShortcut({ key, ctrlKey, metaKey }: KeyboardEvent, focused: Element) {
  const isShortcut = key === '/' && !ctrlKey && !metaKey && !isTextField(focused) && useUiStore.getState().letterKeys
  return isShortcut ? openSiteSearchPage : undefined
}

/** Shows a toast for uncaught errors, so that a failed action is not silent. Views report their own render errors. */
function toastUncaughtErrors(): () => void {
  const abort = new AbortController()
  const { signal } = abort
  // Ignore non-errors and errors from browser extensions.
  const report = (error: unknown, source = '') => {
    if (!(error instanceof Error) || !source.includes(location.origin)) return
    reportIfDownloadError(error)
    const text = describeError(error)
    if (text === 'Something went wrong. Try again, or reload the page.' && isLoadErrorShown()) return
    if (useUiStore.getState().toast?.text !== text) useUiStore.getState().showToast({ text })
  }
  addEventListener('error', ({ error, filename }) => report(error, filename), { signal })
  addEventListener('unhandledrejection', ({ reason }) => report(reason, (reason as Error | null)?.stack), {
    signal,
  })
  return () => abort.abort()
}

function describeError(error: Error): string {
  if (error instanceof InputLimitError)
    return 'This run is too large to simulate any further. Undo your last change, or open a smaller run.'
  return error instanceof SimulationInterruptedError
    ? 'The program took too long to finish this step. Try again.'
    : 'Something went wrong. Try again, or reload the page.'
}
