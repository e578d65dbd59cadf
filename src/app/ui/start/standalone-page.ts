import { createElement, type ReactNode } from 'react'
import { isStaticPagePath, readPagePath } from '#visualizer/base/ui/browser/page-url.ts'

type PageLoader = () => Promise<ReactNode>

/**
 * Loads the speaker window, an essay, notes or an embed. Returns `undefined` if the URL asks for none of them. If it
 * names an essay or notes that do not exist, `loadApp` provides the page.
 */
export function loadStandalonePage(loadApp: PageLoader): Promise<ReactNode> | undefined {
  const query = new URLSearchParams(location.search)
  const lectureId = query.get('speaker')
  if (lectureId) return loadSpeakerWindow(lectureId)

  const isEmbedded = query.get('embed') === '1'
  const isText = query.has('essay') || isStaticPagePath(readPagePath())
  if (isText) return loadText(query.get('essay'), isEmbedded ? loadEmbed : loadApp)
  return isEmbedded ? loadEmbed() : undefined
}

async function loadSpeakerWindow(lectureId: string): Promise<ReactNode> {
  const { SpeakerWindow } = await import('#teach/ui/presentation/speaker/SpeakerWindow.tsx')
  return createElement(SpeakerWindow, { lectureId })
}

async function loadText(essayId: string | null, loadFallback: PageLoader): Promise<ReactNode> {
  const { routeToEssay } = await import('#course/ui/essays/route.ts')
  const essay = await routeToEssay(essayId)
  if (essay !== undefined) return essay

  const { routeToNotes } = await import('#course/ui/notes/route.ts')
  const notes = await routeToNotes()
  return notes === undefined ? loadFallback() : notes
}

async function loadEmbed(): Promise<ReactNode> {
  const { loadEmbeddedPage } = await import('../run/embedded-page.tsx')
  return loadEmbeddedPage(location)
}
