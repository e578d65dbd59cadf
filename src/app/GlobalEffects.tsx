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

const Hall = lazyComponent(() => import('../features/presentation/PresentationLayer.tsx'), 'PresentationLayer')

/** What waits on the page and is not seen at first: its menu, its voice, its keys, its focus, its address and its place for files. */
export function GlobalEffects() {
  const work = useWorkspace()
  const opener = useOpener()
  // It has a bar of its own, since nothing behind a whole page can be pressed.
  const hasOwnToasts = useUi((ui) => ui.drawer === 'lecture' || ui.drawer === 'marks')
  // The welcome speaks for itself, and nothing is to talk over it.
  const isWelcomed = useUi((ui) => ui.onboardingStep === 'stage')
  useEffect(installFocusRestorer, [])
  useEffect(tellErrors, [])
  useEffect(() => {
    if (readValidationParam() !== null) useUi.getState().openDrawer('literature')
  }, [])
  useEffect(enableOfflineCache, [])
  useEffect(watchForStaleVersion, [])
  useEffect(syncProgressAcrossTabs, [])
  useEffect(() => trackSlide(work), [work])
  useEffect(() => persistLecturePosition(work), [work])
  useEffect(() => trackProgress(work), [work])
  useEffect(() => syncNarration(work), [work])
  useEffect(
    () => installKeyBindings(work.player, (by) => void stepLecture(work, createWorkspaceSwitcher(work, opener), by)),
    [work, opener],
  )
  useEffect(() => syncUrl(work), [work])
  useEffect(() => {
    if (work.notice) useUi.getState().setNotice(work.notice)
  }, [work])
  useAutosave()
  useEffect(() => listenForLinks(opener), [opener])
  return (
    <>
      <TargetMenu />
      {!hasOwnToasts && <ToastBar />}
      {!isWelcomed && <LiveRegion />}
      <FileDrop />
      <Hall />
    </>
  )
}

/** What was pressed and failed would look as if nothing had been pressed. What a view fails to show, it says itself. */
function tellErrors(): () => void {
  const listening = new AbortController()
  const { signal } = listening
  // Browsers report what is no error, too, and what their extensions do.
  const tell = (error: unknown, from = '') => {
    if (!(error instanceof Error) || !from.includes(location.origin)) return
    const text = describeError(error)
    if (useUi.getState().toast?.text !== text) useUi.getState().showToast({ text })
  }
  addEventListener('error', ({ error, filename }) => tell(error, filename), { signal })
  addEventListener('unhandledrejection', ({ reason }) => tell(reason, (reason as Error | null)?.stack), {
    signal,
  })
  return () => listening.abort()
}

function describeError(error: Error): string {
  if (error instanceof LimitExceededError) return strings.overBudget()
  return error instanceof Interrupted ? strings.interrupted() : strings.unexpectedError()
}
