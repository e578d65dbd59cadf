import '@fontsource-variable/atkinson-hyperlegible-next'
import '@fontsource-variable/atkinson-hyperlegible-mono'
import { startTransition, StrictMode, type ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import { App } from './app/App.tsx'
import {
  saveTabAutosaveSlot,
  loadTabAutosaveSlot,
  loadThemeAndLecturePosition,
} from './features/saved-work/tab-reload-state.ts'
import { readStartupLinkMetaTag } from './features/saved-work/offline/startup-link-meta-tag.ts'
import { verifySharedRun, showFileOrLinkError } from './features/share/link-trust-and-errors.ts'
import { isUnknownRunPath, openWorkspaceFromUrl } from './app/open-from-url.ts'
import { isTraceLink } from './features/trace-viewer/trace-store.ts'
import { skipOnboardingFlag } from './features/onboarding/skip-onboarding-flag.ts'
import {
  isEssayPath,
  findPracticeLinkPage,
  isPracticePath,
  isSimulatorPath,
  parsePageUrl,
  readPagePath,
  toHrefWithSiteParams,
} from './ui/browser/page-url.ts'
import { SiteRouter } from './ui/components/SiteLayout.tsx'
import { lastVisitedTeachFlag, useNavigation } from './ui/state/navigation.ts'
import { BaseErrorBoundary, FatalErrorPage } from './ui/components/error-boundary/ErrorBoundary.tsx'
import { useUiStore } from './ui/state/ui-store.ts'
import { parseThemeParam } from './ui/state/theme.ts'
import { loadLocaleFromQuery } from './ui/locale/load-locale.ts'
import './ui/theme.css'
import { openDefaultScenario, type Workspace } from './ui/state/workspace.ts'
import { LongTaskProgress } from './ui/components/LongTaskProgress.tsx'

/** Returns the path of the page to show. For `/`, returning visitors skip the start page. */
async function resolvePath(): Promise<string> {
  const path = readPagePath()
  const query = new URLSearchParams(location.search)
  const hasAny = (...names: string[]) => names.some((name) => query.has(name))
  const hasLink = location.hash.length > 1
  if (!hasLink && (await isUnknownRunPath(path))) return '/not-found/'
  if (hasAny('is-it-true')) return '/validation/'
  if (path !== '/' || hasAny('welcome')) return path
  if (hasLink || hasAny('scenario', 'workshop', 'room') || useUiStore.getState().theme === 'projector')
    return '/simulator/'
  if (skipOnboardingFlag.read() === null) return path
  return lastVisitedTeachFlag.read() === null ? '/course/' : '/teach/'
}

/** Opens the page that the URL names. Falls back to the default run for non-simulator pages and for broken links. */
async function openFromUrl(): Promise<Workspace> {
  repairUrl()
  const practicePage = findPracticeLinkPage(location.hash)
  if (practicePage) history.replaceState(history.state, '', toHrefWithSiteParams(practicePage))
  const { hash, search } = location
  if (isTraceLink(hash))
    void import('./features/trace-viewer/open-trace.ts').then(({ openTraceLink }) => openTraceLink(hash))
  const restored = await restoreTabWorkspace()
  const path = restored && readPagePath() === '/' ? '/simulator/' : await resolvePath()
  useNavigation.setState({ path })
  if (!isSimulatorPath(path)) {
    const page = path === '/not-found/' ? readPagePath() : path
    const query = search.replace('is-it-true=', 'study=').replace(/page=[^&]*&?/, '')
    history.replaceState(history.state, '', toHrefWithSiteParams(`${page}${query}${isPracticePath(path) ? hash : ''}`))
    return restored ?? openDefaultScenario()
  }
  if (restored) return restored
  try {
    const workspace = await openWorkspaceFromUrl(parsePageUrl(`${path}${search}${hash}`))
    if (workspace.isWelcome) useUiStore.setState({ onboardingStep: 'stage' })
    // Do not repeat the check after a reload.
    if (!savedPresentation) void verifySharedRun(workspace)
    return workspace
  } catch (error) {
    await showFileOrLinkError(error)
    return openDefaultScenario()
  }
}

/** Restores a `#` that a mail or chat client encoded as `%23`, and applies the link embedded in a saved page. */
function repairUrl(): void {
  const { href, hash, search } = location
  // After the user has opened another page of a saved file, a reload must stay there.
  const embedded = new URLSearchParams(search).has('page') ? undefined : readStartupLinkMetaTag()
  const repaired = `${href}${embedded ?? ''}`.replace(/%23(?=(?:part=\d+%23)?(?:[A-Z][\w-]{8,}|v\d+\/[\w-]+)$)/, '#')
  if (hash === '' && repaired !== href) history.replaceState(null, '', repaired)
}

/** Restores this tab's autosaved workspace after a reload. The URL alone would restore only one of its runs. */
async function restoreTabWorkspace(): Promise<Workspace | undefined> {
  const slot = loadTabAutosaveSlot()
  if (slot === undefined) return undefined
  try {
    const { restoreAutosaveAfterReload } = await import('./features/saved-work/restore-workspace.ts')
    return await restoreAutosaveAfterReload(slot)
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
  if (query.has('essay') || isEssayPath(readPagePath())) {
    const essay = await (await import('./features/essays/route.ts')).renderOrRedirectToEssay(query.get('essay'))
    if (essay !== undefined) return essay
  }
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
const savedPresentation = loadThemeAndLecturePosition()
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
          <SiteRouter>{content}</SiteRouter>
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
