import '@fontsource-variable/atkinson-hyperlegible-next'
import '@fontsource-variable/atkinson-hyperlegible-mono'
import { startTransition, StrictMode, useEffect, type ReactNode } from 'react'
import { createRoot } from 'react-dom/client'
import { App } from './App.tsx'
import { saveTabAutosaveSlot } from '#features/share/saved-work/reload-state.ts'
import { isLoadErrorShown, reportIfDownloadError } from '#ui/browser/load-error.ts'
import { isStaticPagePath, readPagePath } from '#ui/browser/page-url.ts'
import { supportTranslation } from '#ui/browser/translation.ts'
import { SiteRouter } from '#ui/components/SiteLayout.tsx'
import { BaseErrorBoundary, FatalErrorPage } from '#ui/components/ErrorBoundary.tsx'
import '#ui/theme.css'
import type { Workspace } from '#ui/state/workspace.ts'
import { LongTaskProgress } from '#ui/components/LongTaskProgress.tsx'

/** Loads the page that the URL asks for: the speaker window, an essay, notes, an embed or the main app. */
async function loadPage(openWorkspace: () => Promise<Workspace>): Promise<ReactNode> {
  const query = new URLSearchParams(location.search)
  const lecture = query.get('speaker')
  if (lecture) {
    const { SpeakerWindow } = await import('#features/teach/presentation/speaker/SpeakerWindow.tsx')
    return <SpeakerWindow lectureId={lecture} />
  }
  if (query.has('essay') || isStaticPagePath(readPagePath())) {
    const essay = await (await import('#features/course/essays/route.ts')).routeToEssay(query.get('essay'))
    if (essay !== undefined) return essay
    const notes = await (await import('#features/course/notes/route.ts')).routeToNotes()
    if (notes !== undefined) return notes
  }
  const isEmbedded = query.get('embed') === '1'
  if (isEmbedded) return (await import('./embedded-page.tsx')).loadEmbeddedPage(location)
  return <App initial={await openWorkspace()} />
}

function MountEffect({ onMount }: { onMount: () => void }) {
  useEffect(() => onMount(), [onMount])
  return null
}

/** Renders the page into `root`, or an error page if it cannot be opened. An early stage passes `onRendered`. */
export async function renderApp(
  root: HTMLElement,
  openWorkspace: () => Promise<Workspace>,
  onRendered?: () => void,
): Promise<void> {
  const errorPage = <FatalErrorPage onReset={() => saveTabAutosaveSlot(undefined)} />
  supportTranslation(document.body)
  const reactRoot = createRoot(root)
  const render = (content?: ReactNode) =>
    reactRoot.render(
      <StrictMode>
        <BaseErrorBoundary renderFallback={() => errorPage}>
          <LongTaskProgress />
          <SiteRouter>{content}</SiteRouter>
          {content && onRendered && <MountEffect onMount={onRendered} />}
        </BaseErrorBoundary>
      </StrictMode>,
    )
  render()
  const content = await loadPage(openWorkspace).catch((error: unknown) => {
    reportError(error)
    reportIfDownloadError(error)
    return isLoadErrorShown() ? null : errorPage
  })
  // A transition renders in time slices, so that clicks are handled meanwhile. The frames of an early stage would starve it.
  if (onRendered) render(content)
  else startTransition(() => render(content))
}
