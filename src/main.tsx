import '@fontsource-variable/atkinson-hyperlegible-next'
import '@fontsource-variable/atkinson-hyperlegible-mono'
import { startTransition, StrictMode, type ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import { App } from './app/App.tsx'
import { saveLastSlot, loadLastSlot, loadPresentation } from './features/saved-work/last-session.ts'
import { readEmbeddedLink } from './features/saved-work/offline/embedded-link.ts'
import { verifySharedRun, showOpenError } from './features/share/open-link.ts'
import { openRunOrLectureLink } from './features/lecture/open-any-link.ts'
import { isTraceLink } from './features/trace-viewer/trace-store.ts'
import { visitedFlag } from './features/onboarding/visited.ts'
import { loadWorkshopTarget } from './features/workshop/enter.ts'
import { workshopParam } from './features/workshop/url-param.ts'
import { BaseErrorBoundary, FatalErrorPage } from './ui/components/error-boundary/ErrorBoundary.tsx'
import { useUi } from './ui/state/ui-store.ts'
import { parseThemeParam } from './ui/state/theme.ts'
import { loadLocaleFromQuery } from './ui/locale/locale.ts'
import './ui/theme.css'
import { openDefaultWorkspace, openWelcomeWorkspace, type Workspace } from './ui/state/workspace.ts'
import { LongTaskProgress } from './ui/components/LongTaskProgress.tsx'

/** What the address names (`?scenario=F1&variant=fixed`, or a link); what cannot be opened is told in words, over the page that opens without one. */
async function openAddress(): Promise<Workspace> {
  mendAddress()
  const { hash } = location
  const isTraced = isTraceLink(hash)
  if (isTraced)
    void import('./features/trace-viewer/open-trace.ts').then(({ openTraceLink: takeTraceLink }) => takeTraceLink(hash))
  const left = await openLeft()
  if (left) return left
  const query = new URLSearchParams(location.search)
  const scenario = query.get('scenario')
  const hasLink = hash.length > 1 && !isTraced
  const rung = workshopParam.read()
  if (!hasLink && scenario === null && rung === null) {
    const isNew =
      visitedFlag.read() === null && !isTraced && !query.has('room') && useUi.getState().theme !== 'projector'
    if (!isNew && !query.has('welcome')) return openDefaultWorkspace()
    useUi.setState({ onboardingStep: 'stage' })
    return openWelcomeWorkspace()
  }
  try {
    if (!hasLink && scenario !== null) {
      const { openRequestedScenario: openAsked } = await import('./features/library/open-from-url.ts')
      return await openAsked(scenario, query.get('variant') ?? undefined)
    }
    if (!hasLink && rung !== null) return await loadWorkshopTarget(rung)
    const work = await vouched(await openRunOrLectureLink(hash), query.get('figure-of'))
    // Whoever loads it again knows already.
    if (!before) void verifySharedRun(work)
    return work
  } catch (error) {
    await showOpenError(error)
    return openDefaultWorkspace()
  }
}

/** The words of a figure of the book are the page's own, though they come by a link. */
async function vouched(work: Workspace, chapter: string | null): Promise<Workspace> {
  if (chapter === null || !work.hasCustomText) return work
  const { isBookLink: isOfBook } = await import('./features/book/is-book-link.ts')
  return { ...work, hasCustomText: !(await isOfBook(work, chapter)) }
}

/** Some programs write the # of a link as %23: then it has become a part of the path, or of the query. A saved page holds its own. */
function mendAddress(): void {
  const { href, hash } = location
  const mended = `${href}${readEmbeddedLink() ?? ''}`.replace(/%23(?=(?:part=\d+%23)?[A-Z][\w-]{8,}$)/, '#')
  if (hash === '' && mended !== href) history.replaceState(null, '', mended)
}

/** What this tab showed before it was reloaded: an address can name one run of it alone. */
async function openLeft(): Promise<Workspace | undefined> {
  const slot = loadLastSlot()
  if (slot === undefined) return undefined
  try {
    const { reopenAutosave: reopen } = await import('./features/saved-work/deserialize.ts')
    return await reopen(slot)
  } catch (error) {
    await showOpenError(error)
    return undefined
  }
}

/** Within another page there is less around it, a speaker has a window of their own, and an essay a page; each loads only there. */
async function page(): Promise<ReactNode> {
  const query = new URLSearchParams(location.search)
  const lecture = query.get('speaker')
  if (lecture) {
    const { SpeakerWindow: Speaker } = await import('./features/presentation/speaker/SpeakerWindow.tsx')
    return <Speaker lectureId={lecture} />
  }
  const essay = query.get('essay')
  if (essay !== null) return (await import('./features/book/route.ts')).routeToEssay(essay)
  const isEmbedded = query.get('embed') === '1'
  if (isEmbedded) return (await import('./app/embedded-page.tsx')).embeddedPage(location)
  const work = await openAddress()
  if (before?.going)
    await (await import('./features/lecture/playback/sync.ts')).restoreLecturePosition(work, before.going)
  return <App first={work} />
}

const fallen = <FatalErrorPage onReset={() => saveLastSlot(undefined)} />
const before = loadPresentation()
useUi.setState({ theme: before?.theme ?? parseThemeParam(location.search) })
const root = document.getElementById('root')
if (root) {
  await loadLocaleFromQuery(location.search)
  const react = createRoot(root)
  const render = (shown?: ReactNode) =>
    react.render(
      <StrictMode>
        <BaseErrorBoundary renderFallback={() => fallen}>
          <LongTaskProgress />
          {shown}
        </BaseErrorBoundary>
      </StrictMode>,
    )
  render()
  const shown = await page().catch((error: unknown) => {
    reportError(error)
    return fallen
  })
  // In pieces: what is clicked meanwhile is heard.
  startTransition(() => render(shown))
}
