import '@fontsource-variable/atkinson-hyperlegible-next'
import '@fontsource-variable/atkinson-hyperlegible-mono'
import { startTransition, StrictMode, type ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import { App } from './app/App.tsx'
import {
  saveTabAutosaveSlot,
  loadTabAutosaveSlot,
  loadPresentationAfterReload,
} from './features/saved-work/tab-reload-state.ts'
import { readEmbeddedLink } from './features/saved-work/offline/embedded-link.ts'
import { verifySharedRun, showFileOrLinkError } from './features/share/open-link.ts'
import { openRunOrLectureLink } from './features/lecture/open-run-or-lecture-link.ts'
import { isTraceLink } from './features/trace-viewer/trace-store.ts'
import { skipOnboardingFlag } from './features/onboarding/visited-flag.ts'
import { lazyOpenChallengeOrProgram } from './features/workshop/enter-workshop.ts'
import { workshopParam } from './features/workshop/url-param.ts'
import { BaseErrorBoundary, FatalErrorPage } from './ui/components/error-boundary/ErrorBoundary.tsx'
import { useUiStore } from './ui/state/ui-store.ts'
import { parseThemeParam } from './ui/state/theme.ts'
import { loadLocaleFromQuery } from './ui/locale/load-locale.ts'
import './ui/theme.css'
import { openDefaultWorkspace, openWelcomeWorkspace, type Workspace } from './ui/state/workspace.ts'
import { LongTaskProgress } from './ui/components/LongTaskProgress.tsx'

/** Opens the link or `?scenario=F1&variant=fixed` in the URL. On failure, shows the error and opens the default. */
async function openFromUrl(): Promise<Workspace> {
  repairUrl()
  const { hash } = location
  const isTrace = isTraceLink(hash)
  if (isTrace) void import('./features/trace-viewer/open-trace.ts').then(({ openTraceLink }) => openTraceLink(hash))
  const restored = await restoreTabWorkspace()
  if (restored) return restored
  const query = new URLSearchParams(location.search)
  const scenario = query.get('scenario')
  const hasLink = hash.length > 1 && !isTrace
  const challenge = workshopParam.read()
  if (!hasLink && scenario === null && challenge === null) {
    const isNew =
      skipOnboardingFlag.read() === null &&
      !isTrace &&
      !query.has('room') &&
      useUiStore.getState().theme !== 'projector'
    if (!isNew && !query.has('welcome')) return openDefaultWorkspace()
    useUiStore.setState({ onboardingStep: 'stage' })
    return openWelcomeWorkspace()
  }
  try {
    if (!hasLink && scenario !== null) {
      const { openScenarioFromUrl } = await import('./features/library/open-from-url.ts')
      return await openScenarioFromUrl(scenario, query.get('variant') ?? undefined)
    }
    if (!hasLink && challenge !== null) return await lazyOpenChallengeOrProgram(challenge)
    const workspace = await trustIfBookLink(await openRunOrLectureLink(hash), query.get('figure-of'))
    // Do not repeat the check after a reload.
    if (!savedPresentation) void verifySharedRun(workspace)
    return workspace
  } catch (error) {
    await showFileOrLinkError(error)
    return openDefaultWorkspace()
  }
}

/** Marks a link's text as trusted if it comes from a figure in the book. */
async function trustIfBookLink(workspace: Workspace, chapter: string | null): Promise<Workspace> {
  if (chapter === null || !workspace.hasCustomText) return workspace
  const { isLinkTextFromBook } = await import('./features/book/trust-figure-link.ts')
  return { ...workspace, hasCustomText: !(await isLinkTextFromBook(workspace, chapter)) }
}

/** Restores a `#` that a mail or chat client encoded as `%23`, and applies the link embedded in a saved page. */
function repairUrl(): void {
  const { href, hash } = location
  const repaired = `${href}${readEmbeddedLink() ?? ''}`.replace(/%23(?=(?:part=\d+%23)?[A-Z][\w-]{8,}$)/, '#')
  if (hash === '' && repaired !== href) history.replaceState(null, '', repaired)
}

/** Restores this tab's autosaved workspace after a reload. The URL alone would restore only one of its runs. */
async function restoreTabWorkspace(): Promise<Workspace | undefined> {
  const slot = loadTabAutosaveSlot()
  if (slot === undefined) return undefined
  try {
    const { reopenAutosave } = await import('./features/saved-work/restore-workspace.ts')
    return await reopenAutosave(slot)
  } catch (error) {
    await showFileOrLinkError(error)
    return undefined
  }
}

/** Loads the page that the URL asks for: the speaker window, an essay, an embed or the main app. */
async function loadPage(): Promise<ReactNode> {
  const query = new URLSearchParams(location.search)
  const lecture = query.get('speaker')
  if (lecture) {
    const { SpeakerWindow } = await import('./features/presentation/speaker/SpeakerWindow.tsx')
    return <SpeakerWindow lectureId={lecture} />
  }
  const essay = query.get('essay')
  if (essay !== null) return (await import('./features/book/route.ts')).routeToEssay(essay)
  const isEmbedded = query.get('embed') === '1'
  if (isEmbedded) return (await import('./app/embedded-page.tsx')).loadEmbeddedPage(location)
  const workspace = await openFromUrl()
  if (savedPresentation?.going)
    await (
      await import('./features/lecture/playback/position-sync.ts')
    ).restoreLecturePosition(workspace, savedPresentation.going)
  return <App initial={workspace} />
}

const errorPage = <FatalErrorPage onReset={() => saveTabAutosaveSlot(undefined)} />
const savedPresentation = loadPresentationAfterReload()
useUiStore.setState({ theme: savedPresentation?.theme ?? parseThemeParam(location.search) })
const root = document.getElementById('root')
if (root) {
  await loadLocaleFromQuery(location.search)
  const reactRoot = createRoot(root)
  const render = (content?: ReactNode) =>
    reactRoot.render(
      <StrictMode>
        <BaseErrorBoundary renderFallback={() => errorPage}>
          <LongTaskProgress />
          {content}
        </BaseErrorBoundary>
      </StrictMode>,
    )
  render()
  const content = await loadPage().catch((error: unknown) => {
    reportError(error)
    return errorPage
  })
  // A transition renders in time slices, so that clicks are handled meanwhile.
  startTransition(() => render(content))
}
