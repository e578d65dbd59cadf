import type { ReactNode } from 'react'
import { chapterCovers } from '../../view-model/essay/chapter-covers.ts'
import { getUrlsRelativeToLabPage, isSingleFileBuild } from './urls.ts'

/** Handles `?essay=<id>`: redirects to the static page and returns `null`, or else renders the essay. */
export async function routeToEssay(id: string): Promise<ReactNode> {
  const cover = chapterCovers.find(({ number }) => String(number) === id)
  if (isSingleFileBuild || (!cover && id !== '')) return (await import('./essay-page.tsx')).loadEssayPage(id)
  const { chapter, contents } = getUrlsRelativeToLabPage()
  const params = new URLSearchParams(location.search)
  params.delete('essay')
  const url = new URL(cover ? chapter(cover) : contents, location.href)
  url.search = params.toString()
  url.hash = location.hash
  location.replace(url)
  return null
}
