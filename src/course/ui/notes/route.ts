import type { ReactNode } from 'react'
import { chapters, getHandoutPath, getNotesPath, topics } from '#protocols/catalog/syllabus/course.ts'
import { isSingleFileBuild, readPagePath, toHrefWithSiteParams } from '#visualizer/base/ui/browser/page-url.ts'

/**
 * Renders the notes that the path names. If they have a static page, redirects to it and returns `null`. Returns
 * `undefined` if the URL names no notes.
 */
export async function routeToNotes(): Promise<ReactNode> {
  const path = readPagePath()
  if (![...topics.map(getNotesPath), ...chapters.map(getHandoutPath)].includes(path)) return undefined
  if (isSingleFileBuild || import.meta.env.DEV) return (await import('./client-page.tsx')).loadNotesPage(path)
  // A link from the single-file build names the notes in `?page=`.
  if (!new URLSearchParams(location.search).has('page')) return undefined
  location.replace(toHrefWithSiteParams(path, ['find']))
  return null
}
